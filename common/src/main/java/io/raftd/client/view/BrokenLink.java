package io.raftd.client.view;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Status;
import io.raftd.text.WireText;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A missing connection from one member that answers to another.
 *
 * @param misdirected whether {@code from} tries an address that {@code to} has left
 */
public record BrokenLink(NodeView from, NodeView to, String cause, boolean misdirected) {
    /**
     * Returns null if {@code from} has the connection, or if either node did not answer or has not
     * joined yet.
     */
    static @Nullable BrokenLink between(NodeView from, NodeView to) {
        Status own = from.status();
        Status other = to.status();
        if (own == null || other == null || other.getCluster().isEmpty()) {
            return null;
        }
        for (Status.BrokenLink link : own.getBrokenLinksList()) {
            if (link.getDisk().equals(other.getDisk())) {
                return new BrokenLink(
                        from,
                        to,
                        link.getCause(),
                        Endpoint.areApart(link.getAddress(), to.actualAddress()));
            }
        }
        String cause = own.getBrokenLinksCount() > 0 ? null : causeByName(own, other.getNode());
        return cause == null
                ? null
                : new BrokenLink(
                        from, to, cause, Endpoint.areApart(to.address(), to.actualAddress()));
    }

    /**
     * An older node gives only the id. If two members share it, one problem is that of the lost
     * disk.
     */
    private static @Nullable String causeByName(Status node, String peer) {
        List<String> causes = node.getProblemsList().stream()
                .map(WireText::linkProblem)
                .filter(problem -> problem.peer().equals(peer))
                .map(WireText.LinkProblem::cause)
                .toList();
        long namesakes = Stream.concat(
                        node.getVotersList().stream(), node.getLearnersList().stream())
                .filter(member -> member.getNode().equals(peer))
                .count();
        return causes.size() < Math.max(1, namesakes) ? null : causes.get(0);
    }

    public boolean isReverseOf(BrokenLink other) {
        return from.equals(other.to) && to.equals(other.from);
    }

    public Reason reason() {
        return new Reason(
                Reason.Code.NO_CONNECTION,
                to.id(),
                from.name() + " cannot connect to " + to.name() + ": " + cause);
    }
}
