package io.raftctl.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.log.EntryValues.Value;
import io.raftctl.log.RecentEntries.Line;
import io.raftctl.storage.files.SampleLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@link LogTailReader} follows the changing log of a fake node, n1. */
class LogTailReaderTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final FakeCluster cluster = new FakeCluster();
    private final ClusterProbe probe = new ClusterProbe(cluster.cli().globals(), TIMEOUT);
    private final LogTailReader tails = new LogTailReader(probe, TIMEOUT);

    /** The start index of each request for a page that n1 received. */
    private final List<Long> asked = new CopyOnWriteArrayList<>();

    private volatile SampleLog log = new SampleLog(new UUID(1, 3));
    private volatile long first = 1;
    private volatile long last;

    @BeforeEach
    void nodes() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .setFirstIndex(first)
                                .setLastIndex(last)
                                .setLastTerm(1)
                                .setCommitIndex(last - 1))));
        cluster.on(OpCase.LOG_READ, this::read);
    }

    @AfterEach
    void close() {
        probe.close();
        cluster.close();
    }

    private Answer read(FakeNode node, Request request, byte[] body) {
        if (!node.id().equals("n1")) {
            return Answer.failed(ErrorCode.FAILED, "only n1 has a log here");
        }
        LogRead read = request.getLogRead();
        if (read.getMaxBytes() > 1) {
            asked.add(read.getFrom());
        }
        byte[] records = log.records(read.getFrom());
        int limit = Math.min(read.getMaxBytes(), 1 << 20);
        int end = ByteBuffer.wrap(records).getInt(0);
        while (end < records.length && end + ByteBuffer.wrap(records).getInt(end) <= limit) {
            end += ByteBuffer.wrap(records).getInt(end);
        }
        return new Answer(Response.newBuilder(), Arrays.copyOf(records, end));
    }

    private void fill(long index, int valueBytes) {
        log.fill(index, valueBytes);
        last = index;
    }

    private RecentEntries tail() {
        RecentEntries tail = tails.read(probe.view(Inquiry.STATUS).nodes()).get("n1");
        assertThat(tail).isNotNull();
        return tail;
    }

    private List<Long> indexes() {
        return tail().lines().stream().map(Line::index).toList();
    }

    private static Long[] range(long from, long to) {
        Long[] range = new Long[(int) (to - from + 1)];
        Arrays.setAll(range, i -> from + i);
        return range;
    }

    @Test
    void readsTailOnceAndThenOnlyNewEntries() {
        fill(300, 10);
        assertThat(indexes()).containsExactly(range(101, 300));
        assertThat(tail().commitIndex()).isEqualTo(299);
        assertThat(asked).containsExactly(101L);
        fill(305, 10);
        assertThat(indexes()).containsExactly(range(106, 305));
        assertThat(asked).containsExactly(101L, 300L);
    }

    @Test
    void lineDescribesItsEntry() {
        fill(5, 0);
        List<Line> lines = tail().lines();
        assertThat(lines).extracting(Line::type).startsWith("config", "noop", "command");
        assertThat(lines.get(3).summary()).isEqualTo("cas b\\x0a (1 B), expecting absent");
        assertThat(lines.get(3).term()).isEqualTo(1);
        assertThat(lines.get(3).timeMs()).isEqualTo(1_700_000_000_456L);
        assertThat(lines.get(3).sizeBytes()).isPositive();
        assertThat(lines).extracting(Line::crc).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"10, false", "40000, true"})
    void changeOfMembersIsLookedUpUnlessThatTakesTooLong(int valueBytes, boolean unknown) {
        cluster.on(OpCase.ARCHIVE_READ, (node, request, body) -> Answer.of(Response.newBuilder()));
        fill(300, valueBytes);
        fill(600, 10);
        log.configured(Configuration.of(
                List.of(new Member(new ReplicaId("n1", new UUID(1, 3)), "127.0.0.1:7009"))));
        last = 601;
        assertThat(tail().lines().get(199).summary())
                .contains(unknown ? "change unknown" : "127.0.0.1:7009");
    }

    @Test
    void startsOverAfterTruncation() {
        fill(300, 10);
        tail();
        int crc = tail().lines().get(0).crc();
        log = new SampleLog(new UUID(2, 3));
        fill(301, 10);
        asked.clear();
        assertThat(tail().lines().get(0).crc()).isNotEqualTo(crc);
        assertThat(indexes()).containsExactly(range(102, 301));
        assertThat(asked).containsExactly(300L, 102L);
        log = new SampleLog(new UUID(2, 3));
        fill(290, 10);
        assertThat(indexes()).containsExactly(range(91, 290));
    }

    @Test
    void startsOverWhenLogAdvancedTooFar() {
        fill(10, 10);
        assertThat(indexes()).containsExactly(range(1, 10));
        fill(400, 10);
        assertThat(indexes()).containsExactly(range(201, 400));
        assertThat(asked).containsExactly(1L, 201L);
    }

    @Test
    void dropsCompactedEntries() {
        fill(300, 10);
        tail();
        first = 250;
        assertThat(indexes()).containsExactly(range(250, 300));
        first = 301;
        assertThat(indexes()).isEmpty();
        fill(302, 10);
        assertThat(indexes()).containsExactly(range(301, 302));
    }

    @Test
    void largeEntriesShortenTheTailButNewOnesAreRead() {
        fill(60, 100_000);
        assertThat(indexes()).hasSizeLessThan(60).allMatch(index -> index > 50);
        int requests = asked.size();
        assertThat(requests).isEqualTo(2);
        for (int polls = 0; polls < 10; polls++) {
            tail();
        }
        assertThat(indexes()).endsWith(60L);
        int settled = asked.size();
        tail();
        assertThat(asked).hasSize(settled);
        fill(61, 1_000_000);
        assertThat(indexes()).endsWith(61L);
        fill(62, 10);
        assertThat(indexes()).endsWith(62L);
    }

    @Test
    void omitsNodeWithUnreadableLog() {
        fill(20, 10);
        tail();
        cluster.on(
                OpCase.LOG_READ,
                (node, request, body) -> Answer.failed(ErrorCode.FAILED, "the disk is gone"));
        fill(21, 10);
        assertThat(tails.read(probe.view(Inquiry.STATUS).nodes())).isEmpty();
        cluster.on(OpCase.LOG_READ, this::read);
        assertThat(indexes()).containsExactly(range(1, 21));
    }

    @Test
    void marksTheTermsBeforeTheTail() {
        fill(300, 10);
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(tail().marks()).extracting(Line::index).containsExactly(1L, 2L));
    }

    private EntryValues valuesOf(String value) {
        last = log.put("k\u001b", value).lastIndex();
        List<Line> lines = tail().lines();
        return Objects.requireNonNull(lines.getLast().values());
    }

    @Test
    void lineKeepsTheStartOfItsValueInWholeCharacters() {
        assertThat(valuesOf("blue"))
                .isEqualTo(new EntryValues(
                        List.of(new Value("k\\x1b", false, ByteString.copyFromUtf8("blue"), 4)),
                        true));
        EntryValues cut = valuesOf("€".repeat(2000));
        assertThat(cut.isComplete()).isFalse();
        assertThat(cut.values().get(0).start().toStringUtf8()).isEqualTo("€".repeat(1365));
        assertThat(cut.values().get(0).bytes()).isEqualTo(6000);
    }
}
