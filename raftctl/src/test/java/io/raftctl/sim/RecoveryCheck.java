package io.raftctl.sim;

import static java.util.Objects.requireNonNull;

import com.google.gson.JsonObject;
import io.raftd.node.NodeStatus;
import io.raftd.raft.model.Configuration;
import io.raftd.sim.Check;
import io.raftd.sim.SimNode;
import io.raftd.sim.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real {@code recover} on copies of the surviving directories. It must accept what the
 * doctor has advised, found just one cluster, and keep all that it says it keeps.
 */
record RecoveryCheck(Truth truth, Workstation raftctl) {
    /** The machine whose directory founds the new cluster, and the files in that directory. */
    record Recovered(SimNode node, SortedMap<String, byte[]> files) {}

    /** Returns null if there was nothing to recover from. */
    @Nullable
    Recovered check() {
        truth.world().nodes().forEach(SimNode::kill);
        List<SimNode> survivors = truth.world().nodes().stream()
                .filter(node -> node.lastStatus() != null && !truth.troubles().isDestroyed(node))
                .toList();
        Map<String, byte[]> files = new TreeMap<>();
        survivors.forEach(node -> node.files()
                .image()
                .forEach((name, bytes) -> files.put(node.id() + "/" + name, bytes)));
        try (ExportedDirectory copies = new ExportedDirectory(files)) {
            Path intact = recover(survivors, Path.of(copies.path()));
            return intact == null
                    ? null
                    : new Recovered(
                            truth.world().node(intact.getFileName().toString()),
                            ExportedDirectory.read(intact));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private @Nullable Path recover(List<SimNode> survivors, Path root) throws IOException {
        String file = root.resolve("plan").toString();
        List<String> words = new ArrayList<>(List.of("recover", "plan", "--plan", file));
        for (SimNode node : survivors) {
            Workstation.Result survey = raftctl.runUnrecorded(List.of(
                    "recover", "survey", "--data-dir", root.resolve(node.id()).toString()));
            if (!survey.json().has("error")) {
                words.add(Files.writeString(
                                root.resolve(node.id() + ".survey"),
                                survey.json().toString())
                        .toString());
            }
        }
        Workstation.Result plan = raftctl.runUnrecorded(words);
        long applied = survivors.stream()
                .filter(node -> truth.member(node) != null
                        && !node.damage().isDamaged()
                        && !node.damage().isWithoutLog())
                .map(node -> requireNonNull(node.lastStatus()).log())
                .mapToLong(log -> Math.min(log.appliedIndex(), log.durableIndex()))
                .max()
                .orElse(0);
        Violation.unless(
                !truth.judges(
                                Check.RECOVERY,
                                plan.exit() == 0
                                        || applied > 0 && !areOnlyJoinersLeft(survivors, root))
                        || plan.exit() == 0,
                "Advice is refused: %s",
                plan);
        if (plan.exit() != 0) {
            return null;
        }
        return apply(
                plan,
                file,
                plan.json().get("mayHaveLost").getAsBoolean()
                        ? applied
                        : truth.world().invariants().committedIndex());
    }

    /** A node whose log ends before its own addition has no address. Its way is a backup. */
    private boolean areOnlyJoinersLeft(List<SimNode> survivors, Path root) {
        return survivors.stream().filter(node -> truth.member(node) != null).allMatch(node -> {
            NodeStatus last = requireNonNull(node.lastStatus());
            Configuration own = last.membership().configuration();
            String directory = root.resolve(node.id()).toString();
            return own == null
                    || last.log().appliedIndex() == 0
                    || own.member(last.self()) == null
                            && raftctl.runUnrecorded(List.of(
                                                    "snapshot",
                                                    "save",
                                                    directory + ".snap",
                                                    "--data-dir",
                                                    directory))
                                            .exit()
                                    == 0;
        });
    }

    private Path apply(Workstation.Result plan, String file, long promised) {
        List<String> intact = new ArrayList<>();
        for (JsonObject survivor : plan.objects("survivors")) {
            String directory = Workstation.text(survivor, "dataDir");
            Workstation.Result applied = raftctl.runUnrecorded(
                    List.of("recover", "apply", file, "--data-dir", directory));
            Violation.unless(applied.exit() == 0, "Advice is refused: %s", applied);
            Violation.unless(
                    applied.json().get("index").getAsLong() >= promised,
                    "Recovery loses entry %d: %s",
                    promised,
                    plan);
            if (raftctl.runUnrecorded(List.of("log", "verify", "--data-dir", directory))
                            .exit()
                    == 0) {
                intact.add(directory);
            }
        }
        Violation.unless(
                intact.size() == 1,
                "Recovery does not leave just one directory that can start: %s",
                intact);
        return Path.of(intact.get(0));
    }
}
