package io.raftctl.cluster;

import io.raftctl.cli.Machine;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftd.client.Contact;
import io.raftd.protocol.wire.Status;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tells a member whose port is crowded from one that hangs. A new connection waits behind a wave of
 * clients, while the member goes on working with the others.
 */
final class CrowdedNodes {
    private static final Contact ONLY_FOR_US = new Contact(null, Contact.Obstacle.SILENCE, true);

    private CrowdedNodes() {}

    /**
     * Polls the nodes, and once more if a member is silent although the others count on it. If it
     * stays silent but has worked in between, only this machine fails to reach it.
     */
    static List<ProbeResult> poll(
            Machine machine,
            Duration timeout,
            Function<Duration, List<ProbeResult>> poll,
            Function<List<ProbeResult>, ClusterView> combine) {
        long start = machine.nanoTime();
        List<ProbeResult> first = poll.apply(timeout);
        Duration taken = Duration.ofNanos(machine.nanoTime() - start);
        ClusterView before = combine.apply(first);
        if (taken.multipliedBy(2).compareTo(timeout) > 0
                || silent(before).noneMatch(node -> isCountedOn(node, before))) {
            return first;
        }
        List<ProbeResult> second = poll.apply(timeout.minus(taken));
        ClusterView after = combine.apply(second);
        List<String> working = silent(after)
                .filter(node -> isCountedOn(node, after) && hasWorked(node, before, after, taken))
                .map(NodeView::address)
                .toList();
        return second.stream()
                .map(each -> working.contains(each.address()) ? each.with(ONLY_FOR_US) : each)
                .toList();
    }

    private static Stream<NodeView> silent(ClusterView view) {
        return view.members().stream()
                .filter(node -> node.contact().obstacle() == Contact.Obstacle.SILENCE)
                .filter(node -> node.witness() == null);
    }

    private static boolean isCountedOn(NodeView node, ClusterView view) {
        NodeView.Progress progress = node.progress();
        return node.name().equals(view.leader()) || progress != null && progress.reachable();
    }

    private static boolean hasWorked(
            NodeView node, ClusterView before, ClusterView after, Duration between) {
        if (node.name().equals(after.leader())) {
            return commitIndex(after) > commitIndex(before);
        }
        Long silentMs = node.progress() == null ? null : node.progress().lastContactMs();
        return silentMs != null && silentMs < between.toMillis() / 2;
    }

    private static long commitIndex(ClusterView view) {
        return view.members().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .mapToLong(Status::getCommitIndex)
                .max()
                .orElse(0);
    }
}
