package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.remote.ClusterLog;
import io.raftd.protocol.wire.ArchiveListed.ClockRun;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks what a real node reports about its archive, which is too small for its keys. */
class ArchiveReportsIT {
    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster("--keep-log-size", "1MiB");

    @Test
    void doctorNotesOnceASnapshotShowsThatRetentionWillBeLost() {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        new NumberedKeys(cluster, "k/", 10_000).write(200);
        assertThat(cluster.ctl("doctor").out()).doesNotContain("REACH_SHORT");

        cluster.inside("snapshot", "take");
        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(() -> assertThat(cluster.succeed("doctor").out())
                        .contains(
                                "REACH_SHORT",
                                "is limited to 1 MiB",
                                "raise raftd's --keep-log-size"));

        Globals globals =
                new Cli().with("RAFTCTL_ENDPOINTS", cluster.endpoints()).globals();
        try (ClusterProbe probe = new ClusterProbe(globals, ProcessCluster.BOUND)) {
            Status status = Objects.requireNonNull(
                    probe.statuses(ProcessCluster.BOUND).get(0).status());
            assertThat(status.getSnapshotWrittenBytes()).isGreaterThan(2_000_000);
            assertThat(new ClusterLog(globals, probe, List.of("n1"))
                            .clockRuns(globals.progress()::show))
                    .extracting(ClockRun::getLastIndex)
                    .endsWith(status.getCommitIndex());
        }
    }
}
