package io.raftctl.e2e;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnRequest;
import io.raftd.fixture.LiveNode;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damages each kind of file under a running leader, and runs everything that only reads. */
@Tag("gate")
class ReadDamageIT {
    /** A kind of file, and the words that name its damage. */
    private record Kind(String files, String named) {}

    private static final String DEFECT = ": (offset|Input/output error)";

    private static final List<Kind> KINDS = List.of(
            new Kind("snapshots/.*", "snapshots/\\S+" + DEFECT),
            new Kind("log/.*", "n1 cannot read its log: .*log/\\S+" + DEFECT),
            new Kind("(?!lock|[.]raftd)[^/]*", "identity" + DEFECT),
            new Kind("history/.*", "cannot read the history at byte"),
            new Kind("archive/.*log", "archive/\\S+log" + DEFECT),
            new Kind(
                    "archive/.*snap",
                    "archive/\\S+snap" + DEFECT + "|snapshot of n1 .* is damaged"),
            new Kind("events/.*", "events/\\S+(" + DEFECT + "| are damaged)"));

    private static final List<String> READERS = List.of(
            "log verify",
            "log show --from 1 --node n1",
            "log show --since 1h --prefix k",
            "log stats",
            "log compare",
            "status",
            "health",
            "doctor",
            "events",
            "elections",
            "clients",
            "locks",
            "member list",
            "kv export n",
            "kv du",
            "kv history k0",
            "kv get k0 --at REVISION",
            "undo INDEX --dry-run",
            "snapshot list",
            "snapshot save FILE --before INDEX --node n1",
            "snapshot save FILE --node n1",
            "debug bundle FILE");

    @RegisterExtension
    final OperatedCluster cluster =
            new OperatedCluster("--segment-size=1MiB", "--snapshot-log-size=16MiB");

    private int round;
    private int files;

    @ParameterizedTest
    @CsvSource({"3, true", "3, false", "1, true", "1, false"})
    void nodeGoesOnAndLosesNothing(int voters, boolean unreadable) throws IOException {
        String library = Shims.compile("unreadable", cluster.directory());
        cluster.bootstrap(voters, node -> node.setVariable("LD_PRELOAD", library));
        cluster.awaitHealthy();
        LiveNode node = cluster.get("n1");
        for (Kind kind : KINDS) {
            cluster.look("leader", "transfer", "n1");
            fill();
            String revision =
                    cluster.look("kv", "put", "k0", "old").get("revision").getAsString();
            String index = cluster.look("log", "stats").get("lastIndex").getAsString();
            fill();
            String keys = cluster.inside("kv", "export").out();
            assertThat(damage(node.data(), kind.files, unreadable))
                    .as(kind.files)
                    .isNotEmpty();
            String said = readEverything(revision, index);
            assertThat(said + node.stderr()).containsPattern(kind.named);
            assertThat(node.isAlive()).as("%s: %s", kind, node.stderr()).isTrue();
            cluster.nodes().forEach(id -> cluster.get(id).stop());
            cluster.launchAll();
            cluster.awaitReady();
            cluster.awaitHealthy();
            assertThat(cluster.inside("kv", "export").out())
                    .as(kind.files)
                    .isNotEmpty()
                    .isEqualTo(keys);
        }
    }

    /** Writes more log and more history than a node keeps in memory. */
    private void fill() {
        try (RaftdClient client = RaftdClient.connect(cluster.reach(ProcessCluster.BOUND))) {
            for (int i = 0; i < 24; i++) {
                client.txn(TxnRequest.of(
                        TxnOp.put("k" + i % 2, "x".repeat(256 << 10)),
                        TxnOp.put("n" + round++, "v")));
            }
        }
        cluster.look("snapshot", "take");
        Path snapshots = cluster.get("n1").data().resolve("snapshots");
        await().atMost(ProcessCluster.BOUND)
                .until(() -> DirectoryLayout.names(snapshots).size() == 1);
    }

    private static List<String> damage(Path data, String kind, boolean unreadable)
            throws IOException {
        List<String> names = new ArrayList<>();
        for (String directory :
                List.of("", "log/", "snapshots/", "history/", "events/", "archive/")) {
            for (String name : DirectoryLayout.names(data.resolve(directory))) {
                Path file = data.resolve(directory + name);
                if ((directory + name).matches(kind)
                        && Files.isRegularFile(file)
                        && damage(file, unreadable)) {
                    names.add(directory + name);
                }
            }
        }
        return names;
    }

    /** Returns false if the node has removed the file first. */
    private static boolean damage(Path path, boolean unreadable) throws IOException {
        try (FileChannel file = FileChannel.open(path, READ, WRITE)) {
            if (unreadable) {
                Files.setAttribute(path, "unix:mode", 01600);
                return true;
            }
            ByteBuffer one = ByteBuffer.allocate(1);
            for (long at = Math.min(5000, file.size() / 2);
                    file.read(one.clear(), at) > 0;
                    at += 100_000) {
                file.write(one.put(0, (byte) (one.get(0) ^ 1)).flip(), at);
            }
            return true;
        } catch (NoSuchFileException removed) {
            return false;
        }
    }

    private String readEverything(String revision, String index) {
        StringBuilder said = new StringBuilder();
        Stream<String> views =
                IntStream.rangeClosed(1, 9).mapToObj(view -> "dashboard --once --view " + view);
        for (String reader : Stream.concat(READERS.stream(), views).toList()) {
            Ended ended = cluster.inside(reader.replace("REVISION", revision)
                    .replace("INDEX", index)
                    .replace(
                            "FILE",
                            cluster.directory().resolve("file" + files++).toString())
                    .split(" "));
            said.append(ended.out()).append(ended.err());
        }
        return said.toString();
    }
}
