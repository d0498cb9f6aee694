package io.raftctl.upgrade;

import static io.raftctl.e2e.ProcessCluster.BOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnRequest;
import io.raftd.fixture.LiveNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rolls a cluster from the last release to this one and back, while clients of both releases hold
 * locks, compete for one, and watch all keys.
 */
@Tag("upgrade")
@Timeout(900)
class CoordinationUpgradeIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    /** About twenty turns of each program. */
    private static final int SOME_BYTES = 5_000;

    @TempDir
    private Path directory;

    /**
     * Frequent snapshots make each release start from leases and a history that the other saved.
     */
    @RegisterExtension
    final OperatedCluster daemons =
            new OperatedCluster("--snapshot-entries=500", "--segment-size=64KiB");

    private final List<ClientProgram> programs = new ArrayList<>();
    private final List<EtcdWatcher> watchers = new ArrayList<>();

    @AfterEach
    void stopClients() {
        programs.forEach(ClientProgram::close);
        watchers.forEach(EtcdWatcher::close);
    }

    @Test
    void locksStayExclusiveAndWatchesMissNothing() throws Exception {
        Release earlier = Release.LAST;
        daemons.bootstrap(NODES.size(), node -> node.use(earlier.checkout()));
        daemons.awaitHealthy();
        try (RaftdClient client = RaftdClient.connect(daemons.reach(BOUND))) {
            startClients(
                    earlier,
                    1
                            + client.txn(TxnRequest.of(TxnOp.put(CoordinationLoad.TURNS, "0")))
                                    .revision());
            awaitWork(client);
            for (Release next : List.of(Release.CURRENT, earlier)) {
                for (String id : NODES) {
                    restart(daemons.get(id), next);
                    awaitWork(client);
                    daemons.look("leader", "transfer", id);
                    awaitWork(client);
                    assertEqualDigests();
                    daemons.look("snapshot", "take", id);
                }
            }
            checkOutputs(client);
        }
        daemons.look("log", "compare");
    }

    private void startClients(Release earlier, long revision) throws Exception {
        for (Release library : List.of(earlier, Release.CURRENT)) {
            programs.add(new ClientProgram(
                    library,
                    CoordinationLoad.class,
                    directory,
                    library.name(),
                    daemons.endpoints(),
                    Long.toString(revision),
                    directory.resolve("witness").toString()));
        }
        for (String id : NODES) {
            watchers.add(new EtcdWatcher(daemons.get(id).address(), revision));
        }
    }

    private void restart(LiveNode node, Release next) {
        System.out.println(node.id() + " goes on with the release of " + next);
        node.stop();
        node.use(next.checkout());
        node.start();
        daemons.awaitAll("healthy", "caught-up=" + node.id());
    }

    private void awaitWork(RaftdClient client) throws Exception {
        for (ClientProgram program : programs) {
            program.awaitMore(SOME_BYTES);
        }
        long revision = client.get(CoordinationLoad.TURNS).orElseThrow().modRevision();
        for (EtcdWatcher watcher : watchers) {
            watcher.through(revision);
        }
    }

    /** Waits until all nodes have reported a digest for one index that is still to come. */
    private void assertEqualDigests() {
        long committed = daemons.status().get("commitIndex").getAsLong();
        Map<Long, Map<String, String>> digests = new HashMap<>();
        await().atMost(BOUND).until(() -> {
            for (JsonElement each : daemons.status().getAsJsonArray("nodes")) {
                JsonObject node = each.getAsJsonObject();
                JsonElement index = node.get("digestIndex");
                if (!index.isJsonNull() && index.getAsLong() > committed) {
                    digests.computeIfAbsent(index.getAsLong(), at -> new HashMap<>())
                            .put(
                                    node.get("id").getAsString(),
                                    node.get("stateDigest").getAsString());
                }
            }
            return digests.values().stream().anyMatch(at -> at.size() == NODES.size());
        });
        digests.forEach((index, at) -> assertThat(at.values().stream().distinct())
                .as("digests at index %d: %s", index, at)
                .hasSize(1));
    }

    private void checkOutputs(RaftdClient client) throws Exception {
        List<List<String>> outputs = new ArrayList<>();
        for (ClientProgram program : programs) {
            outputs.add(program.end());
        }
        long last = client.put("end", "");
        List<String> changes = watchers.get(0).through(last);
        for (EtcdWatcher watcher : watchers) {
            assertThat(watcher.through(last)).isEqualTo(changes);
        }
        Map<Long, Long> tokens = new TreeMap<>();
        for (List<String> lines : outputs) {
            List<String> seen = withPrefix("saw ", lines);
            assertThat(seen).isNotEmpty().isEqualTo(changes.subList(0, seen.size()));
            for (String turn : withPrefix("turn ", lines)) {
                String[] words = turn.split(" ", -1);
                assertThat(tokens.put(Long.valueOf(words[0]), Long.valueOf(words[1])))
                        .as("another holder in turn %s", words[0])
                        .isNull();
            }
        }
        assertThat(List.copyOf(tokens.keySet()))
                .as("turns")
                .isEqualTo(LongStream.rangeClosed(1, tokens.size()).boxed().toList());
        assertThat(List.copyOf(tokens.values())).as("tokens").isSorted().doesNotHaveDuplicates();
        System.out.println(tokens.size() + " turns, " + changes.size() + " changes");
    }

    private static List<String> withPrefix(String prefix, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
