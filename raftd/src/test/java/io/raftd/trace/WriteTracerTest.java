package io.raftd.trace;

import static io.raftd.raft.PlainMessages.appendEntries;
import static io.raftd.raft.PlainMessages.appendReply;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.Input;
import io.raftd.node.port.Storage;
import io.raftd.protocol.wire.WriteTrace;
import io.raftd.protocol.wire.WriteTrace.Step;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Write;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link WriteTracer}, which times the steps of a write. The tests simulate the event loop of
 * node n1, and advance a clock in microseconds by hand.
 */
class WriteTracerTest {
    private static final ReplicaId N1 = new ReplicaId("n1", new UUID(1, 1));
    private static final ReplicaId N2 = new ReplicaId("n2", new UUID(2, 2));
    private static final ReplicaId N3 = new ReplicaId("n3", new UUID(3, 3));
    private static final ReplicaId LEARNER = new ReplicaId("n4", new UUID(4, 4));
    private static final Configuration MEMBERS = new Configuration(
            new Configuration.Group(
                    List.of(new Member(N1, "a:1"), new Member(N2, "a:2"), new Member(N3, "a:3")),
                    List.of(new Member(LEARNER, "a:4"))),
            null);
    private static final long MINUTE = 60_000_000;

    private final List<Map<String, ?>> events = new ArrayList<>();
    private long now;
    private long term = 7;
    private final WriteTracer tracer = new WriteTracer(
            N1,
            () -> (now - 500) * 1000,
            Duration.ofMillis(1),
            (fields, inTerm) -> events.add(fields));

    @Test
    void criticalStepsFollowTheVoterThatCompletedTheQuorum() {
        List<Long> commits = new ArrayList<>();
        tracer.onCommit(commits::add);
        append(1, 0);
        fsync(1, 1, 20, 120);
        acknowledge(N2, 1, 510, new FollowerTimes(1, 30, 400, 10));
        acknowledge(LEARNER, 1, 515, null);
        apply(1, 1, 520);
        assertThat(trace(1).getPendingList()).containsExactly("n3");
        acknowledge(N3, 1, 9010, null);
        assertThat(steps(1))
                .containsExactly(
                        "n1 queue 10!",
                        "n1 disk_queue 10",
                        "n1 fsync 100",
                        "n2 send_queue 0!",
                        "n2 network_out 30!",
                        "n2 disk_queue 30!",
                        "n2 fsync 400!",
                        "n2 reply 10!",
                        "n2 network_back 30!",
                        "n3 send_queue 0",
                        "n3 round_trip 9000",
                        "n4 round_trip 505",
                        "n1 commit 10!",
                        "n1 apply 5!");
        assertThat(trace(0).getTotalUs()).isEqualTo(525);
        assertThat(text(trace(1).getSlowest())).isEqualTo("n2 fsync 400!");
        assertThat(commits).containsExactly(510_000L);
        assertThat(events).isEmpty();
    }

    @Test
    void bothDirectionsOfTheNetworkCountAsOneStep() {
        append(1, 0);
        acknowledge(N2, 1, 1010, new FollowerTimes(1, 0, 400, 0));
        apply(1, 1, 1010);
        assertThat(events)
                .containsExactly(Map.of(
                        "index",
                        1L,
                        "totalUs",
                        1015L,
                        "step",
                        "network",
                        "stepNode",
                        "n2",
                        "stepUs",
                        600L,
                        "limitUs",
                        1000L,
                        "count",
                        1L));
    }

    @Test
    void laterEntryOfOneFsyncWaitedLess() {
        append(1, 0);
        append(2, 200);
        acknowledge(N2, 2, 810, new FollowerTimes(1, 300, 400, 0));
        apply(1, 2, 810);
        assertThat(steps(1)).contains("n2 disk_queue 300!", "n2 network_out 50!");
        assertThat(steps(2)).contains("n2 disk_queue 100!", "n2 network_out 50!");
    }

    @Test
    void lostAcknowledgementLeavesOnlyTheRoundTrip() {
        append(1, 0);
        append(2, 200);
        acknowledge(N2, 2, 810, new FollowerTimes(2, 0, 400, 0));
        apply(1, 2, 810);
        assertThat(steps(1)).contains("n2 round_trip 800!");
        assertThat(steps(2)).contains("n2 fsync 400!");
    }

    @Test
    void impossibleFollowerTimesAreCutToTheRoundTrip() {
        append(1, 0);
        acknowledge(N2, 1, 110, new FollowerTimes(1, -1, Long.MAX_VALUE, Long.MAX_VALUE));
        apply(1, 1, 110);
        assertThat(steps(1)).contains("n2 fsync 100!", "n2 disk_queue 0!", "n2 network_back 0!");
    }

