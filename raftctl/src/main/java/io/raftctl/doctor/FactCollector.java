package io.raftctl.doctor;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.TrialRead;
import io.raftctl.diagnosis.Answer;
import io.raftctl.diagnosis.MemberLookup;
import io.raftctl.events.CollectedEvents;
import io.raftctl.view.ClusterView;
import io.raftctl.view.NodeView;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.units.Quantities;

import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Collects the input of {@code raftctl doctor}: several status polls, the event journals and the
 * clock offsets of all nodes. Fails if no node answers.
 */
final class FactCollector implements Closeable {
    /**
     * The time between the first two polls. A lagging member counts as stalled if it makes no
     * progress during this time.
     */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * The pause before an extra poll. Extra polls are needed if answers are missing, or if the
     * nodes reported state digests for different indexes.
     */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(300);

    private static final int MAX_POLLS = 5;

    private static final Request QUERY =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    private final Globals globals;
    private final ClusterProbe probe;
    private final Duration timeout;
    /**
     * The timeout for requests after the first poll. It is half the normal timeout, so that
     * unreachable nodes cause less delay.
     */
    private final Duration shortTimeout;

    private final long maxLag;
    private final List<TimedView> polls = new ArrayList<>();

    FactCollector(Globals globals, long maxLag) {
        this.globals = globals;
        this.timeout = globals.timeout(Globals.REQUEST_TIMEOUT);
        this.shortTimeout = Quantities.fraction(timeout, 1, 2);
        this.maxLag = maxLag;
        this.probe = new ClusterProbe(globals, timeout, maxLag);
    }

    ClusterFacts examine() {
        poll(timeout);
        long due = polls.getFirst().atMs() + POLL_INTERVAL.toMillis();
        CollectedEvents journals = CollectedEvents.of(globals, shortTimeout);
        globals.pause(Duration.ofMillis(Math.max(1, due - nowMs())));
        poll(shortTimeout);
        while (polls.size() < MAX_POLLS && !(isAnswered() && DigestCheck.isComplete(polls))) {
            globals.pause(RETRY_INTERVAL);
            poll(isAnswered() ? shortTimeout : timeout);
        }
        int last = polls.size() - 1;
        TimedView latest = polls.get(last);
        polls.set(
                last, new TimedView(latest.atMs(), TrialRead.after(latest.view(), probe, timeout)));
        return new ClusterFacts(
                globals.machine().currentTimeMillis(),
                polls,
                clocks(),
                journals,
                maxLag == ClusterView.LAG_BY_TIME ? ClusterView.DEFAULT_MAX_LAG : maxLag);
    }

    private void poll(Duration wait) {
        polls.add(new TimedView(nowMs(), probe.view(Inquiry.STATUS.within(wait))));
    }

    /** Returns whether every node that answered the first poll also answered the latest poll. */
    private boolean isAnswered() {
        ClusterView latest = polls.getLast().view();
        return polls.getFirst().view().nodes().stream()
                .filter(NodeView::isReachable)
                .allMatch(node -> latest.nodes().stream()
                        .anyMatch(now -> now.isReachable() && now.name().equals(node.name())));
    }

    /** Measures the clock offsets one node at a time, so that each round trip is timed exactly. */
    private List<ClockOffset> clocks() {
        List<ClockOffset> clocks = new ArrayList<>();
        ClusterView view = polls.getLast().view();
        for (Answer member : Answer.members(view)) {
            long beforeMs = globals.machine().currentTimeMillis();
            long before = globals.machine().nanoTime();
            Outcome outcome = probe.client()
                    .ask(
                            Objects.requireNonNullElse(
                                    MemberLookup.newAddress(view, member.node()),
                                    member.node().address()),
                            QUERY,
                            shortTimeout);
            Failure.checkInterrupted();
            long tripMs = TimeUnit.NANOSECONDS.toMillis(globals.machine().nanoTime() - before);
            if (outcome.ok()) {
                long theirs = outcome.response().getStatus().getWallTimeMs();
                clocks.add(new ClockOffset(
                        member.name(), theirs - beforeMs - tripMs / 2, tripMs / 2 + 1));
            }
        }
        return clocks;
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(globals.machine().nanoTime());
    }

    @Override
    public void close() {
        probe.close();
    }
}
