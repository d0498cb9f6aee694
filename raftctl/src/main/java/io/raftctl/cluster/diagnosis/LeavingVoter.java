package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Status;
import io.raftd.text.ManualAction;
import io.raftd.text.Step;

import java.util.List;
import java.util.stream.Stream;

/**
 * A voter that is being removed from the cluster, and whose removal has not reached all members.
 * The newest configuration no longer lists it, but some member still uses an older configuration in
 * which it is a voter. An election may then need this node, for example if no other node has the
 * newest configuration in its log.
 *
 * @param hasMoved whether the node now runs at a different address from the one in the older
 *     configuration
 * @param isApart whether a connection between the node and a member is broken, in either direction
 */
public record LeavingVoter(NodeView node, boolean hasMoved, boolean isApart) {
    /**
     * Returns the nodes that have answered raftctl and are no longer members, but that some member
     * still lists as voters. {@code view} holds the status that each node gave when raftctl last
     * asked.
     */
    public static List<LeavingVoter> of(ClusterView view) {
        List<Status> members = view.members().stream()
                .flatMap(member -> Stream.ofNullable(member.status()))
                .toList();
        return view.nodes().stream()
                .filter(node -> node.membership() == NodeView.Membership.NONE)
                .flatMap(node ->
                        Stream.ofNullable(node.status()).flatMap(own -> of(node, own, members)))
                .toList();
    }

    private static Stream<LeavingVoter> of(NodeView node, Status own, List<Status> members) {
        List<String> addresses = members.stream()
                .flatMap(member -> member.getVotersList().stream())
                .filter(voter -> voter.getDisk().equals(own.getDisk()))
                .map(voter -> voter.getAddress())
                .toList();
        return addresses.isEmpty()
                ? Stream.empty()
                : Stream.of(new LeavingVoter(
                        node,
                        addresses.stream().anyMatch(at -> Endpoint.areApart(at, node.address())),
                        members.stream().anyMatch(m -> misses(m, own) || misses(own, m))));
    }

    private static boolean misses(Status from, Status to) {
        return from.getBrokenLinksList().stream()
                .anyMatch(link -> link.getDisk().equals(to.getDisk()));
    }

    /**
     * Returns the steps with which an operator can reconnect this node to the members, so that a
     * leader can be elected. They are to update the node's address if it has moved, and to check
     * the network.
     */
    List<Step> reconnect() {
        String id = node.name();
        Step network = Step.manual(
                        ManualAction.MEND_LINK,
                        "check the network to " + id + ", which is being removed",
                        id)
                .thenRun("wait", "leader");
        return hasMoved
                ? List.of(
                        Step.note(id + " has moved, and is still being removed."),
                        Step.run("member", "update", id, node.address()),
                        network)
                : List.of(network);
    }
}
