package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.EventsPage;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the dashboard's {@link Poller} keeps polling when nodes fail, and that it can record
 * the results in a file.
 */
class PollerTest {
    private static final Duration REFRESH = Duration.ofMillis(50);
    private static final int MAX_POLLS = 600;

    private final FakeCluster cluster = new FakeCluster();
    private final UiEventQueue queue = new UiEventQueue();

    @TempDir
    private Path directory;

    @BeforeEach
    void journals() {
        cluster.on(
                OpCase.EVENTS_READ,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setEvents(EventsPage.newBuilder().setNode(node.id()))));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Poll await(Predicate<Poll> wanted) throws InterruptedException {
        for (int polls = 0; polls < MAX_POLLS; polls++) {
            for (UiEvent next : queue.next(10_000)) {
                Poll poll = ((UiEvent.Polled) next).poll();
                if (wanted.test(poll)) {
                    return poll;
                }
            }
        }
        throw new AssertionError("no poll matched");
    }

    private Poller poller() {
        return new Poller(cluster.cli().globals(), REFRESH, null);
    }

    @Test
    void keepsPollingWhenNodesDie() throws InterruptedException {
        try (Poller poller = poller()) {
            poller.start(queue);
            Poll whole = await(poll -> poll.readUs() != null);
            assertThat(whole.cluster().leader()).isEqualTo("n1");
            assertThat(Assessment.of(whole.cluster()).reasons()).isEmpty();
            cluster.node(3).close();
            await(poll -> !poll.cluster().nodes().get(2).isReachable());
            cluster.node(1).close();
            await(poll -> poll.readUs() == null && poll.cluster().leader() == null);
            cluster.node(2).close();
            await(poll -> !poll.cluster().isAnswered());
            cluster.wipe(cluster.node(1));
            await(poll -> poll.cluster().isAnswered());
        }
    }

    @Test
    void reportsFailedReadAsHealthProblem() throws InterruptedException {
        cluster.on(
                OpCase.BARRIER,
                (node, request, body) -> Answer.failed(ErrorCode.FAILED, "the disk is stalled"));
        try (Poller poller = poller()) {
            poller.start(queue);
            Poll poll = await(each -> each.cluster().leader() != null);
            assertThat(poll.readUs()).isNull();
            assertThat(Assessment.of(poll.cluster()).reasons())
                    .extracting(Finding::code)
                    .contains(FindingCode.NOT_SERVING);
        }
    }

    @Test
    void leaderThatIsTooBusyForAReadIsNotUnavailable() throws InterruptedException {
        cluster.on(
                OpCase.BARRIER,
                (node, request, body) -> Answer.failed(ErrorCode.BUSY, "not applied in time"));
        try (Poller poller = poller()) {
            poller.start(queue);
            Poll poll = await(each -> Assessment.of(each.cluster()).has(FindingCode.BUSY));
            assertThat(Assessment.of(poll.cluster()).reasons())
                    .extracting(Finding::brief)
                    .containsExactly("n1 is busy: not applied in time");
        }
    }

    @Test
    void reportsStatusWhenJournalAndLogAreUnavailable() throws InterruptedException {
        cluster.on(
                OpCase.EVENTS_READ,
                (node, request, body) -> Answer.failed(ErrorCode.FAILED, "no journal"));
        try (Poller poller = poller()) {
            poller.start(queue);
            Poll poll = await(each -> each.cluster().isAnswered());
            assertThat(poll.events()).isEmpty();
            assertThat(poll.logs()).isEmpty();
        }
    }

    @Test
    void recordsPolls() throws InterruptedException {
        Path file = directory.resolve("recording");
        Poll poll;
        try (RecordingWriter recorder = RecordingWriter.create(file, REFRESH);
                Poller poller = new Poller(cluster.cli().globals(), REFRESH, recorder)) {
            poller.start(queue);
            poll = await(each -> each.readUs() != null);
        }
        assertThat(Files.exists(file)).isTrue();
        try (RecordingReader recording = RecordingReader.open(file)) {
            Poll recorded = recording.next();
            while (recorded != null && recorded.timeMs() < poll.timeMs()) {
                recorded = recording.next();
            }
            assertThat(recorded).isNotNull();
            assertThat(recorded).isEqualTo(poll);
        }
    }
}
