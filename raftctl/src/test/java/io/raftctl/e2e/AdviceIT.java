package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.cluster.TestHost;
import io.raftd.cluster.Volume;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Faults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;

/** Breaks real clusters, whose leader is n1, and lets an {@link AdviceFollower} repair them. */
@Tag("gate")
class AdviceIT {
    @RegisterExtension
    final OperatedCluster cluster =
            new OperatedCluster("--segment-size=64KiB", "--enable-fault-injection");

    private final Map<String, Volume> volumes = new HashMap<>();
    private final ManualActions manualActions = new ManualActions(cluster, volumes);

    @AfterEach
    void unmount() {
        cluster.close();
        volumes.values().forEach(Volume::close);
    }

    @Test
    void killedFollower() throws Throwable {
        isRepaired("UNREACHABLE", () -> cluster.get("n3").kill());
    }

    @Test
    void frozenLeader() throws Throwable {
        isRepaired("UNREACHABLE", () -> cluster.get("n1").pause());
    }

    @Test
    void killedMajority() throws Throwable {
        isRepaired(
                "NO_QUORUM",
                () -> cluster.othersThan("n3").forEach(id -> cluster.get(id).kill()));
    }

    @Test
    void followersApart() throws Throwable {
        isRepaired("NO_CONNECTION", () -> cut("n2", "n3", true));
    }

    @Test
    void oneWayLink() throws Throwable {
        isRepaired("CUT_OFF", () -> cut("n3", "n1", false));
    }

    @Test
    void stalledDisk() throws Throwable {
        isRepaired("DISK_STALLED", () -> cluster.delayFsyncs(20_000, List.of("n3")));
    }

    @Test
    void fullDisk() throws Throwable {
        TestHost.needsMounts();
        Volume volume = Volume.tmpfs(cluster.directory("n3"), 64 << 20);
        volumes.put("n3", volume);
        isRepaired("ALARM", () -> {
            cluster.get("n3").stop();
            volume.fill();
            cluster.get("n3").start();
            new NumberedKeys(cluster, "more-", 16 << 10).write(20);
        });
    }

    @Test
    void wipedNode() throws Throwable {
        isRepaired("LOST_DISK", () -> manualActions.startEmpty("n3"));
    }

    @Test
    void successorWipedDuringReplace() throws Throwable {
        isRepaired("UNREACHABLE", () -> {
            manualActions.startEmpty("n3");
            cluster.delayFsyncs(60_000, List.of("n3"));
            var replace =
                    cluster.inside("member", "replace", "n3", "n3", "--yes", "--stall-timeout=3s");
            assertThat(replace.exit()).as("%s", replace).isEqualTo(ErrorCode.PARTLY_DONE.exit());
            manualActions.startEmpty("n3");
        });
    }

    @Test
    void newAddress() throws Throwable {
        isRepaired("MOVED", () -> {
            cluster.get("n3").kill();
            cluster.move("n3", 4).start();
        });
    }

    @Test
    void swappedAddresses() throws Throwable {
        isRepaired("MOVED", () -> {
            cluster.close();
            cluster.move("n1", 2);
            cluster.move("n2", 3);
            cluster.move("n3", 1);
            cluster.launchAll();
            cluster.awaitReady();
        });
    }

    @Test
    void newNameAtOldAddress() throws Throwable {
        isRepaired("UNREACHABLE", () -> {
            cluster.get("n3").kill();
            cluster.add("n4", "--join", cluster.endpoints());
            cluster.move("n4", 3).start();
        });
    }

    @Test
    void damagedLog() throws Throwable {
        isRepaired("UNREACHABLE", () -> {
            cluster.get("n3").kill();
            Path oldest = cluster.get("n3").data().resolve("log/00000000000000000001.log");
            byte[] bytes = Files.readAllBytes(oldest);
            bytes[100] ^= 1;
            Files.write(oldest, bytes);
        });
    }

    @Test
    void tooSmallSuccessor() throws Throwable {
        isRepaired("LOST_DISK", () -> manualActions.startEmpty("n3", "--max-state=1MiB"));
    }

    private void cut(String from, String to, boolean bothWays) {
        cluster.changeFaults(
                from,
                faults -> faults.addLinks(Faults.Link.newBuilder()
                        .setNode(to)
                        .setDropSent(true)
                        .setDropReceived(bothWays)));
    }

    /** The repair begins once the fault shows as a finding with this code. */
    private void isRepaired(String code, Executable fault) throws Throwable {
        cluster.bootstrap(3);
        cluster.awaitHealthy();
        cluster.look("leader", "transfer", "n1", "--yes");
        NumberedKeys keys = new NumberedKeys(cluster, "large-", 16 << 10);
        keys.write(100);
        cluster.awaitHealthy();
        try (BackgroundWriter writer = new BackgroundWriter(cluster)) {
            writer.awaitMore(20);
            fault.execute();
            await().atMost(ProcessCluster.BOUND)
                    .untilAsserted(() -> assertThat(
                                    cluster.inside("doctor", "-o", "wide").out())
                            .contains(" " + code + ": "));

            new AdviceFollower(cluster, manualActions).repair();

            writer.awaitMore(20);
            writer.check();
        }
        keys.check();
        cluster.awaitAll("healthy", "member-count=3");
        assertThat(cluster.inside("doctor", "-o", "wide").out())
                .doesNotContain(" " + code + ": ", "FAULTS_INJECTED");
        assertThat(cluster.nodes())
                .filteredOn(id -> cluster.get(id).isAlive())
                .hasSize(3)
                .allSatisfy(id -> cluster.awaitAll("voter=" + id));
    }
}
