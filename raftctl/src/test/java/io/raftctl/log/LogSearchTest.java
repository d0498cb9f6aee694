package io.raftctl.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.FakeLogs;
import io.raftctl.storage.files.SampleLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches with {@code log show} when nodes reach back differently, or clocks were wrong. */
class LogSearchTest {
    private static final long HOUR = 3_600_000;

    private final FakeCluster cluster = new FakeCluster();
    private final SampleLog log = new SampleLog(new UUID(3, 3)).minutes(20);
    private final FakeLogs logs = new FakeLogs(cluster, log);

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Result show(Cli cli, String options) {
        Result result = cli.run(("log show --no-headers " + options).split(" "));
        assertThat(result.exit()).as(result.err()).isZero();
        return result;
    }

    private Result show(String options) {
        return show(cluster.cli(), options);
    }

    private static List<Integer> indexes(Result result) {
        return result.out()
                .lines()
                .map(line -> Integer.valueOf(line.substring(0, line.indexOf(' '))))
                .toList();
    }

    @Test
    void sinceCountsBackFromTheLeadersClock() {
        Result result = show("--since 2m");
        assertThat(indexes(result)).containsExactly(23, 24, 25);
        assertThat(result.err()).isEmpty();
    }

    @Test
    void entriesThatTheLeaderLacksComeFromAnotherNode() {
        logs.begins("n1", 22).begins("n2", 15).begins("n3", 8);
        assertThat(indexes(show("--since 15m --prefix key-11"))).containsExactly(12);
        Result all = show("--from 1");
        assertThat(indexes(all)).hasSize(18).startsWith(8).endsWith(25);
        assertThat(all.err()).contains("The log of n3 begins at index 8");
        assertThat(indexes(show("--from 1 --node n1"))).containsExactly(22, 23, 24, 25);
    }

    @Test
    void entriesThatAreCompactedMeanwhileComeFromTheArchive() {
        cluster.on(OpCase.LOG_READ, (_, _, _) -> Answer.failed(ErrorCode.INVALID, "compacted"));
        assertThat(indexes(show("--last 3"))).containsExactly(23, 24, 25);

        cluster.on(OpCase.ARCHIVE_READ, (_, _, _) -> Answer.failed(ErrorCode.NOT_FOUND, "pruned"));
        Result gone = cluster.cli().run("log", "show", "--last", "3");
        assertThat(gone.exit()).isNotZero();
        assertThat(gone.err()).contains("compacted").doesNotContain("pruned");
    }

    @Test
    void aNodeThatFailsIsPassedOver() {
        logs.begins("n1", 22).damaged.add("n2");
        assertThat(indexes(show("--since 15m --prefix key-11"))).containsExactly(12);
    }

    @Test
    void sinceFindsWhatCameBeforeTheClockWasSetBack() {
        log.clockStep(-HOUR).minutes(30).clockStep(HOUR).minutes(2);
        Result result = show("--since 40m");
        assertThat(indexes(result)).startsWith(17).endsWith(57);
        assertThat(result.err()).contains("clock was changed", "index 17, 26 or 56");
    }

    @Test
    void warnsWhereTheLocalZoneReadsATimeDifferently() {
        Cli tokyo = cluster.cli().with("TZ", "Asia/Tokyo");
        assertThat(show(tokyo, "--since 07:30").err())
                .contains("15h3m ago; for your local time, use --since '07:30+09:00'");
        Result local = show(tokyo, "--since 07:30+09:00");
        assertThat(local.err()).isEmpty();
        assertThat(indexes(local)).containsExactly(22, 23, 24, 25);
        assertThat(show(tokyo, "--since 22:30Z").err()).isEmpty();
        assertThat(show("--since 22:30").err()).isEmpty();
    }

    @Test
    void aStoppedNodesUnconfirmedEntriesCountByTheirTime(@TempDir Path dir) throws IOException {
        String data = "--data-dir " + SampleLog.stoppedMember(dir.resolve("data"));
        assertThat(indexes(show(data + " --since 1h"))).isEmpty();
        assertThat(indexes(show(data + " --since 2023-11-14T22:13:20.200Z")))
                .containsExactly(2, 3, 4, 5);
    }
}
