package io.raftctl.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.SampleLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.LogVerified;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import io.raftd.storage.DataDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code raftctl log show}, {@code stats} and {@code verify} against fake nodes and data
 * directories.
 */
class LogCommandTest {
    private static final String FILE = "log/00000000000000000001.log";

    /** The offset of the first record, which follows the segment header. */
    private static final int FIRST_RECORD = 4096;

    private final FakeCluster cluster = new FakeCluster();
    private final SampleLog log = new SampleLog(new UUID(3, 3));
    private final List<String> asked = new CopyOnWriteArrayList<>();

    @TempDir
    private Path dir;

    @BeforeEach
    void nodes() {
        cluster.on(OpCase.LOG_STATS, (node, request, body) -> {
            asked.add(node.id());
            return Answer.of(Response.newBuilder()
                    .setLogStats(LogStatsResult.newBuilder()
                            .setFirstIndex(1)
                            .setLastIndex(5)
                            .setCommitIndex(4)
                            .setAppliedIndex(3)
                            .setLogBytes(8192)
                            .addSegments(LogStatsResult.Segment.newBuilder()
                                    .setFile(FILE)
                                    .setFirstIndex(1)
                                    .setLastIndex(5)
                                    .setBytes(8192))));
        });
        cluster.on(
                OpCase.LOG_READ,
                (node, request, body) -> new Answer(
                        Response.newBuilder(), log.records(request.getLogRead().getFrom())));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void showListsTheLeadersEntries() {
        Result result = cluster.cli().run("log", "show");
        assertThat(result.exit()).isZero();
        assertThat(result.out().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "INDEX TIME TERM LEADER BY WHAT",
                        "1 2023-11-14 22:13:20.123Z 0 - - new cluster of n1",
                        "2 2023-11-14 22:13:20.456Z 1 - - term 1 begins",
                        "3 2023-11-14 22:13:20.456Z 1 - - put a (5 B)",
                        "4 2023-11-14 22:13:20.456Z 1 - - cas b\\x0a (1 B), expecting absent",
                        "5 2023-11-14 22:13:20.456Z 1 - - (not committed) incr c by -3");
        assertThat(cluster.cli().run("log", "show", "--from", "4", "--values").out())
                .contains("if b\\x0a mod_revision equal 0; put b\\x0a '");
        assertThat(asked).containsOnly("n1");
    }

    @Test
    void showAsJsonLinesHasEveryKeyInOrder() {
        assertThat(cluster.cli()
                        .run("log", "show", "--last", "1", "-o", "jsonl")
                        .out())
                .isEqualTo("{\"schema\":1,\"index\":5,\"term\":1,\"type\":\"command\","
                        + "\"sizeBytes\":101,\"committed\":false,"
                        + "\"time\":\"2023-11-14T22:13:20.456Z\",\"summary\":\"incr c by -3\","
                        + "\"by\":null,\"session\":\"00000000-0000-0001-0000-000000000002\","
                        + "\"operations\":[{\"op\":\"incr\",\"branch\":null,\"key\":\"c\","
                        + "\"keyBase64\":\"Yw==\",\"detail\":\"by -3\"}],"
                        + "\"leader\":null,\"description\":\"incr c by -3\","
                        + "\"cause\":null}\n");
        assertThat(cluster.cli().run("log", "show", "-o", "json").json().getAsJsonArray("entries"))
                .hasSize(5);
    }

    @Test
    void showPrintsOnlyTheRequestedRange() {
        assertThat(indexes("--from", "2", "--to", "3")).containsExactly("2", "3");
        assertThat(indexes("--from", "4")).containsExactly("4", "5");
        assertThat(indexes("--to", "1")).containsExactly("1");
        assertThat(indexes("--last", "2")).containsExactly("4", "5");
        assertThat(indexes("--last", "99")).hasSize(5);
        assertThat(indexes("--from", "6")).isEmpty();
    }

    private List<String> indexes(String... range) {
        String[] words = {"log", "show", "--no-headers", "", "", "", ""};
        System.arraycopy(range, 0, words, 3, range.length);
        Result result = cluster.cli().run(Arrays.copyOf(words, 3 + range.length));
        assertThat(result.exit()).isZero();
        return result.out().lines().map(line -> line.substring(0, 1)).toList();
    }

    @Test
    void badRangesAreRefused() {
        for (String words : List.of(
                "--from 0",
                "--from x",
                "--from 3 --to 2",
                "--last 0",
                "--last 1 --from 1",
                "--follow --to 9",
                "--follow -o json",
                "--follow --data-dir .",
                "--node n1 --data-dir .")) {
            String[] line = ("log show " + words).split(" ", -1);
            assertThat(cluster.cli().run(line).exit()).as(words).isEqualTo(2);
        }
    }

    @Test
    void followShowsEachEntryOnceWhenItIsCommitted() {
        assertThat(followed("--follow")).containsExactly("1", "2", "3", "4", "5");
        assertThat(followed("--follow", "--last", "2")).containsExactly("4", "5");
        assertThat(followed("--follow", "--from", "5")).containsExactly("5");
    }

    @Test
    void followLeavesSpaceForTheNameOfAnyLeader() {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Status.Builder status = node.status();
            status.addLearnersBuilder().setNode("node-frankfurt-2").setDisk(status.getDisk());
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        AtomicLong polls = new AtomicLong();
        cluster.on(
                OpCase.LOG_STATS,
                (node, request, body) -> polls.incrementAndGet() > 1
                        ? Answer.failed(ErrorCode.CORRUPT, "enough")
                        : Answer.of(Response.newBuilder()
                                .setLogStats(LogStatsResult.newBuilder()
                                        .setFirstIndex(1)
                                        .setLastIndex(5)
                                        .setCommitIndex(5))));
        assertThat(cluster.cli().run("log", "show", "--follow", "--node", "n1").out())
                .contains("TERM  LEADER            BY");
    }

    /**
     * Runs {@code log show} while the commit index rises from 3 to 5, and returns the printed
     * indexes. After index 5, the fake node answers with an error, which makes the command exit.
     */
    private List<String> followed(String... range) {
        AtomicLong committed = new AtomicLong(3);
        cluster.on(OpCase.LOG_STATS, (node, request, body) -> {
            long commit = committed.getAndIncrement();
            LogStatsResult.Builder stats = LogStatsResult.newBuilder().setFirstIndex(1);
            return commit > 5
                    ? Answer.failed(ErrorCode.CORRUPT, "enough")
                    : Answer.of(Response.newBuilder()
                            .setLogStats(stats.setLastIndex(5).setCommitIndex(commit)));
        });
        String[] words = {"log", "show", "--no-headers", "", "", ""};
        System.arraycopy(range, 0, words, 3, range.length);
        Result result = cluster.cli().run(Arrays.copyOf(words, 3 + range.length));
        assertThat(result.err()).contains("enough");
        assertThat(result.out()).doesNotContain(" no ");
        return result.out().lines().map(line -> line.substring(0, 1)).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void followGoesOnAtAnotherNodeIfItsOwnDiesOrHasNoNews(boolean dies) {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status().setCommitIndex(node.id().equals("n3") ? 5 : 3))));
        cluster.on(OpCase.LOG_STATS, (node, request, body) -> {
            if (asked.contains("n3")) {
                return Answer.failed(ErrorCode.DENIED, "enough");
            }
            if (dies && !asked.isEmpty()) {
                cluster.node(1).down();
            }
            asked.add(node.id());
            return Answer.of(Response.newBuilder()
                    .setLogStats(LogStatsResult.newBuilder()
                            .setFirstIndex(1)
                            .setLastIndex(5)
                            .setCommitIndex(node.id().equals("n3") ? 5 : 3)));
        });
        Result result =
                cluster.cli().run("log", "show", "--no-headers", "--follow", "--timeout", "2s");
        assertThat(result.err()).contains("enough");
        assertThat(result.out().lines().map(line -> line.substring(0, 1)))
                .containsExactly("1", "2", "3", "4", "5");
    }

    @Test
    void aCompactedRangeSaysWhereTheLogBegins() {
        LogStatsResult.Builder stats =
                LogStatsResult.newBuilder().setFirstIndex(4).setLastIndex(5);
        cluster.on(
                OpCase.LOG_STATS,
                (node, request, body) -> Answer.of(Response.newBuilder().setLogStats(stats)));
        Result result =
                cluster.cli().run("log", "show", "--from", "1", "--to", "3", "--no-headers");
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("begins at index 4");
        assertThat(cluster.cli().run("log", "show").err()).isEmpty();
    }

    @Test
    void aNodeIsNamedByIdOrAddress() {
        assertThat(cluster.cli().run("log", "stats", "--node", "n2").exit()).isZero();
        assertThat(cluster.cli()
                        .run("log", "stats", "--node", cluster.node(3).address())
                        .exit())
                .isZero();
        assertThat(asked).containsExactly("n2", "n3");
        assertThat(cluster.cli().run("log", "stats", "--node", "n9").exit()).isEqualTo(7);
    }

    @Test
    void statsShowIndexRangeAndSegments() {
        assertThat(cluster.cli().run("log", "stats").out())
                .isEqualTo("n1: index 1 to 5, committed 4, applied 3, 8 KiB\n\n"
                        + "FILE                          FIRST  LAST  SIZE\n"
                        + FILE + "  1      5     8KiB\n");
        assertThat(cluster.cli().run("log", "stats", "-o", "json").json().keySet())
                .containsExactly(
                        "schema",
                        "node",
                        "firstIndex",
                        "lastIndex",
                        "commitIndex",
                        "appliedIndex",
                        "logBytes",
                        "segments",
                        "disk");
    }

    @Test
    void verifyContinuesUntilTheNodeIsDone() {
        cluster.on(
                OpCase.ARCHIVE_READ,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setArchive(ArchiveListed.newBuilder().setFirstIndex(1).setLastIndex(6))));
        cluster.on(OpCase.LOG_VERIFY, (node, request, body) -> {
            long next = request.getLogVerify().getFrom() + 2;
            return Answer.of(Response.newBuilder()
                    .setLogVerified(LogVerified.newBuilder().setNext(next).setDone(next > 5)));
        });
        assertThat(cluster.cli().run("log", "verify").out())
                .isEqualTo("The log of n1 is intact: index 1 to 6\n");
    }

    @Test
    void damageReportedByNodeExitsWith9() {
        cluster.on(
                OpCase.LOG_VERIFY,
                (node, request, body) -> Answer.failed(ErrorCode.CORRUPT, "n1, entry 3: checksum"));
        Result result = cluster.cli().run("log", "verify");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.err()).contains("n1, entry 3: checksum");
    }

    @Test
    void recordsDamagedInTransitExitWith9() {
        cluster.on(OpCase.LOG_READ, (node, request, body) -> {
            byte[] records = log.records(1);
            records[records.length - 1] ^= 1;
            return new Answer(Response.newBuilder(), records);
        });
        Result result = cluster.cli().run("log", "show");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.err()).contains("entry 5 arrived damaged: ", "checksum");
    }

    @Test
    void rejectsRecordsWithWrongIndexes() {
        cluster.on(
                OpCase.LOG_READ,
                (node, request, body) -> new Answer(Response.newBuilder(), log.records(2)));
        assertThat(cluster.cli().run("log", "show").err())
                .contains("entry 1 arrived damaged: the record has index 2");
    }

    @Test
    void anEmptyAnswerDoesNotHang() {
        cluster.on(OpCase.LOG_READ, (node, request, body) -> Answer.of(Response.newBuilder()));
        assertThat(cluster.cli().run("log", "show").exit()).isEqualTo(1);
    }

    @Test
    void readsLogOfStoppedNode() throws IOException {
        String data = SampleLog.stoppedNode(dir.resolve("data")).toString();
        Result result = new Cli().run("log", "show", "--data-dir", data, "--no-headers");
        assertThat(result.exit()).isZero();
        assertThat(result.out().lines()).hasSize(5);
        assertThat(result.out()).contains("put a (5 B)");
        assertThat(new Cli()
                        .run("log", "show", "--data-dir", data, "--last", "1", "-o", "jsonl")
                        .out())
                .contains("\"index\":5", "\"committed\":null");
        assertThat(new Cli()
                        .run(
                                "log",
                                "show",
                                "--data-dir",
                                data,
                                "--from",
                                "2",
                                "--to",
                                "3",
                                "--no-headers")
                        .out()
                        .lines())
                .hasSize(2);
        assertThat(new Cli().run("log", "verify", "--data-dir", data).out())
                .isEqualTo("The log of n1 is intact: index 1 to 5\n");
        assertThat(new Cli().run("log", "stats", "--data-dir", data).out())
                .startsWith("n1: index 1 to 5, ");
    }

    @Test
    void refusesDirectoryInUse() throws IOException {
        Path data = SampleLog.stoppedNode(dir.resolve("data"));
        try (DataDirectory running = SampleLog.open(data)) {
            assertThat(running.stats()).isNotNull();
            for (String verb : List.of("show", "stats", "verify")) {
                Result result = new Cli().run("log", verb, "--data-dir", data.toString());
                assertThat(result.exit()).isEqualTo(6);
                assertThat(result.err()).contains("uses " + data);
            }
        }
    }

    @Test
    void damageOnDiskExitsWith9AndNamesFileAndOffset() throws IOException {
        Path data = SampleLog.stoppedNode(dir.resolve("data"));
        try (FileChannel file = FileChannel.open(data.resolve(FILE), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), FIRST_RECORD + 60);
        }
        for (String verb : List.of("show", "stats", "verify")) {
            Result result = new Cli().run("log", verb, "--data-dir", data.toString());
            assertThat(result.exit()).isEqualTo(9);
            assertThat(result.err()).contains(FILE + ", offset ");
        }
    }

    @Test
    void missingOrEmptyDirectoryExitsWith7() throws IOException {
        assertThat(new Cli().run("log", "show", "--data-dir", dir + "/none").exit())
                .isEqualTo(7);
        Path empty = Files.createDirectory(dir.resolve("empty"));
        assertThat(new Cli()
                        .run("log", "verify", "--data-dir", empty.toString())
                        .exit())
                .isEqualTo(7);
        assertThat(empty).isEmptyDirectory();
    }

    @Test
    void stoppedNodeIsNamedWithItsCause() {
        cluster.node(2).close();
        for (String verb : List.of("show", "verify", "stats")) {
            var result = cluster.cli().run("log", verb, "n2", "--timeout", "1s");
            assertThat(result.exit()).isEqualTo(3);
            assertThat(result.err())
                    .startsWith("raftctl: n2 does not answer\n")
                    .contains(cluster.node(2).address() + "  connection refused")
                    .doesNotContain(cluster.node(3).address() + "  ");
        }
    }
}
