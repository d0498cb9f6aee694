package io.raftd.transport;

import io.raftd.node.port.BootstrapMessage;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The temporary links for the messages that form a cluster or admit a node to one. The receiver is
 * not a member yet, or the sender is not, so a link leads to whichever node is at an address.
 */
final class BootstrapLinks {
    private final Map<String, TemporaryLink> links = new HashMap<>();
    private final Function<String, PeerLink> dial;

    /** {@code dial} opens a link to an address. */
    BootstrapLinks(Function<String, PeerLink> dial) {
        this.dial = dial;
    }

    /** Queues a message, or drops it if the link is not ready. */
    void send(String address, BootstrapMessage message) {
        TemporaryLink bootstrap = links.get(address);
        if (bootstrap == null) {
            if (links.size() >= TemporaryLink.MAX_OF_A_KIND) {
                return;
            }
            bootstrap = new TemporaryLink(dial.apply(address));
            links.put(address, bootstrap);
        }
        bootstrap.use().send(BootstrapCodec.encode(message));
    }

    Stream<PeerLink> links() {
        return links.values().stream().map(TemporaryLink::link);
    }

    /** Closes the idle links, and keeps the others alive. */
    void tick() {
        links.values().removeIf(bootstrap -> !bootstrap.tick());
    }

    void flush() {
        links.values().forEach(TemporaryLink::flush);
    }

    void close() {
        links.values().forEach(TemporaryLink::close);
    }
}
