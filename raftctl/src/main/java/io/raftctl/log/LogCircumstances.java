package io.raftctl.log;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.timeline.ElectionHistory;
import io.raftctl.cluster.timeline.EventOrder;
import io.raftctl.cluster.timeline.JournalCopies;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.timeline.LeaderChange.Cause;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.health.events.RemoteJournals;
import io.raftctl.health.events.StoredJournals;
import io.raftctl.storage.entries.Circumstances;
import io.raftctl.storage.entries.EntryKind;
import io.raftctl.storage.past.LeaseEnds;
import io.raftd.client.ClusterClient;
import io.raftd.names.EventType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Explains log entries from the nodes' event journals and the history of changes. It reads either
 * only once an entry needs it.
 */
public final class LogCircumstances implements Circumstances {
    /** A node that hangs must not delay the list for long, and the others usually know enough. */
    private static final Duration JOURNAL_TIMEOUT = Duration.ofSeconds(1);

    private final Circumstances leases;
    private final Supplier<List<NodeEvent>> journals;
    private final long lastIndex;
    private final Map<Long, String> causes = new HashMap<>();

    /** The callers of the entries that have one. A term's first entry counts as index 0. */
    private final Map<Place, String> callers = new HashMap<>();

    private record Place(long term, long index) {}

    /** The journals were read after this entry was written. */
    private long readAfter;

    private LogCircumstances(
            Circumstances leases, Supplier<List<NodeEvent>> journals, long lastIndex) {
        this.leases = leases;
        this.journals = journals;
        this.lastIndex = lastIndex;
    }

    /**
     * Explains the log of a running cluster, for a search of the keys with a prefix that pass a
     * test.
     *
     * @param hasLeader false if a read of the history would now wait in vain
     */
    public static Circumstances ofRunning(
            ClusterClient client,
            byte[] prefix,
            Predicate<String> keys,
            long commitIndex,
            boolean hasLeader) {
        LeaseEnds leases = new LeaseEnds(client, prefix, commitIndex).only(keys);
        return new LogCircumstances(
                hasLeader ? leases : leases.withoutLeader(), () -> events(client), commitIndex);
    }

    static Circumstances ofStopped(Path directory) {
        return new LogCircumstances(
                UNKNOWN, () -> StoredJournals.events(directory), Long.MAX_VALUE);
    }

    private static List<NodeEvent> events(ClusterClient client) {
        try {
            return RemoteJournals.collect(client, JOURNAL_TIMEOUT).events();
        } catch (Failure unreadable) {
            Failure.checkInterrupted();
            return List.of();
        }
    }

    @Override
    public @Nullable Deleted deletedBy(long index) {
        return leases.deletedBy(index);
    }

    @Override
    public @Nullable String causeOf(long term, long index) {
        readFor(index);
        return causes.get(term);
    }

    @Override
    public @Nullable String callerOf(long term, long index, EntryKind kind) {
        readFor(index);
        return callers.get(new Place(term, kind == EntryKind.ELECTIONS ? 0 : index));
    }

    private void readFor(long index) {
        if (index > readAfter) {
            readAfter = Math.max(lastIndex, index);
            read(journals.get());
        }
    }

    private void read(List<NodeEvent> events) {
        Map<Long, String> transfers = new HashMap<>();
        for (NodeEvent event : EventOrder.ordered(JournalCopies.merged(events))) {
            if (event.is(EventType.TRANSFER_FAILED)) {
                transfers.remove(event.term());
            } else if (event.is(EventType.REQUESTED) && event.who() != null) {
                if (event.index() == null) {
                    transfers.put(event.term(), event.who());
                } else {
                    callers.put(new Place(event.term(), event.index()), event.who());
                }
            }
        }
        for (LeaderChange change : ElectionHistory.of(events)) {
            if (change.cause() != Cause.FIRST_ELECTION && change.cause() != Cause.UNKNOWN) {
                causes.put(change.term(), change.why());
            }
            String caller = transfers.get(change.term() - 1);
            if (change.cause() == Cause.TRANSFER && caller != null) {
                callers.put(new Place(change.term(), 0), caller);
            }
        }
    }
}
