package io.raftctl.cluster;

import static java.util.Objects.requireNonNull;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Machine;
import io.raftd.client.Outcome;
import io.raftd.client.view.BrokenLink;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Sighting;
import io.raftd.protocol.wire.PeerStatusOrBuilder;
import io.raftd.protocol.wire.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks nodes again where one poll cannot tell a fault from a passing state. A connection may just
 * be opening. And an older leader does not say whether a follower still stores its entries.
 */
final class SecondLook {
    private static final Duration FOR_LINKS = Duration.ofSeconds(1);
    private static final Duration FOR_DISKS = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final Machine machine;
    private final List<Sighting> sightings;
    private final Function<List<Sighting>, ClusterView> combine;
    private final Function<String, Outcome> ask;

    /** {@code ask} requests the status at an address. */
    SecondLook(
            Machine machine,
            List<Sighting> first,
            Function<List<Sighting>, ClusterView> combine,
            Function<String, Outcome> ask) {
        this.machine = machine;
        this.sightings = new ArrayList<>(first);
        this.combine = combine;
        this.ask = ask;
    }

    /** Returns the first sightings, corrected by what the second look has shown. */
    List<Sighting> sightings() {
        Deadline.after(machine, FOR_LINKS).await(INTERVAL, this::areLinked);
        ClusterView view = combine.apply(sightings);
        NodeView leader = view.leaderNode();
        List<NodeView> behind = new ArrayList<>(view.members());
        behind.removeIf(node -> view.pace(node).getLimitMs() > 0 || !hasUnstoredEntries(node));
        if (leader != null
                && !behind.isEmpty()
                && !Deadline.after(machine, FOR_DISKS)
                        .await(INTERVAL, () -> haveStored(behind, leader))) {
            amend(
                    leader,
                    status -> status.getPeersBuilderList().stream()
                            .filter(peer -> behind.stream().anyMatch(node -> is(node, peer)))
                            .forEach(peer ->
                                    peer.getPaceBuilder().setStalledMs(FOR_DISKS.toMillis())));
        }
        return sightings;
    }

    /** Returns whether the member has received entries that it has not acknowledged. */
    static boolean hasUnstoredEntries(NodeView node) {
        return node.isUp()
                && node.status() != null
                && node.progress() != null
                && node.progress().lagEntries() > 0
                && node.status().getLastIndex() > node.progress().matchIndex();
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

    /** Keeps in the list only the members that are known to have stored nothing more. */
    private boolean haveStored(List<NodeView> behind, NodeView leader) {
        Status later = askAgain(leader);
        behind.removeIf(node -> later == null
                || later.getPeersList().stream()
                        .noneMatch(peer -> is(node, peer)
                                && peer.getMatchIndex()
                                        == requireNonNull(node.progress()).matchIndex()));
        return behind.isEmpty();
    }

    private static boolean is(NodeView node, PeerStatusOrBuilder peer) {
        return peer.getDisk().equals(requireNonNull(node.status()).getDisk());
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
        sightings.set(
                index,
                new Sighting(
                        first.address(),
                        status.build(),
                        null,
                        first.clockOffsetMs(),
                        first.contact()));
    }

    private int indexOf(NodeView node) {
        return sightings.stream().map(Sighting::status).toList().indexOf(node.status());
    }
}
