package io.raftctl.cluster;

import static java.util.Objects.requireNonNull;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Machine;
import io.raftctl.cluster.view.BrokenLink;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks nodes for their status again where one answer cannot tell a fault from a momentary state. A
 * link that is reported as broken may just be opening.
 */
final class StatusRecheck {
    private static final Duration FOR_LINKS = Duration.ofSeconds(1);

    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final Machine machine;
    private final List<ProbeResult> probeResults;
    private final Function<List<ProbeResult>, ClusterView> combine;
    private final Function<String, Outcome> ask;

    /** {@code ask} requests the status at an address. */
    StatusRecheck(
            Machine machine,
            List<ProbeResult> first,
            Function<List<ProbeResult>, ClusterView> combine,
            Function<String, Outcome> ask) {
        this.machine = machine;
        this.probeResults = new ArrayList<>(first);
        this.combine = combine;
        this.ask = ask;
    }

    /** Returns the first probe results, corrected by what the later answers show. */
    List<ProbeResult> probeResults() {
        Deadline.after(machine, FOR_LINKS).await(INTERVAL, this::areLinked);
        return probeResults;
    }

    private boolean areLinked() {
        for (NodeView node : unlinked()) {
            Status later = askAgain(node);
            if (later != null) {
                replaceLinks(node, later);
            }
        }
        return unlinked().isEmpty();
    }

    private List<NodeView> unlinked() {
        return combine.apply(probeResults).brokenLinks().stream()
                .filter(link -> !link.misdirected())
                .map(BrokenLink::from)
                .distinct()
                .toList();
    }

    private @Nullable Status askAgain(NodeView node) {
        Status later =
                ask.apply(probeResults.get(indexOf(node)).address()).response().getStatus();
        return later.getDisk().equals(requireNonNull(node.status()).getDisk()) ? later : null;
    }

    private void replaceLinks(NodeView node, Status later) {
        int index = indexOf(node);
        ProbeResult first = probeResults.get(index);
        // The replay of a recording would turn the outdated text into broken links again.
        Status.Builder status = requireNonNull(first.status()).toBuilder()
                .clearProblems()
                .clearBrokenLinks()
                .addAllBrokenLinks(later.getBrokenLinksList());
        probeResults.set(index, first.withStatus(status.build()));
    }

    private int indexOf(NodeView node) {
        return probeResults.stream().map(ProbeResult::status).toList().indexOf(node.status());
    }
}
