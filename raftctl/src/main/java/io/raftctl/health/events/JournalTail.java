package io.raftctl.health.events;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.timeline.EventOrder;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.EventsPage;
import io.raftd.protocol.wire.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * Follows the event journals of running nodes, like {@code tail -f}. It starts near the end of each
 * journal and reads at most a few pages per node on each call.
 */
public final class JournalTail {
    /** How many of a journal's existing events to include at the start. */
    private static final long LATEST = 2000;

    private static final int MAX_PAGES = 4;

    private final ClusterClient client;
    private final Duration timeout;
    private final JournalCursors cursors = new JournalCursors();

    /** The addresses of the nodes whose cursor has been initialized. */
    private final Set<String> initialized = new HashSet<>();

    private final Set<String> flaws = new CopyOnWriteArraySet<>();

    /** Creates a reader that skips any node that does not answer within {@code timeout}. */
    public JournalTail(ClusterClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    /** Returns the new events of the nodes at these addresses, in timeline order. */
    public List<NodeEvent> next(List<String> addresses) {
        List<NodeEvent> found = new ArrayList<>();
        for (String address : addresses) {
            if (initialized.contains(address) || initCursor(address)) {
                read(address, found);
            }
        }
        return EventOrder.ordered(found);
    }

    /** Describes the damage in the pages that have been read so far. Any thread may call this. */
    public List<String> flaws() {
        return List.copyOf(flaws);
    }

    private boolean initCursor(String address) {
        EventsPage page = ask(address, cursors.request(1));
        if (page != null && !cursors.has(page.getNode())) {
            cursors.put(page.getNode(), Math.max(0, page.getLastSeq() - LATEST));
        }
        return page != null && initialized.add(address);
    }

    private void read(String address, List<NodeEvent> found) {
        boolean more = true;
        for (int i = 0; more && i < MAX_PAGES; i++) {
            EventsPage page = ask(address, cursors.request(0));
            if (page == null) {
                return;
            }
            found.addAll(cursors.take(page));
            flaws.addAll(page.getFlawsList());
            more = page.getMore() && page.getEventsCount() > 0;
        }
    }

    /**
     * Requests a page. Returns null if the request fails, and throws if the thread is interrupted.
     */
    private @Nullable EventsPage ask(String address, Request request) {
        Outcome outcome = client.ask(address, request, timeout);
        Failure.checkInterrupted();
        return outcome.ok() ? outcome.response().getEvents() : null;
    }
}
