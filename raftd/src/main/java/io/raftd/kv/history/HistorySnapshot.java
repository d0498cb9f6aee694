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
 * Captures the history at the moment of a snapshot, so that another thread can write the snapshot
 * while the store goes on changing. Close it on the event loop.
 *
 * <p>Until the first trim, the snapshot is <i>self-contained</i>: it includes the changes, which
 * {@link #forEach} supplies. After that, it only gets a {@link #mark}.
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

    /** The chunks for the {@link HistoryIndex}, or none if the snapshot needs no index. */
    private final List<Chunk> indexed;

    /** Receives changes in order. */
    public interface Visitor {
        void change(RecordedChange change) throws IOException;
    }

    public HistorySnapshot(History history) {
        Ledger ledger = history.retention().ledger();
        log = history.log;
        started = history.isStarted();
        selfContained = ledger != null;
        if (!selfContained) {
            log.seal();
        }
        limit = history.limit();
        oldest = history.retention().oldest();
        firstChanged = history.retention().firstChanged();
        changes = ledger == null ? 0 : ledger.changes();
        start = log.positionOf(oldest);
        end = log.end();
        readableFrom = history.retention().oldestReadable();
        boolean needsIndex = !selfContained && end - start > log.space.shortBytes();
        indexed = needsIndex ? List.copyOf(log.chunks()) : List.of();
        inHeap = selfContained ? log.inHeap() : List.of();
        needsMark = started && !selfContained;
        digestChange = 0;
        release = selfContained ? history.retention().holdLedger() : () -> {};
    }

    /**
     * Describes an empty history that begins after {@code revision}, for a snapshot without past
     * changes. {@link #isSelfContained} is the same as for an ordinary snapshot.
     */
    public HistorySnapshot(History history, long revision) {
        log = history.log;
        started = history.isStarted();
        selfContained = history.retention().hasLedger();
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
     * Returns what to add to the store's digest to get the snapshot's. That is 0 unless this object
     * describes an empty history instead of the real one.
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
     * Returns whether the snapshot can be written. Unless it is self-contained, it waits until its
     * changes are in the files, or the writes fail. Call this on the event loop.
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
                    throw new UnreadableChange(position, "found a different record than expected");
                }
                if (change.revision() >= oldest) {
                    visitor.change(change);
                    found++;
                }
                last = change;
            }
            if (found != changes) {
                throw new UnreadableChange(
                        start, "earlier changes were not stored, because the disk was full");
            }
        } catch (UnreadableChange e) {
            throw new MissingChanges(
                    e.getMessage() + "; to drop that part of the history, run"
                            + " 'raftctl kv compact REVISION' with the current revision",
                    e);
        }
    }

    /**
     * Fsyncs the files, and records where they end for the snapshot at log index {@code index}. A
     * long history also gets a {@link HistoryIndex}. A failure is only a warning, because the
     * snapshot can be loaded without the history.
     */
    public void mark(long index, long digest, KeyTree keys, Tombstones tombstones) {
        try {
            log.space.files().mark(index, end);
        } catch (IOException e) {
            warn("cannot fsync the history", e, "some revisions may be missing after a restart");
            return;
        }
        if (!indexed.isEmpty()) {
            HistoryIndex described = new HistoryIndex(readableFrom, indexed, tombstones);
            try {
                log.space.files().writeIndex(index, out -> described.write(digest, keys, out));
            } catch (IOException e) {
                warn("cannot write the index of the history", e, "a restart will take longer");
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
