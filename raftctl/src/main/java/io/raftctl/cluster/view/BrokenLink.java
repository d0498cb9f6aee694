package io.raftctl.cluster.view;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Status;
import io.raftd.text.LinkFailure;

import org.jspecify.annotations.Nullable;

/**
 * A missing connection from one member that answers to another.
 *
 * @param misdirected whether {@code from} tries an address that {@code to} has left
 */
public record BrokenLink(
        NodeView from, NodeView to, String cause, boolean misdirected, LinkFailure kind) {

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
        return null;
    }

    public boolean isReverseOf(BrokenLink other) {
        return from.equals(other.to) && to.equals(other.from);
    }

    public String message() {
        return from.name() + " cannot connect to " + to.name() + ": " + cause;
    }
}
