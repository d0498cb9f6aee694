package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftd.testing.Ended;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Injects faults into a real cluster and checks that {@code raftctl doctor} reports them. */
class DoctorIT {
    @TempDir
    Path temp;

    /**
     * One problem reported by {@code doctor}: its code and the ids of the affected nodes, separated
     * by commas.
     */
    private record Found(String code, String nodes) {}

    @Test
    void reportsKilledNodeAndSlowDisk() {
        try (OperatedCluster cluster = OperatedCluster.ofThree(temp.resolve("cluster"))) {
            cluster.awaitHealthy();
            awaitNoProblems(cluster);
            String leader = cluster.awaitLeader();
            String one = cluster.othersThan(leader).get(0);
            cluster.get(one).kill();
            Ended down = cluster.ctl("doctor", "-o", "json");
            assertThat(down.exit()).as(down.toString()).isEqualTo(5);
            assertThat(findings(down)).contains(new Found("UNREACHABLE", one));
            cluster.get(one).start();
            cluster.awaitAll("caught-up=" + one, "healthy");
            awaitNoProblems(cluster);
            slowDisk(cluster, one);
        }
    }

    private static void slowDisk(OperatedCluster cluster, String node) {
        cluster.delayFsyncs(300, List.of(node));
        cluster.succeed("kv", "put", "a", "1");
        List<Found> found = new ArrayList<>();
        // A node reports only the fsyncs of the last second or two.
        try (BackgroundWriter writer = new BackgroundWriter(cluster)) {
            writer.awaitMore(1);
            await().atMost(ProcessCluster.BOUND).until(() -> {
                found.addAll(findings(cluster.ctl("doctor", "-o", "json")));
                return found.contains(new Found("SLOW_DISK", node));
            });
        }
        assertThat(found)
                .contains(
                        new Found("FAULTS_INJECTED", node),
                        new Found("FAULT_INJECTION", "n1,n2,n3"));
    }

    /**
     * Waits until doctor finds no problem. Ignores slow disks and writes, which are normal on a
     * busy test machine, and the file system of its temporary files.
     */
    private static void awaitNoProblems(OperatedCluster cluster) {
        await().atMost(ProcessCluster.BOUND).untilAsserted(() -> {
            Ended ended = cluster.ctl("doctor", "-o", "json");
            List<Found> found = findings(ended).stream()
                    .filter(each -> !each.code.equals("SLOW_WRITES"))
                    .filter(each -> !each.code.equals("RISKY_FILE_SYSTEM"))
                    .toList();
            assertThat(found)
                    .filteredOn(each -> !each.code.equals("SLOW_DISK"))
                    .containsExactly(new Found("FAULT_INJECTION", "n1,n2,n3"));
            assertThat(ended.exit()).isEqualTo(found.size() == 1 ? 0 : 5);
        });
    }

    private static List<Found> findings(Ended ended) {
        JsonObject document = JsonParser.parseString(ended.out()).getAsJsonObject();
        return document.getAsJsonArray("findings").asList().stream()
                .map(finding -> finding.getAsJsonObject())
                .map(finding -> new Found(
                        finding.get("code").getAsString(),
                        String.join(
                                ",",
                                StreamSupport.stream(
                                                finding.getAsJsonArray("nodes").spliterator(),
                                                false)
                                        .map(node -> node.getAsString())
                                        .toList())))
                .toList();
    }
}
