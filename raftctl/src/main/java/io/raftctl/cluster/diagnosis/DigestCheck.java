package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.StateDigests;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the data of the replicas. Each reports digests (checksums) of its state at a few log
 * indexes. The state at an index never changes, so digests for the same index must be equal, even
 * if they come from different polls.
 */
final class DigestCheck {
    /** It spells out equals and hashCode, because the JVM links its own slowly. */
    private record Replica(String name, @Nullable String disk) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Replica that
                    && name.equals(that.name)
                    && Objects.equals(disk, that.disk);
        }

        @Override
        public int hashCode() {
            return Objects.hash(name, disk);
        }
    }

    /** The digests by log index, and then by replica. */
    private final TreeMap<Long, Map<Replica, Long>> digests = new TreeMap<>();

    /** The replicas with a periodic digest. The others share an index only while idle. */
    private final Set<Replica> periodic = new LinkedHashSet<>();

    DigestCheck(ClusterView view) {
        Comparison.allPolls(view).forEach(poll -> add(Answer.own(poll)));
    }

    /** Adds the latest digests of one poll, and a checkpoint in case their indexes differ. */
    private void add(List<Answer> nodes) {
        Map<Long, Map<Replica, Long>> checkpoints = new HashMap<>();
        for (Answer node : nodes) {
            Replica replica = new Replica(node.name(), node.node().diskId());
            Status status = node.status();
            if (status.getDigestIndex() > 0) {
                periodic.add(replica);
            }
            StateDigests.of(status)
                    .forEach((index, digest) -> row(digests, index).put(replica, digest));
            for (Status.Checkpoint checkpoint : status.getCheckpointsList()) {
                row(checkpoints, checkpoint.getIndex()).put(replica, checkpoint.getDigest());
            }
        }
        // Of the checkpoints that most nodes share, the newest says most about the present.
        checkpoints.keySet().stream()
                .max(Comparator.<Long>comparingInt(
                                index -> row(checkpoints, index).size())
                        .thenComparingLong(index -> index))
                .ifPresent(index -> row(digests, index).putAll(row(checkpoints, index)));
    }

    private static Map<Replica, Long> row(Map<Long, Map<Replica, Long>> table, long index) {
        return table.computeIfAbsent(index, _ -> new LinkedHashMap<>());
    }

    /**
     * Reports conflicting digests. In detail, one finding names all the replicas that were
     * compared. Otherwise each replica that contradicts the most common digest has a finding of its
     * own.
     */
    List<Finding> divergence(boolean inDetail) {
        // The index that most replicas share shows best which of them is wrong.
        var conflicts = digests.entrySet().stream()
                .filter(row -> Set.copyOf(row.getValue().values()).size() > 1)
                .sorted(Comparator.comparingInt(row -> -row.getValue().size()))
                .toList();
        List<Finding> findings = new ArrayList<>();
        Set<Replica> reported = new HashSet<>();
        for (var row : conflicts) {
            if (!inDetail) {
                return dissenters(row.getKey(), row.getValue());
            }
            if (reported.addAll(row.getValue().keySet())) {
                findings.add(disagreement(row.getKey(), row.getValue()));
            }
        }
        return findings;
    }

    private static int votes(Map<Replica, Long> row, Replica replica) {
        return Collections.frequency(row.values(), row.get(replica));
    }

    private static List<Finding> dissenters(long index, Map<Replica, Long> row) {
        Replica usual =
                Collections.max(row.keySet(), Comparator.comparingInt(each -> votes(row, each)));
        return row.keySet().stream()
                .filter(replica -> !Objects.equals(row.get(replica), row.get(usual)))
                .map(replica -> ClusterCheck.diverged(
                        replica.name,
                        usual.name + " and " + replica.name + " have different data at index "
                                + index))
                .toList();
    }

    private static Finding disagreement(long index, Map<Replica, Long> row) {
        List<String> nodes = row.keySet().stream().map(Replica::name).toList();
        Step compare = Step.run("log", "compare", nodes);
        List<Step> steps = new ArrayList<>(List.of(compare));
        List<String> shown = new ArrayList<>();
        boolean decided = row.keySet().stream().anyMatch(each -> 2 * votes(row, each) > row.size());
        row.forEach((replica, digest) -> {
            shown.add(replica.name + " " + HexFormat.of().toHexDigits(digest.longValue()));
            // A replica that most others contradict can take their state, unless its log differs.
            if (decided && 2 * votes(row, replica) < row.size()) {
                steps.add(Step.note("if the logs agree:")
                        .command("snapshot", "install", replica.name, "--force"));
            }
        });
        return Finding.of(
                        FindingCode.DIVERGED,
                        nodes,
                        Phrases.and(nodes) + " do not agree on the data at index " + index,
                        compare)
                .advising(steps)
                .with("digestIndex", index)
                .with("stateDigests", shown);
    }

    /** Notes each replica that shares the index of no digest with another replica. */
    List<Finding> uncompared() {
        Map<Replica, Long> newest = new HashMap<>();
        Set<Replica> compared = new HashSet<>();
        digests.forEach((index, row) -> {
            row.keySet().forEach(replica -> newest.put(replica, index));
            if (row.size() > 1) {
                compared.addAll(row.keySet());
            }
        });
        return periodic.stream()
                .filter(replica -> periodic.size() > 1 && !compared.contains(replica))
                .map(replica -> notCompared(replica.name, newest.getOrDefault(replica, 0L)))
                .toList();
    }

    private static Finding notCompared(String node, long index) {
        return Finding.of(
                        FindingCode.NOT_COMPARED,
                        node,
                        "the data of " + node + " could not be compared with the others",
                        Step.run("log", "compare"))
                .groupedBy(index)
                .explained("No other node reported a checksum for index " + index + ".")
                .with("digestIndex", index);
    }
}
