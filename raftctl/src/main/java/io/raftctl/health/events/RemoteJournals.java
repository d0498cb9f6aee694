package io.raftctl.health.events;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.timeline.CollectedEvents;
import io.raftctl.cluster.timeline.CollectedEvents.Unread;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftd.client.ClusterClient;
import io.raftd.client.NodeReply;
import io.raftd.client.Outcome;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.EventsPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads event journals over the network, from the given endpoints and from all cluster members. */
public final class RemoteJournals implements Journals {
    private final ClusterClient client;

    /** How long the next poll waits for the nodes. */
    private Duration timeout;

    private final Duration laterTimeout;

    private final JournalCursors cursors = new JournalCursors();

    private @Nullable UUID cluster;

    /**
     * Creates a reader with one timeout for the first poll and another for later polls. It closes
     * the client when it is closed.
     */
    RemoteJournals(ClusterClient client, Duration first, Duration laterTimeout) {
        this.client = client;
        this.timeout = first;
        this.laterTimeout = laterTimeout;
    }

    /** Reads the whole journals of all nodes that answer in time. The client stays open. */
    public static CollectedEvents collect(ClusterClient client, Duration timeout) {
        Batch batch = new RemoteJournals(client, timeout, timeout).next();
        Map<String, List<String>> flaws = new TreeMap<>();
        for (Flaw flaw : batch.flaws()) {
            flaws.computeIfAbsent(flaw.source(), _ -> new ArrayList<>()).add(flaw.text());
        }
        return new CollectedEvents(batch.found(), batch.unread(), flaws);
    }

    /** Skips all existing events, so that {@link #next} returns only newer ones. */
    Batch skip() {
        return poll(1, false);
    }

    @Override
    public Batch next() {
        return poll(0, true);
    }

    /**
     * Polls all nodes.
     *
     * @param maxBytes the page size, or 0 for the node's default
     * @param wanted false to move the cursors to the end without returning events
     */
    private Batch poll(int maxBytes, boolean wanted) {
        List<NodeEvent> found = new ArrayList<>();
        List<Unread> unread = new ArrayList<>();
        List<Flaw> flaws = new ArrayList<>();
        List<String> read = new ArrayList<>();
        for (NodeReply reply : askAll(maxBytes)) {
            Outcome outcome = reply.outcome();
            Endpoint from = reply.endpoint();
            String failure = outcome.ok() ? "" : outcome.message();
            if (failure.isEmpty() && wanted) {
                failure = takeAll(from, outcome.response().getEvents(), found, flaws);
            } else if (failure.isEmpty()) {
                EventsPage page = outcome.response().getEvents();
                cursors.skip(page);
            }
            if (failure.isEmpty()) {
                read.add(reply.node());
            } else {
                unread.add(new Unread(reply.node(), from.toString(), failure));
            }
        }
        timeout = laterTimeout;
        // A node that has moved is also asked at its old address.
        unread.removeIf(journal -> read.contains(journal.node()));
        return new Batch(found, read, unread, flaws);
    }

    private List<NodeReply> askAll(int maxBytes) {
        List<NodeReply> replies = client.askAll(cursors.request(maxBytes), timeout);
        UUID found = client.cluster();
        if (found != null && cluster != null && !found.equals(cluster)) {
            cursors.rewind();
            replies = client.askAll(cursors.request(maxBytes), timeout);
        }
        cluster = found == null ? cluster : found;
        return Failure.checkAdmitted(replies);
    }

    /**
     * Reads a node's journal page by page, starting with {@code first}. Returns an error message,
     * or an empty string on success.
     */
    private String takeAll(
            Endpoint from, EventsPage first, List<NodeEvent> found, List<Flaw> flaws) {
        EventsPage page = first;
        take(page, found, flaws);
        while (page.getMore() && page.getEventsCount() > 0) {
            Outcome outcome = client.ask(from.toString(), cursors.request(0), timeout);
            if (!outcome.ok()) {
                return outcome.message();
            }
            page = outcome.response().getEvents();
            take(page, found, flaws);
        }
        return "";
    }

    private void take(EventsPage page, List<NodeEvent> found, List<Flaw> flaws) {
        page.getFlawsList().forEach(flaw -> flaws.add(new Flaw(page.getNode(), flaw)));
        found.addAll(cursors.take(page));
    }

    @Override
    public void close() {
        client.close();
    }
}
