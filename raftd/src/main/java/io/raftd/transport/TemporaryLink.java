package io.raftd.transport;

import io.raftd.raft.model.Message;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A link that closes when it has not been used for a while. It can try several addresses. */
final class TemporaryLink {
    static final int IDLE_TICKS = 40;

    /** The limit for {@link CallBacks}, and also for {@link BootstrapLinks}. */
    static final int MAX_OF_A_KIND = 32;

    private List<PeerLink> tried;
    private int idle;
    private @Nullable Message held;

    TemporaryLink(PeerLink link) {
        tried = List.of(link);
    }

    /** Returns the link to the first address that works, or else to the first of all. */
    PeerLink link() {
        return tried.stream().filter(PeerLink::isReady).findFirst().orElse(tried.getFirst());
    }

    /** Returns {@link #link}, and keeps it open for another while. */
    PeerLink use() {
        idle = 0;
        return link();
    }

    /** Sends the message at the first tick at which the link works, instead of any held before. */
    void hold(Message message) {
        held = message;
    }

    /** If the link has failed, tries all of these addresses from now on. */
    void fallBackTo(List<String> addresses, Function<String, PeerLink> dial) {
        if (!link().hasFailed() || addresses.isEmpty()) {
            return;
        }
        List<PeerLink> before = tried;
        tried = addresses.stream()
                .distinct()
                .map(address -> before.stream()
                        .filter(link -> link.address().equals(address))
                        .findFirst()
                        .orElseGet(() -> dial.apply(address)))
                .toList();
        before.stream().filter(link -> !tried.contains(link)).forEach(PeerLink::close);
    }

    /**
     * Handles a timer tick. If the link has been idle for too long, closes it and returns false.
     */
    boolean tick() {
        if (++idle > IDLE_TICKS) {
            close();
            return false;
        }
        tried.forEach(PeerLink::tick);
        if (held != null && link().isReady()) {
            link().send(held);
            link().flush();
            held = null;
        }
        return true;
    }

    void flush() {
        tried.forEach(PeerLink::flush);
    }

    void close() {
        tried.forEach(PeerLink::close);
    }
}
