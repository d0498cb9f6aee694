package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.InjectFaults;
import io.raftd.protocol.wire.Request;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Slows down the disks and network links of a real cluster. Checks that write traces, events and
 * {@code raftctl doctor} all report the cause of the delay.
 */
class TraceIT {
    private static final int DELAY_MS = 600;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(
            "--enable-fault-injection", "--slow-write=500ms", "--election-timeout=2s");

    @Test
    void slowWritesNameTheirCause() {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        daemons.look("leader", "transfer", "n1");
        assertThat(daemons.inside("trace", "show").err())
                .contains("n1 has no step timings for any write");
        daemons.look("trace", "put", "warm", "up", "--wait", "30s");

        inject("n3", Faults.newBuilder().setForceDelayMs(DELAY_MS));
        checkSlowDiskOutsideTheQuorum();
        daemons.get("n2").kill();
        String first = assertSlowest("n3", "fsync");
        String second = assertSlowest("n3", "fsync");
        inject(
                "n3",
                Faults.newBuilder()
                        .addLinks(Faults.Link.newBuilder().setNode("n1").setDelayMs(DELAY_MS / 2)));
        assertSlowest("n3", "network");
        inject("n3", Faults.newBuilder());
        inject("n1", Faults.newBuilder().setForceDelayMs(DELAY_MS));
        String onLeader = assertSlowest("n1", "fsync");

        assertThat(daemons.inside("events", "--type", "slow_write").out())
                .containsPattern(slowDisk("n3", first))
                .contains("the round trip to n3 takes")
                .containsPattern(slowDisk("n1", onLeader));
        assertThat(daemons.inside("dashboard", "--once", "--view", "5").out())
                .contains(onLeader.replace('_', ' ') + " on n1");
        assertThat(daemons.inside("doctor").out()).containsOnlyOnce("SLOW_WRITES");
        assertThat(daemons.inside("doctor", "-o", "wide").out())
                .containsPattern("SLOW_WRITES: " + slowDisk("n3", first, second));
    }

    /** Returns the pattern of the words for a disk that was slowest in these steps. */
    private static String slowDisk(String node, String... steps) {
        return List.of(steps).contains("fsync")
                ? node + "'s disk takes .* for an fsync"
                : "a write waits .* for " + node + "'s disk";
    }

    private void checkSlowDiskOutsideTheQuorum() {
        String text =
                daemons.succeed("trace", "put", "k", "traced", "--wait", "30s").out();
        assertThat(text)
                .containsPattern("n3 +fsync .*\\| *={10}")
                .doesNotContain("unknown", "not confirmed");
        assertThat(text.lines()).allMatch(line -> line.length() <= 80);
        assertThat(daemons.inside("kv", "get", "k").out()).startsWith("traced");
    }

    /** Traces a write, checks its slowest step, and returns the name of that step. */
    private String assertSlowest(String node, String name) {
        JsonObject trace = daemons.look("trace", "put", "k", "v", "--wait", "1ms");
        JsonObject slowest = trace.getAsJsonObject("slowest");
        assertThat(slowest.get("node").getAsString()).as("%s", trace).isEqualTo(node);
        // The write may also have waited for an earlier fsync of the same slow disk.
        assertThat(slowest.get("step").getAsString().replace("disk_queue", "fsync"))
                .as("%s", trace)
                .isEqualTo(name);
        assertThat(slowest.get("durationUs").getAsLong()).isGreaterThan(DELAY_MS * 990L);
        assertThat(trace.get("pending")).hasToString("[\"n2\"]");
        long criticalUs = trace.getAsJsonArray("steps").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(step -> step.get("critical").getAsBoolean())
                .mapToLong(step -> step.get("durationUs").getAsLong())
                .sum();
        assertThat(criticalUs).isEqualTo(trace.get("totalUs").getAsLong());
        assertThat(daemons.look("trace", "show").get("steps")).isEqualTo(trace.get("steps"));
        return slowest.get("step").getAsString();
    }

    private void inject(String node, Faults.Builder faults) {
        try (ClusterClient client = daemons.client(ProcessCluster.BOUND)) {
            Request request = Request.newBuilder()
                    .setInjectFaults(InjectFaults.newBuilder().setFaults(faults))
                    .build();
            assertThat(client.ask(node, request).code()).isEqualTo(ErrorCode.OK);
        }
    }
}
