package io.raftd.kv.history;

import static java.util.Objects.requireNonNull;

import io.raftd.files.FileProblem;
import io.raftd.kv.tree.KeyTree;
import io.raftd.node.port.HistoryFiles;
import io.raftd.node.port.MissingChanges;
import io.raftd.text.Advice;
import java.io.IOException;
import java.util.List;

/**
 * Captures the <i>history</i>, the record of recent changes to the keys of the key-value store, at
 * the moment of a snapshot. Another thread can then write the snapshot while the store goes on
 * changing. This object must be closed on the event loop.
 *
 * <p>Until the leader first <i>trims</i> the history (sets its oldest revision with a command), the
 * snapshot is <i>self-contained</i>: it includes the changes, which {@link #forEach} supplies.
 * After that, the changes stay in the history's own files, and {@link #mark} records where they
 * ended at this snapshot.
 */
public final class HistorySnapshot implements AutoCloseable {
    private final ChangeLog log;
    private final Runnable release;
    private final List<List<RecordedChange>> inHeap;
    private final boolean started;
    private final boolean selfContained;
    private final long limit;
    private final long oldest;
    private final long firstChanged;
    private final long changes;
    private final long start;
    private final long end;
    private final long readableFrom;
    private final boolean needsMark;
    private final long digestChange;

    /**
     * The chunks (runs of changes) to list in the {@link HistoryIndex}, a summary that spares a
     * starting node a scan of the files. The list is empty if no index is needed, because the
     * snapshot is self-contained or the history is short enough to scan at a start.
     */
    private final List<Chunk> indexed;

    /** Receives changes in order. */
    public interface Visitor {
        void change(RecordedChange change) throws IOException;
    }

    public HistorySnapshot(History history) {
        Ledger ledger = history.ledger();
        log = history.log;
        started = history.isStarted();
        selfContained = ledger != null;
        if (!selfContained) {
            log.seal();
        }
        limit = history.limit();
        oldest = history.oldest();
        firstChanged = history.firstChanged();
        changes = ledger == null ? 0 : ledger.changes();
        start = log.positionOf(oldest);
        end = log.end();
        readableFrom = history.oldestReadable();
        boolean needsIndex = !selfContained && end - start > log.space.shortBytes();
        indexed = needsIndex ? List.copyOf(log.chunks()) : List.of();
        inHeap = selfContained ? log.inHeap() : List.of();
        needsMark = started && !selfContained;
        digestChange = 0;
        release = selfContained ? history.holdLedger() : () -> {};
    }

    /**
     * Creates the history part of a snapshot that should have only the store's current data and no
     * past changes. It describes an empty history that begins after {@code revision}, the store's
     * current revision. {@link #isSelfContained} still returns the same as for an ordinary snapshot
     * of {@code history}.
     */
    public HistorySnapshot(History history, long revision) {
        log = history.log;
        started = history.isStarted();
        selfContained = history.hasLedger();
        limit = history.limit();
        oldest = revision + 1;
        firstChanged = oldest;
        readableFrom = oldest;
        changes = 0;
        start = 0;
        end = 0;
        indexed = List.of();
        inHeap = List.of();
        release = () -> {};
        needsMark = false;
        long digest =
                selfContained ? Ledger.hash(limit, oldest) : History.hash(oldest, firstChanged);
        digestChange = started ? digest - history.digest() : 0;
    }

    /**
     * Returns what must be added to the store's digest (the hash of its state, which includes the
     * history) to get the snapshot's digest. The result is 0 unless this object was created with
     * {@link #HistorySnapshot(History, long)}, which describes an empty history instead of the real
     * one.
     */
    public long digestChange() {
        return digestChange;
    }

    /**
     * Returns whether the snapshot leaves its changes in the history's files, so that its writer
     * must call {@link #mark}.
     */
    public boolean needsMark() {
        return needsMark;
    }

    public boolean isStarted() {
        return started;
    }

    /** Returns whether the snapshot contains the changes. Otherwise they stay in the files. */
    public boolean isSelfContained() {
        return selfContained;
    }

    /**
     * Returns whether the snapshot can be written now. A self-contained snapshot is always ready.
     * Any other snapshot must wait until all changes up to its moment are in the history's files,
     * unless the writes to those files are failing. Call this on the event loop.
     */
    public boolean isReady() {
        return selfContained || log.writer.written() >= end || log.writer.isFailing();
    }

    public long limit() {
        return limit;
    }

    public long oldest() {
        return oldest;
    }

    public long firstChanged() {
        return firstChanged;
    }

    /** Returns the number of changes that the snapshot contains. */
    public long changes() {
        return changes;
    }

    /**
     * Passes the changes of a self-contained snapshot to the visitor, oldest first. Any thread may
     * call this.
     */
    public void forEach(Visitor visitor) throws IOException {
        try (HistoryFiles.Input input = log.space.files().open()) {
            ChangeReader reader = new ChangeReader(input, inHeap, ChangeReader.SEQUENTIAL);
            RecordedChange last = null;
            long found = 0;
            for (long position = start; position < end; position = last.end()) {
                RecordedChange change = reader.at(position);
                if (found > 0 && !requireNonNull(last).precedes(change)) {
                    throw new UnreadableChange(position, "the change belongs elsewhere");
                }
                if (change.revision() >= oldest) {
                    visitor.change(change);
                    found++;
                }
                last = change;
            }
            if (found != changes) {
                throw new UnreadableChange(start, "the disk had no space for earlier changes");
            }
        } catch (UnreadableChange e) {
            throw new MissingChanges(
                    e.getMessage() + "; to drop that part of the history, run"
                            + " 'raftctl kv compact REVISION' with the current revision",
                    e);
        }
    }

    /**
     * Fsyncs the history's files, and records where they end for the snapshot at log index
     * {@code index}. For a long history, it also stores a {@link HistoryIndex}, a summary that
     * spares the next start a scan of the files. If either step fails, the method only warns,
     * because the snapshot can be loaded without the history.
     *
     * @param digest the hash of the store's state at the snapshot
     * @param tombstones the store's recently deleted keys at the snapshot
     */
    public void mark(long index, long digest, KeyTree keys, Tombstones tombstones) {
        try {
            log.space.files().mark(index, end);
        } catch (IOException e) {
            warn("cannot fsync the history", e, "it may be shorter after a restart");
            return;
        }
        if (!indexed.isEmpty()) {
            HistoryIndex described = new HistoryIndex(readableFrom, indexed, tombstones);
            try {
                log.space.files().writeIndex(index, out -> described.write(digest, keys, out));
            } catch (IOException e) {
                warn("cannot write the index of the history", e, "a restart takes longer");
            }
        }
    }

    private void warn(String what, IOException cause, String effect) {
        log.space
                .warnings()
                .accept(Advice.join(
                        what + ": " + FileProblem.reason(cause) + "; " + effect, "check the disk"));
    }

    @Override
    public void close() {
        release.run();
    }
}
