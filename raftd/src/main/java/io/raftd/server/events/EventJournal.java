package io.raftd.server.events;

import io.raftd.files.FileProblem;
import io.raftd.names.EventType;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Journal;
import io.raftd.node.port.JournalPage;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.protocol.wire.JournalEvent;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a node's events, such as elections, to its {@link Journal} and reads them back.
 *
 * <p>A separate thread does the I/O, so recording an event never blocks. Events are dropped if too
 * many are queued or if a write fails. An {@code events_dropped} event then records how many were
 * lost.
 */
public final class EventJournal implements Consumer<Event> {
    private static final Logger log = LoggerFactory.getLogger(EventJournal.class);

    /** The maximum total size of queued events, in bytes. */
    private static final long MAX_WAITING = 1 << 20;

    private static final int MAX_READS = 16;

    /** How many of the newest events a start reads again. */
    private static final int RECALLED = 2000;

    private final ReplicaId self;
    private final Journal journal;
    private final Executor writer;
    private final Executor loop;
    private final LongSupplier wallClock;
    private final RepeatedEvents repeats = new RepeatedEvents();
    private final RecentTrouble trouble = new RecentTrouble();
    private final SharedEvents shared;
    private final AtomicLong waiting = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong droppedTotal = new AtomicLong();
    private final AtomicInteger reads = new AtomicInteger();

    /** Whether the last write failed. Only the writer thread uses this field. */
    private boolean failing;

    /** The node's latest term, for use by other threads. */
    private volatile long term;

    /** The level of the last configuration, or more than any while there was none. */
    private int featureLevel = Integer.MAX_VALUE;

    /**
     * Creates an event journal.
     *
     * @param writer a single thread that makes all calls to {@code journal}. These calls may block.
     * @param loop the event loop, on which reads are answered
     * @param wallClock gives the time of an event, in ms since the epoch
     */
    public EventJournal(
            ReplicaId self,
            Journal journal,
            Executor writer,
            Executor loop,
            LongSupplier wallClock) {
        this.wallClock = wallClock;
        this.self = self;
        this.journal = journal;
        this.writer = writer;
        this.loop = loop;
        shared = new SharedEvents(self, copies -> add(EventFields.copies(term, copies)));
    }

    /** Records an event from the Raft core. Call this method only on the event loop. */
    @Override
    public void accept(Event event) {
        long times = repeats.count(event);
        if (event instanceof Event.ConfigurationChanged changed) {
            add(EventFields.of(changed, featureLevel));
            featureLevel = changed.configuration().featureLevel();
        } else if (times > 0) {
            add(EventFields.of(event, self, times));
        }
    }

    /**
     * Records an event from outside the Raft core. Any thread may call this method. Do not rename
     * an existing event type or its keys, because users' scripts rely on the names.
     *
     * @param type the event type, in snake_case
     * @param values the event's fields by key. A value is a string, an integer, a boolean, a list
     *     of strings, or null.
     */
    public void record(EventType type, long term, Map<String, ?> values) {
        add(EventFields.of(type, term, values));
    }

    /** Records an event in the node's current term. Any thread may call this method. */
    public void record(EventType type, Map<String, ?> values) {
        record(type, term, values);
    }

    /** Notes the node's current term. */
    public void enter(long current) {
        term = current;
    }

    /**
     * Records the state with which the node starts, so that the journal shows each restart.
     *
     * @param notes the repairs that were made when the data directory was opened
     */
    public void started(NodeStatus now, String version, List<String> notes) {
        term = now.term();
        Configuration members = now.membership().configuration();
        featureLevel = members == null ? featureLevel : members.featureLevel();
        Snapshot snapshot = now.snapshots().newest();
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("version", version);
        values.put("maxFeatureLevel", Configuration.NEWEST_LEVEL);
        values.put("disk", now.self().disk());
        values.put("cluster", now.cluster());
        values.put("state", now.state().word());
        values.put("lastIndex", now.log().lastIndex());
        values.put("lastTerm", now.log().lastTerm());
        values.put("snapshotIndex", snapshot == null ? null : snapshot.index());
        values.put("notes", notes);
        record(EventType.STARTED, values);
    }

    /** Returns the summary of the recent events. */
    public RecentTrouble trouble() {
        return trouble;
    }