    @Test
    void followerReportsEachFsyncOnceAndForgetsOverwrittenEntries() {
        term = 0;
        append(1, 0);
        append(2, 20);
        append(1, 50);
        append(2, 70);
        fsync(1, 2, 100, 5000);
        apply(1, 2, 5010);
        Message.AppendReply reply = appendReply(N1, N2, 7, 2, 0);
        assertThat(tracer.sending(reply)).isEqualTo(new FollowerTimes(1, 50, 4900, 15));
        assertThat(tracer.sending(reply)).isNull();
        assertThat(tracer.trace(1)).isNull();
        assertThat(events).isEmpty();
    }

    @Test
    void keepsOnlyTheLatestWritesOfTheTerm() {
        for (int i = 1; i <= BatchRing.CAPACITY + 1; i++) {
            write(i, N2, 100);
        }
        assertThat(tracer.trace(1)).isNull();
        assertThat(steps(2)).contains("n2 fsync 100!");
        term++;
        write(BatchRing.CAPACITY + 2, N2, 100);
        assertThat(tracer.trace(BatchRing.CAPACITY)).isNull();
        assertThat(trace(0).getTerm()).isEqualTo(8);
    }

    @Test
    void longBacklogDoesNotEvictTheSlowestWrite() {
        int last = 3 * BatchRing.CAPACITY;
        for (int i = 1; i <= last; i++) {
            append(i, now);
        }
        acknowledge(N2, last, MINUTE, null);
        apply(1, last, MINUTE);
        assertThat(field("index")).containsExactly(1L);
        assertThat(field("count")).containsExactly((long) BatchRing.CAPACITY);
    }

    @Test
    void repeatedCauseIsCountedButNewCauseIsRecordedAtOnce() {
        for (int i = 1; i <= 100; i++) {
            write(i, N2, i == 50 ? 9000 : 2000);
            tracer.tick();
        }
        write(101, N3, 2000);
        assertThat(field("index")).containsExactly(1L, 2L, 3L, 101L);
        events.clear();
        now += MINUTE;
        tracer.tick();
        write(102, N2, 2000);
        assertThat(field("index")).containsExactly(50L);
        tracer.flush();
        now += MINUTE;
        tracer.tick();
        write(103, N2, 2000);
        assertThat(field("count")).containsExactly(97L, 1L, 1L);
    }

    private void write(long index, ReplicaId follower, long fsyncUs) {
        append(index, now);
        acknowledge(follower, index, now + fsyncUs, new FollowerTimes(index, 0, fsyncUs, 0));
        apply(index, index, now);
    }

    private void append(long index, long at) {
        now = at;
        tracer.queued(new Input.Received(message(N1, index)));
        now += 10;
        turn(
                List.of(message(N2, index), message(N3, index)),
                new Write(index, null, null, entries(index, index)),
                List.of());
    }

    private Message message(ReplicaId to, long index) {
        return appendEntries(N1, to, term, index - 1, term, 0, 0, 0, entries(index, index));
    }

    private void fsync(long first, long last, long start, long end) {
        now = start;
        Storage disk = (Storage) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Storage.class},
                (proxy, method, arguments) -> now = end);
        tracer.timed(disk).persist(List.of(new Write(1, null, null, entries(first, last))));
    }

    private void acknowledge(ReplicaId from, long match, long at, @Nullable FollowerTimes times) {
        now = at;
        tracer.received(appendReply(from, N1, term, match, 0), times);
    }

    private void apply(long first, long last, long at) {
        now = at;
        turn(List.of(), null, entries(first, last));
    }

    private void turn(List<Message> messages, @Nullable Write write, List<Entry> committed) {
        Ready ready = new Ready(
                messages, write, committed, List.of(), List.of(), List.of(), null, List.of());
        tracer.beforeReady(ready, term, MEMBERS);
        now += committed.isEmpty() ? 0 : 5;
        tracer.afterReady(ready);
    }

    private static List<Entry> entries(long first, long last) {
        List<Entry> entries = new ArrayList<>();
        for (long index = first; index <= last; index++) {
            entries.add(Entry.view(
                    ByteBuffer.allocate(Entry.HEADER).putLong(16, index).array(), 0));
        }
        return entries;
    }

    private WriteTrace trace(long index) {
        return requireNonNull(tracer.trace(index));
    }

    private List<String> steps(long index) {
        return trace(index).getStepsList().stream().map(WriteTracerTest::text).toList();
    }

    /** Formats a step. An exclamation mark means that the step is on the write's critical path. */
    private static String text(Step step) {
        return step.getNode() + " " + step.getName() + " " + step.getDurationUs()
                + (step.getCritical() ? "!" : "");
    }

    private List<Object> field(String name) {
        return events.stream()
                .<Object>map(event -> requireNonNull(event.get(name)))
                .toList();
    }
}
