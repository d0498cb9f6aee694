package io.raftd.client.view;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Status;
import io.raftd.text.LinkFailure;
import io.raftd.text.LinkProblem;
import io.raftd.text.WireText;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A missing connection from one member that answers to another.
 *
 * @param misdirected whether {@code from} tries an address that {@code to} has left
 */
public record BrokenLink(
        NodeView from, NodeView to, String cause, boolean misdirected, LinkFailure kind) {
    /** Creates a link whose kind of failure is read from the text of the cause. */
    public BrokenLink(NodeView from, NodeView to, String cause, boolean misdirected) {
        this(from, to, cause, misdirected, WireText.linkFailure(cause));
    }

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
                        Endpoint.areApart(link.getAddress(), to.actualAddress()),
                        WireAdvice.kind(link));
            }
        }
        LinkProblem problem =
                own.getBrokenLinksCount() > 0 ? null : problemByName(own, other.getNode());
        return problem == null
                ? null
                : new BrokenLink(
                        from,
                        to,
                        problem.cause(),
                        Endpoint.areApart(to.address(), to.actualAddress()),
                        problem.kind());
    }

    /**
     * An older node gives only the id. If two members share it, one problem is that of the lost
     * disk.
     */
    private static @Nullable LinkProblem problemByName(Status node, String peer) {
        List<LinkProblem> causes = WireAdvice.linkProblems(node).stream()
                .filter(problem -> problem.peer().equals(peer))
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
