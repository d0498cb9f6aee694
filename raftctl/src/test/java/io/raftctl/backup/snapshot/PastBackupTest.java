package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.FakeLogs;
import io.raftctl.storage.files.SampleLog;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves earlier moments of a log that begins with five entries and then has one a minute. */
class PastBackupTest {
    private static final long HOUR = 3_600_000;

    private final FakeCluster cluster = new FakeCluster();
    private final SampleLog log = new SampleLog(new UUID(3, 3)).minutes(20);
    private final FakeLogs logs = new FakeLogs(cluster, log);

    @TempDir
    private Path dir;

    @AfterEach
    void close() {
        cluster.close();
    }

    private Result save(Cli cli, String option, String moment) {
        return cli.run("snapshot", "save", dir + "/b.snap", "--overwrite", option, moment);
    }

    @Test
    void anAgeCountsBackFromTheLeadersClock() {
        Result result = save(cluster.cli(), "--at", "-5m");
        assertThat(result.out()).contains("as of index 20 ");
        assertThat(result.err()).isEmpty();
    }

    @Test
    void staleBackupWithoutALeaderHasTheWholeNewestLog() {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Status.Builder status =
                    node.status().clearLeader().setRole("follower").clearPeers();
            status.setCommitIndex(3)
                    .setAppliedIndex(3)
                    .setLastIndex(node.id().equals("n3") ? 25 : 9);
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        Result result = cluster.cli().run("snapshot", "save", dir + "/b.snap", "--stale");
        assertThat(result.out()).as(result.err()).contains("as of index 25 ");
    }

    @Test
    void anAmbiguousMomentIsRefusedWithItsIndexes() {
        log.nextTerm().clockStep(2 * HOUR).minutes(1).clockStep(-2 * HOUR).minutes(10);
        Result result = save(cluster.cli(), "--at", "-5m");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err())
                .contains(
                        "--before 26, an entry written at 2023-11-15 00:34:20Z",
                        "--before 32, an entry");
        assertThat(dir).isEmptyDirectory();
        assertThat(save(cluster.cli(), "--before", "32").out()).contains("as of index 31 ");
        assertThat(save(cluster.cli(), "--at", "-15m").out()).contains("as of index 21 ");
    }

    @Test
    void saysHowLongAgoATimeOfDayIs() {
        assertThat(save(cluster.cli(), "--at", "22:30").err())
                .isEqualTo("--at '22:30' is 22:30:00Z, 3m20s ago\n");
        Cli tokyo = cluster.cli().with("TZ", "Asia/Tokyo");
        assertThat(save(tokyo, "--at", "07:30").err())
                .contains("15h3m ago; for your local time, use --at '07:30+09:00'");
        assertThat(save(tokyo, "--at", "2023-11-15 07:30").err())
                .contains("is in the future", "use --at '2023-11-15 07:30+09:00'");
        assertThat(save(tokyo, "--at", "2023-11-15 07:30+09:00").out()).contains("index 21 ");
    }

    @Test
    void replaysFromAnyNodeThatReachesTheMomentAndWorks() {
        logs.begins("n2", 22).damaged.add("n3");
        Result result = save(cluster.cli(), "--before", "10");
        assertThat(result.out()).contains("as of index 9 ");
        assertThat(result.err()).contains("n3: wrong record checksum; trying n1");
    }
}
