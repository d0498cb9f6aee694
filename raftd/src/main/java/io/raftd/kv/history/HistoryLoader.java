package io.raftd.kv.history;

import io.raftd.files.FileProblem;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.PackedCell;
import io.raftd.kv.tree.TreeCursor;
import io.raftd.node.port.HistoryFiles;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds a history while a snapshot is loaded: from the changes in the snapshot, or from the
 * files that were marked for it. It blocks, and no failure of the files stops it.
 */
public final class HistoryLoader {

    private final HistorySpace space;
    private final LongSupplier spareBytes;
    private final History copy;
    private long firstChanged = Long.MAX_VALUE;

    /**
     * Creates a loader. {@code spareBytes} returns how much heap the state loaded so far has left.
     */
    public HistoryLoader(HistorySpace previous, LongSupplier spareBytes) {
        space = previous.forNextStore();
        this.spareBytes = spareBytes;
        copy = new History(space);
        copy.limitHeap(spareBytes);
    }

    /** Starts to copy the changes of a self-contained snapshot, in place of what the files have. */
    public void beginCopy(long limit, long oldest) {
        rewind(HistoryFiles.NO_SNAPSHOT);
        copy.start(limit, oldest, oldest);
    }

    /** Copies a change. Until the keys arrive, each one's last change has a tombstone. */
    public void copy(
            byte[] key, long revision, long timeMs, @Nullable Cell before, @Nullable Cell after) {
        long position = copy.end();
        firstChanged = Math.min(firstChanged, revision);
        copy.add(key, revision, 0, timeMs, before == null ? null : link(key, before), after);
        if (after != null) {
            copy.tombstones().add(key, revision, position);
            copy.limitTombstones();
        }
    }

    /** Returns a key's cell with the position of the last change that was copied for it. */
    public Cell link(byte[] key, Cell cell) {
        return copy.tombstones().bytes() == 0 ? cell : cell.at(copy.tombstones().take(key));
    }

    /** Drops the tombstones if they no longer fit into the heap, because the state has grown. */
    public void fitHeap() {
        copy.limitTombstones();
    }

    /** Returns the copied history of a store at a revision. It is not started if none was begun. */
    public History copied(long revision) {
        if (!copy.isStarted()) {
            rewind(HistoryFiles.NO_SNAPSHOT);
        }
        copy.loaded(Math.min(firstChanged, revision + 1));
        return copy;
    }

    /**
     * Continues the history that was marked for a snapshot, and links the keys to their last
     * changes.
     *
     * @param digest the digest of the snapshot's store
     */
    public History recover(
            long snapshot, long digest, long oldest, long first, KeyTree keys, long revision) {
        HistoryFiles.Extent stored = rewind(snapshot);
        HistoryIndex found = stored.complete() ? readIndex(snapshot, digest, keys, stored) : null;
        List<IOException> damage = new ArrayList<>();
        if (found == null) {
            found = scan(stored, first, keys, revision, damage::add);
        }
        LenderCheck.Result checked =
                new LenderCheck(found.chunks(), stored.end(), first).run(space);
        long from = Math.max(found.from(), checked.lostThrough() + 1);
        damage.forEach(cause -> space.warnings().accept(History.shortened(cause, from)));
        found.tombstones().forgetThrough(from > first ? from - 1 : oldest - 1, 0);
        ChangeLog log = new ChangeLog(space, checked, stored.end());
        log.writer.deleteBefore(checked.needs());
        History history = new History(log, found.tombstones());
        history.resume(oldest, first, from, revision);
        return history;
    }

    /** Returns the stored index, without the chunks that are gone or have no room, or null. */
    private @Nullable HistoryIndex readIndex(
            long snapshot, long digest, KeyTree keys, HistoryFiles.Extent stored) {
        long spare = spareBytes.getAsLong();
        HistoryIndex index;
        try {
            index = HistoryIndex.read(space.files(), snapshot, digest, keys, spare);
        } catch (IOException e) {
            space.warnings()
                    .accept("cannot read the index of the history: " + FileProblem.reason(e)
                            + "; this start takes longer; next: check the disk");
            // Some keys may be linked, which would hide their changes from the scan.
            for (TreeCursor at = keys.cursor(); at.isValid(); at.next()) {
                at.cell().link(Cell.NOWHERE);
            }
            return null;
        }
        if (index == null) {
            return null;
        }
        List<Chunk> chunks = index.chunks();
        int gone = (int) Math.max(
                Search.first(chunks, chunk -> chunk.start >= stored.first()),
                chunks.size() - space.maxChunks(spare));
        long from = gone == 0 ? 0 : chunks.get(gone - 1).lastRevision + 1;
        return new HistoryIndex(
                Math.max(index.from(), from),
                chunks.subList(gone, chunks.size()),
                index.tombstones());
    }

