package io.raftctl.health.doctor;

import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.TrialRead;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.timeline.CollectedEvents;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Past;
import io.raftctl.health.events.RemoteJournals;
import io.raftd.units.Quantities;

import java.io.Closeable;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Collects the input of {@code raftctl doctor}: the statuses, the event journals and a trial read.
 * It polls again only if the first poll leaves something in doubt. Fails if no node answers.
 */
final class FactCollector implements Closeable {
    /** The pause before each poll after the second. */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(300);

    private static final int MAX_POLLS = 5;

    private final Globals globals;
    private final ClusterProbe probe;
    private final Duration timeout;

    /** The timeout after the first poll. It is shorter, so that silent nodes cause less delay. */
    private final Duration shortTimeout;

    /** When the latest poll began, on the monotonic clock. */
    private long polledMs;

    FactCollector(Globals globals, long maxLag) {
        this.globals = globals;
        this.timeout = globals.timeout(Globals.REQUEST_TIMEOUT);
        this.shortTimeout = Quantities.fraction(timeout, 1, 2);
        this.probe = new ClusterProbe(globals, timeout, maxLag);
    }

    Diagnosis examine() {
        polledMs = nowMs();
        ClusterView view = probe.view(Inquiry.STATUS);
        CollectedEvents journals = RemoteJournals.collect(probe.client(), shortTimeout);
        if (Assessment.isInDoubt(view)) {
            view = lookAgain(view);
        }
        view = TrialRead.after(view, probe, timeout).with(view.past()).withJournals(journals);
        return Diagnosis.of(globals.machine().currentTimeMillis(), view);
    }

    /** Polls a second later, and then again while answers or comparable digests are missing. */
    private ClusterView lookAgain(ClusterView first) {
        globals.pause(Duration.ofMillis(Math.max(1, polledMs + Past.SPAN.toMillis() - nowMs())));
        ClusterView view = poll(first, shortTimeout);
        for (int polls = 2; polls < MAX_POLLS; polls++) {
            boolean answered = stillAnswer(first, view);
            if (answered
                    && Assessment.of(view).findings().stream()
                            .noneMatch(finding -> finding.code() == FindingCode.NOT_COMPARED)) {
                break;
            }
            globals.pause(RETRY_INTERVAL);
            view = poll(view, answered ? shortTimeout : timeout);
        }
        return view;
    }

    private ClusterView poll(ClusterView previous, Duration limit) {
        long previousMs = polledMs;
        polledMs = nowMs();
        return probe.view(Inquiry.STATUS.within(limit)).after(previous, polledMs - previousMs);
    }

    /** Returns whether every node that answered the first poll also answered the latest poll. */
    private static boolean stillAnswer(ClusterView first, ClusterView latest) {
        return first.nodes().stream()
                .filter(NodeView::isReachable)
                .allMatch(node -> latest.nodes().stream()
                        .anyMatch(now -> now.isReachable() && now.name().equals(node.name())));
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(globals.machine().nanoTime());
    }

    @Override
    public void close() {
        probe.close();
    }
}
