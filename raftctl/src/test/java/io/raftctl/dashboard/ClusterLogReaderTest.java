package io.raftctl.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.dashboard.model.LogPlace;
import io.raftctl.dashboard.model.LogReader;
import io.raftctl.dashboard.model.LogReader.Failed;
import io.raftctl.dashboard.model.LogReader.Locate;
import io.raftctl.dashboard.model.LogReader.Located;
import io.raftctl.dashboard.model.LogReader.Scan;
import io.raftctl.dashboard.model.LogReader.Scanned;
import io.raftctl.dashboard.model.LogRun;
import io.raftctl.dashboard.model.LogStretch;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftctl.storage.files.FakeLogs;
import io.raftctl.storage.files.SampleLog;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how the dashboard reads and searches the log of a fake cluster. */
class ClusterLogReaderTest {
    private final FakeCluster cluster = new FakeCluster();
    private final SampleLog log = new SampleLog(new UUID(1, 3));
    private final FakeLogs nodes = new FakeLogs(cluster, log);
    private final UiEventQueue answers = new UiEventQueue();
    private final ClusterProbe probe = new ClusterProbe(cluster.cli().globals());
    private final ClusterLogReader reader = new ClusterLogReader(cluster.cli().globals(), answers);

    @AfterEach
    void close() {
        reader.close();
        probe.close();
        cluster.close();
    }

    private LogReader.Answer ask(LogReader.Request request) throws InterruptedException {
        reader.ask(request, probe.view(Inquiry.STATUS));
        return ((UiEvent.LogRead) answers.next(30_000).getFirst()).answer();
    }

    private LogStretch scan(String search, long from, long to, boolean backwards)
            throws InterruptedException {
        return ((Scanned) ask(new Scan(search, from, to, backwards))).stretch();
    }

    /** Searches the whole log backwards, and returns the indexes of the matches. */
    private List<Long> search(String text) throws InterruptedException {
        LogStretch read = LogStretch.after(log.lastIndex());
        while (read.from() > 1) {
            LogStretch more = scan(text, 1, read.from() - 1, true);
            assertThat(more.to()).isEqualTo(read.from() - 1);
            assertThat(more.length()).isPositive();
            read = more.followedBy(read);
        }
        return read.runs().stream().map(LogRun::lastIndex).toList();
    }

    @Test
    void findsAnEntryThatOnlyAFollowerStillHas() throws InterruptedException {
        log.fill(99, 1).put("app/Precious", "1").fill(1000, 1);
        nodes.begins("n1", 800).begins("n3", 400);
        assertThat(search("precious")).containsExactly(100L);
    }

    @Test
    void findsChangesWhoseDescriptionLacksTheKey() throws InterruptedException {
        log.fill(9, 1).command(deleting(List.of(KeyRange.prefix("app/".getBytes(UTF_8)))));
        log.command(deleting(IntStream.range(0, 9)
                .mapToObj(i -> KeyRange.of(("many/name-" + i).getBytes(UTF_8)))
                .toList()));
        assertThat(search("app/precious")).containsExactly(10L);
        assertThat(search("name-8")).containsExactly(11L);
    }

    private static Transaction deleting(List<KeyRange> ranges) {
        return new Transaction(
                List.of(),
                ranges.stream()
                        .<TransactionOp>map(keys -> new TransactionOp.Delete(keys, false))
                        .toList(),
                List.of());
    }

    @Test
    void answerHasABoundedNumberOfRows() throws InterruptedException {
        log.fill(1000, 1);
        assertThat(scan("", 1, 1000, true))
                .extracting(LogStretch::from, LogStretch::to)
                .containsExactly(801L, 1000L);
        assertThat(scan("", 1, 1000, false))
                .extracting(LogStretch::from, LogStretch::to)
                .containsExactly(1L, 200L);
        assertThat(search("")).hasSize(1000).isSorted();
    }

    @Test
    void stepThroughLargeValuesIsShort() throws InterruptedException {
        log.fill(30, 1 << 20);
        assertThat(scan("absent", 6, 30, false).length()).isBetween(1L, 8L);
        assertThat(scan("absent", 1, 30, true).length()).isBetween(1L, 8L);
        assertThat(search("key-")).hasSize(25);
    }

    @Test
    void endsWhereAllNodesHaveDroppedTheirEntries() throws InterruptedException {
        log.fill(100, 1);
        nodes.begins("n1", 70).begins("n2", 50).begins("n3", 60);
        assertThat(scan("", 1, 100, true).from()).isEqualTo(50);
        assertThat(scan("", 1, 100, false).from()).isEqualTo(50);
        assertThat(ask(new Scan("", 1, 20, true))).isEqualTo(new Scanned(LogStretch.after(20), 50));
    }

    @Test
    void damageIsAFailureUnlessAnotherNodeHasTheEntries() throws InterruptedException {
        nodes.damaged.addAll(List.of("n1", "n2"));
        assertThat(search("incr")).containsExactly(5L);
        nodes.damaged.add("n3");
        assertThat(ask(new Scan("incr", 1, 5, true)))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.reason()).contains("checksum"));
    }

    @Test
    void locatesTermsAndTimes() throws InterruptedException {
        long moment = log.minutes(20).nowMs();
        log.minutes(20).nextTerm().minutes(20);
        assertThat(ask(new Locate(new LogPlace.Term(2)))).isEqualTo(new Located(46));
        assertThat(ask(new Locate(new LogPlace.Time(moment - 1000)))).isEqualTo(new Located(25));
        assertThat(ask(new Locate(new LogPlace.Time(0)))).isEqualTo(new Located(1));
        assertThat(ask(new Locate(new LogPlace.Time(2 * moment)))).isEqualTo(new Located(65));
    }
}
