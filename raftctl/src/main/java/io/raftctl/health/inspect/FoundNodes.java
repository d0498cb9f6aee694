package io.raftctl.health.inspect;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.diagnosis.MemberLookup;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Status;
import io.raftd.text.HostPort;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that one round of status requests has found, and where each of them answers. An id
 * alone would not do: while a node is replaced, two can have the same one.
 */
record FoundNodes(ClusterView view, List<ProbeResult> probeResults) {
    private static final int SHOWN_DISK = 8;

    /**
     * Asks all known nodes, and fails if none answers.
     *
     * @param named what the user has typed for a node, or null. An address is asked too.
     */
    static FoundNodes poll(ClusterProbe probe, Duration timeout, @Nullable String named) {
        List<ProbeResult> probeResults = new ArrayList<>(probe.statuses(timeout));
        String address = named != null && named.contains(":") ? plain(named) : null;
        if (address != null
                && probeResults.stream().noneMatch(at -> HostPort.same(at.address(), address))) {
            probeResults.add(probe.ask(address));
        }
        return new FoundNodes(probe.answered(probeResults), probeResults);
    }

    /** Returns the nodes of these answers, even if all of them are failures. */
    static FoundNodes of(ClusterProbe probe, List<ProbeResult> probeResults) {
        return new FoundNodes(
                ClusterView.of(probe.client().cluster(), probeResults, ClusterView.LAG_BY_TIME),
                probeResults);
    }

    private static String plain(String address) {
        return Endpoint.parse(address).toString();
    }

    /** Returns the members, and the nodes that answer and belong to no cluster yet. */
    List<NodeView> all() {
        return view.nodes().stream()
                .filter(node -> node.membership() != NodeView.Membership.NONE
                        || node.status() != null && node.status().getCluster().isEmpty())
                .toList();
    }

    /** Returns the node at an address, or else the one with this id, preferring a member. */
    NodeView find(String typed) {
        String name = typed.contains(":") ? plain(typed) : typed;
        return view.nodes().stream()
                .filter(node -> answersOf(node).anyMatch(at -> HostPort.same(at.address(), name)))
                .findFirst()
                .or(() -> Optional.ofNullable(view.member(name)))
                .or(() -> view.nodes().stream()
                        .filter(node -> node.name().equals(name)
                                || HostPort.same(node.address(), name)
                                || label(node).equals(name))
                        .findFirst())
                .orElseThrow(() -> new Failure(ErrorCode.NOT_FOUND, "no node '" + typed + "'")
                        .withNext(Step.of("use the id "
                                + Phrases.or(
                                        all().stream().map(this::label).sorted().toList()))));
    }

    /** Returns the address at which the node has answered, or else its stored one. */
    String addressOf(NodeView node) {
        return answersOf(node).map(ProbeResult::address).findFirst().orElse(node.address());
    }

    private Stream<ProbeResult> answersOf(NodeView node) {
        Status own = node.status();
        return probeResults.stream()
                .filter(at -> own != null
                        && at.status() != null
                        && at.status().getDisk().equals(own.getDisk()));
    }

    /** Returns a name that only this node has: its id, with its disk id if that is needed. */
    String label(NodeView node) {
        if (node.membership() != NodeView.Membership.NONE) {
            return MemberLookup.uniqueName(view, node);
        }
        boolean shared = view.nodes().stream()
                        .filter(each -> each.name().equals(node.name()))
                        .count()
                > 1;
        return shared && node.diskId() != null
                ? node.name() + "/" + node.diskId().substring(0, SHOWN_DISK)
                : node.name();
    }
}