    /** Returns the events that this node exchanges with the other members. */
    public SharedEvents shared() {
        return shared;
    }

    /**
     * Adds the events of earlier runs to {@link #trouble} and {@link #shared}. Call this before any
     * event is recorded.
     */
    public void recall() {
        writer.execute(() -> {
            try {
                recallAfter(Math.max(0, journal.read(Long.MAX_VALUE - 1, 0).lastSeq() - RECALLED));
            } catch (IOException e) {
                log.warn("cannot read the event journal: {}", FileProblem.reason(e));
            }
            shared.open();
        });
    }

    private void recallAfter(long seq) throws IOException {
        JournalPage page = journal.read(seq, (int) MAX_WAITING);
        for (JournalPage.Item item : page.items()) {
            JournalEvent event = JournalEvent.newBuilder()
                    .mergeFrom(item.event())
                    .setSeq(item.seq())
                    .build();
            trouble.accept(event);
            shared.recalled(event);
        }
        if (page.more()) {
            recallAfter(page.items().getLast().seq());
        }
    }

    private void add(JournalEvent.Builder unstamped) {
        JournalEvent event = stamp(unstamped);
        int bytes = event.getSerializedSize();
        if (waiting.addAndGet(bytes) > MAX_WAITING) {
            waiting.addAndGet(-bytes);
            dropped.incrementAndGet();
            droppedTotal.incrementAndGet();
            return;
        }
        writer.execute(() -> {
            waiting.addAndGet(-bytes);
            trouble.accept(event);
            write(event);
        });
    }

    /** Returns the number of events dropped since the start. Any thread may call this. */
    public long droppedTotal() {
        return droppedTotal.get();
    }

    private JournalEvent stamp(JournalEvent.Builder event) {
        return event.setNode(self.node()).setTimeMs(wallClock.getAsLong()).build();
    }

    private void append(JournalEvent event) throws IOException {
        shared.written(
                event.toBuilder().setSeq(journal.append(event.toByteArray())).build());
    }

    private void write(JournalEvent event) {
        long gap = dropped.getAndSet(0);
        try {
            if (gap > 0) {
                Map<String, Long> count = Map.of("count", gap);
                append(stamp(EventFields.of(EventType.EVENTS_DROPPED, event.getTerm(), count)));
                gap = 0;
            }
            append(event);
            String complaint = journal.complaint();
            if (failing || !complaint.isEmpty()) {
                log.warn(
                        "the event journal {}{}",
                        failing ? "is writable again" : "was damaged",
                        complaint.isEmpty() ? "" : "; " + complaint);
            }
            failing = false;
        } catch (IOException e) {
            dropped.addAndGet(gap + 1);
            droppedTotal.incrementAndGet();
            if (!failing) {
                log.warn("cannot write the event journal: {}", FileProblem.reason(e));
            }
            failing = true;
        }
    }

    /**
     * Reads the events whose sequence numbers are greater than {@code after}. The read waits for
     * all queued writes. Call this method only on the event loop.
     */
    public void read(long after, int maxBytes, Reply<JournalPage> reply) {
        if (reads.incrementAndGet() > MAX_READS) {
            reads.decrementAndGet();
            reply.refused(new Refusal(
                    Refusal.Reason.BUSY, "too many reads of the event journal are in progress"));
            return;
        }
        writer.execute(() -> {
            Runnable answer = answer(after, maxBytes, reply);
            reads.decrementAndGet();
            loop.execute(answer);
        });
    }

    private Runnable answer(long after, int maxBytes, Reply<JournalPage> reply) {
        try {
            JournalPage page = journal.read(after, maxBytes);
            return () -> reply.done(page);
        } catch (IOException e) {
            String message = "cannot read the event journal: " + FileProblem.reason(e);
            return () -> reply.refused(new Refusal(Refusal.Reason.FAILED, message));
        }
    }

    /**
     * Returns a future that completes when all queued events are written or dropped. Any thread may
     * call this.
     */
    public CompletableFuture<Void> written() {
        return CompletableFuture.runAsync(() -> {}, writer);
    }

    /** Closes the journal after the queued events are written. */
    public void close() {
        writer.execute(() -> {
            try {
                journal.close();
            } catch (IOException e) {
                log.warn("cannot close the event journal: {}", FileProblem.reason(e));
            }
        });
    }
}
