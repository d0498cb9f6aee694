package io.raftctl.cluster;

import static java.util.Objects.requireNonNull;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Machine;
import io.raftd.client.Outcome;
import io.raftd.client.view.BrokenLink;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Sighting;
import io.raftd.protocol.wire.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks nodes for their status again where one answer cannot tell a fault from a momentary state. A
 * link that is reported as broken may just be opening. And a leader of an older release does not
 * report whether a follower that is behind still makes progress.
 */
final class StatusRecheck {
    private static final Duration FOR_LINKS = Duration.ofSeconds(1);

    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final Machine machine;
    private final List<Sighting> sightings;
    private final Function<List<Sighting>, ClusterView> combine;
    private final Function<String, Outcome> ask;

    /** {@code ask} requests the status at an address. */
    StatusRecheck(
            Machine machine,
            List<Sighting> first,
            Function<List<Sighting>, ClusterView> combine,
            Function<String, Outcome> ask) {
        this.machine = machine;
        this.sightings = new ArrayList<>(first);
        this.combine = combine;
        this.ask = ask;
    }

    /** Returns the first sightings, corrected by what the later answers show. */
    List<Sighting> sightings() {
        Deadline.after(machine, FOR_LINKS).await(INTERVAL, this::areLinked);
        ClusterView view = combine.apply(sightings);
        NodeView leader = view.leaderNode();
        List<NodeView> behind = new ArrayList<>(view.members());
        behind.removeIf(node -> !StallWatch.isInDoubt(view, node));
        if (leader != null && !behind.isEmpty()) {
            Deadline.after(machine, StallWatch.LIMIT).await(INTERVAL, () -> haveStored(behind));
        }
        return sightings;
    }

    private boolean areLinked() {
        for (NodeView node : unlinked()) {
            Status later = askAgain(node);
            if (later != null) {
                amend(
                        node,
                        status -> status.clearProblems()
                                .clearBrokenLinks()
                                .addAllProblems(later.getProblemsList())
                                .addAllBrokenLinks(later.getBrokenLinksList()));
            }
        }
        return unlinked().isEmpty();
    }

    private List<NodeView> unlinked() {
        return combine.apply(sightings).brokenLinks().stream()
                .filter(link -> !link.misdirected())
                .map(BrokenLink::from)
                .distinct()
                .toList();
    }

    /**
     * Updates what the leader knows of its peers, and returns whether all of these have advanced.
     */
    private boolean haveStored(List<NodeView> behind) {
        NodeView leader = combine.apply(sightings).leaderNode();
        Status later = leader == null ? null : askAgain(leader);
        if (leader == null || later == null || later.getPeersCount() == 0) {
            return true;
        }
        amend(leader, status -> status.clearPeers().addAllPeers(later.getPeersList()));
        return behind.stream()
                .noneMatch(node -> later.getPeersList().stream()
                        .anyMatch(peer -> peer.getDisk()
                                        .equals(requireNonNull(node.status()).getDisk())
                                && peer.getMatchIndex()
                                        == requireNonNull(node.progress()).matchIndex()));
    }

    private @Nullable Status askAgain(NodeView node) {
        Status later =
                ask.apply(sightings.get(indexOf(node)).address()).response().getStatus();
        return later.getDisk().equals(requireNonNull(node.status()).getDisk()) ? later : null;
    }

    private void amend(NodeView node, Consumer<Status.Builder> change) {
        int index = indexOf(node);
        Sighting first = sightings.get(index);
        Status.Builder status = requireNonNull(first.status()).toBuilder();
        change.accept(status);
        sightings.set(index, first.withStatus(status.build()));
    }

    private int indexOf(NodeView node) {
        return sightings.stream().map(Sighting::status).toList().indexOf(node.status());
    }
}
