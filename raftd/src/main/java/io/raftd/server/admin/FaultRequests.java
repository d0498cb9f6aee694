package io.raftd.server.admin;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.wire.Response;
import io.raftd.server.admin.FaultInjection.Faults;
import io.raftd.server.admin.FaultInjection.Link;
import io.raftd.server.call.ClientResponse;
import io.raftd.text.Advice;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handles requests to inject faults, and converts faults to and from the wire format. */
public final class FaultRequests {
    private static final int MAX_DELAY_MS = 60_000;
    private static final int MAX_LINKS = 64;

    private FaultRequests() {}

    /**
     * Activates the faults. Returns an error response instead if fault injection is off.
     *
     * @throws IllegalArgumentException if the faults are invalid
     */
    public static ClientResponse put(
            io.raftd.protocol.wire.Faults wire, @Nullable FaultInjection injection, String self) {
        if (injection == null) {
            return ClientResponse.failed(
                    ErrorCode.REFUSED,
                    Advice.of(
                            "fault injection is off on " + self,
                            "start it with --enable-fault-injection"));
        }
        injection.put(faults(wire, self));
        return ClientResponse.of(Response.newBuilder());
    }

    private static Faults faults(io.raftd.protocol.wire.Faults wire, String self) {
        if (wire.getLinksCount() > MAX_LINKS) {
            throw new IllegalArgumentException("the request lists " + wire.getLinksCount()
                    + " links; the limit is " + MAX_LINKS);
        }
        Map<String, Link> links = new HashMap<>();
        for (io.raftd.protocol.wire.Faults.Link link : wire.getLinksList()) {
            String peer = NodeId.parse(link.getNode());
            if (peer.equals(self)) {
                throw new IllegalArgumentException(self + " has no link to itself");
            }
            Link fault = new Link(
                    link.getDropSent(), link.getDropReceived(), delay(link.getDelayMs(), peer));
            if (links.put(peer, fault) != null) {
                throw new IllegalArgumentException(
                        "the request lists the link to " + peer + " twice");
            }
        }
        return new Faults(links, delay(wire.getForceDelayMs(), "fsyncs"));
    }

    private static long delay(int ms, String what) {
        if (ms < 0 || ms > MAX_DELAY_MS) {
            throw new IllegalArgumentException("the requested delay for " + what + " is "
                    + Integer.toUnsignedString(ms) + "ms; the limit is " + MAX_DELAY_MS + "ms");
        }
        return ms;
    }

    static io.raftd.protocol.wire.Faults.Builder wire(Faults faults) {
        io.raftd.protocol.wire.Faults.Builder wire = io.raftd.protocol.wire.Faults.newBuilder()
                .setForceDelayMs((int) faults.fsyncDelayMs());
        faults.links().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(link -> wire.addLinksBuilder()
                        .setNode(link.getKey())
                        .setDropSent(link.getValue().dropSent())
                        .setDropReceived(link.getValue().dropReceived())
                        .setDelayMs((int) link.getValue().delayMs()));
        return wire;
    }
}