    /** Reads the files backwards from their end, as far as they are valid. */
    private HistoryIndex scan(
            HistoryFiles.Extent stored,
            long first,
            KeyTree keys,
            long revision,
            Consumer<IOException> damage) {
        Recovery recovery = new Recovery(keys, first, revision);
        try (HistoryFiles.Input input = space.files().open()) {
            // The kernel does not read ahead backwards, so the steps are long.
            ChangeReader reader = new ChangeReader(input, List.of(), (int) space.bufferBytes());
            long maxChunks = space.maxChunks(spareBytes.getAsLong());
            for (long position = stored.end();
                    recovery.needsMore(position) && recovery.chunks.size() < maxChunks; ) {
                RecordedChange change = reader.before(position);
                recovery.prepend(change);
                position = change.position();
            }

        } catch (IOException e) {
            // The oldest files may be gone, because a history is trimmed after its snapshot too.
            if (!(e instanceof UnreadableChange change
                    && (change.isLeftOut()
                            || change.absent && change.position < stored.certain()))) {
                damage.accept(e);
            }
        }
        return new HistoryIndex(recovery.from, List.copyOf(recovery.chunks), recovery.tombstones);
    }

    private HistoryFiles.Extent rewind(long index) {
        try {
            return space.files().rewind(index);
        } catch (IOException e) {
            space.warnings()
                    .accept("cannot open the history: " + FileProblem.reason(e)
                            + "; next: check the disk");
            return HistoryFiles.Extent.NONE;
        }
    }

    private final class Recovery {
        final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
        final Tombstones tombstones = new Tombstones();
        final KeyTree keys;

        /** The first revision that is wanted. Earlier changes only lend their values. */
        final long first;

        /** The first position that the wanted changes so far need. */
        long needed = Long.MAX_VALUE;

        /** The revision from which all changes were found. */
        long from;

        @Nullable
        RecordedChange next;

        Recovery(KeyTree keys, long first, long revision) {
            this.keys = keys;
            this.first = first;
            from = revision + 1;
        }

        boolean needsMore(long position) {
            return from > first || position > needed;
        }

        void prepend(RecordedChange change) throws UnreadableChange {
            boolean continues =
                    next == null ? change.revision() == from - 1 : change.precedes(next);
            tombstones.forgetThrough(continues ? change.linkedAfter() : 0, 0);
            boolean wanted = change.revision() >= first;
            if (!continues || wanted && change.revision() > tombstones.since() && !link(change)) {
                throw new UnreadableChange(change.position(), "the change belongs elsewhere");
            }
            if (next == null || chunks.getFirst().isFull(space.chunkBytes(), next.index() == 0)) {
                chunks.addFirst(new Chunk());
            }
            chunks.getFirst().cover(change);
            from = change.index() == 0 ? change.revision() : from;
            needed = wanted ? Math.min(needed, change.needs()) : needed;
            next = change;
        }

        /** Links a key to this change if it is its last. Returns false if the two disagree. */
        private boolean link(RecordedChange change) {
            PackedCell live = keys.find(change.key());
            Cell after = change.after();
            if (live == null
                    ? tombstones.tree().find(change.key()) != null
                    : live.position() != Cell.NOWHERE) {
                return true;
            }
            if (live == null && after == null) {
                if (tombstones.bytes() > spareBytes.getAsLong() / 2) {
                    tombstones.forgetThrough(change.revision(), 0);
                }
                tombstones.add(change.key(), change.before(), change.revision(), change.position());
                return true;
            }
            if (live == null
                    || after == null
                    || live.modRevision() != after.modRevision()
                    || !live.unpack().value().equals(after.value())) {
                return false;
            }
            live.link(change.position());
            return true;
        }
    }
}
