package io.raftd.kv.history;

import io.raftd.files.FileProblem;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.PackedCell;
import io.raftd.kv.tree.TreeCursor;
import io.raftd.node.port.HistoryFiles;
import io.raftd.text.Advice;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the history while a snapshot is loaded. There are two cases:
 *
 * <ul>
 *   <li>The snapshot contains the changes. Call {@link #beginCopy}, then {@link #copy} for each
 *       change, {@link #link} for each key, and finally {@link #copied}.
 *   <li>The changes are in this node's files, and the snapshot has a mark. Call {@link #recover}.
 * </ul>
 *
 * <p>Either way, each key is <i>linked</i> to its last change: the key, or else its tombstone, gets
 * that change's position.
 *
 * <p>The methods may block. If the history's files cannot be read, the loader warns, and returns a
 * history that lacks the older changes.
 */
public final class HistoryLoader {

    private final HistorySpace space;
    private final LongSupplier spareBytes;
    private final History copy;
    private long firstChanged = Long.MAX_VALUE;

    /**
     * Creates a loader.
     *
     * @param previous the files and buffer sizes of the history that the loaded one will replace
     * @param spareBytes returns how many bytes of heap are still free. The result falls as more of
     *     the snapshot is loaded.
     */
    public HistoryLoader(HistorySpace previous, LongSupplier spareBytes) {
        space = previous.forNextStore();
        this.spareBytes = spareBytes;
        copy = new History(space);
        copy.limitHeap(spareBytes);
    }

    /**
     * Prepares for copying the changes out of a snapshot, which has recorded this size limit and
     * oldest revision. It deletes what the history's files held before.
     */
    public void beginCopy(long limit, long oldest) {
        rewind(HistoryFiles.NO_SNAPSHOT);
        copy.start(limit, oldest, oldest);
    }

    /**
     * Adds one change from the snapshot. A snapshot has its changes before its keys, so a tombstone
     * holds the change's position until {@link #link} is called, even if the key still exists.
     */
    public void copy(
            byte[] key, long revision, long timeMs, @Nullable Cell before, @Nullable Cell after) {
        long position = copy.end();
        firstChanged = Math.min(firstChanged, revision);
        copy.add(key, revision, 0, timeMs, before == null ? null : link(key, before), after);
        if (after != null) {
            copy.tombstones().add(key, revision, position);
            copy.retention().limitTombstones();
        }
    }

    /**
     * Returns {@code cell} with the position of the key's last copied change, if there is one, and
     * removes the tombstone that has held it.
     */
    public Cell link(byte[] key, Cell cell) {
        return copy.tombstones().bytes() == 0 ? cell : cell.at(copy.tombstones().take(key));
    }

    /**
     * Drops all tombstones if they no longer fit into the heap. Call this as more of the snapshot's
     * state is loaded, because that leaves less heap for them.
     */
    public void fitHeap() {
        copy.retention().limitTombstones();
    }

    /**
     * Finishes the copying for a store at {@code revision}. Without a {@link #beginCopy}, the
     * snapshot had no history, so this empties the files and returns one that has not started.
     */
    public History copied(long revision) {
        if (!copy.isStarted()) {
            rewind(HistoryFiles.NO_SNAPSHOT);
        }
        copy.retention().loaded(Math.min(firstChanged, revision + 1));
        return copy;
    }

    /**
     * Recovers the history from the files, up to the mark of a snapshot. It uses the
     * {@link HistoryIndex} if there is a valid one, and otherwise scans the files.
     *
     * @param snapshot the snapshot's log index
     * @param digest the hash of the snapshot's store, which a stored index must match
     * @param oldest the oldest revision of the history, according to the snapshot
     * @param first the first revision at or after {@code oldest} that has changes
     * @param revision the store's revision in the snapshot
     */
    public History recover(
            long snapshot, long digest, long oldest, long first, KeyTree keys, long revision) {
        HistoryFiles.Extent stored = rewind(snapshot);
        HistoryIndex found = stored.complete() ? readIndex(snapshot, digest, keys, stored) : null;
        List<IOException> damage = new ArrayList<>();
        if (found == null) {
            found = scan(stored, first, keys, revision, damage::add);
        }
        BackReferenceCheck.Result checked =
                new BackReferenceCheck(found.chunks(), stored.end(), first).run(space);
        long from = Math.max(found.from(), checked.lostThrough() + 1);
        damage.forEach(cause -> space.warnings().accept(History.shortened(cause, from)));
        found.tombstones().forgetThrough(from > first ? from - 1 : oldest - 1, 0);
        ChangeLog log = new ChangeLog(space, checked, stored.end());
        log.writer.deleteBefore(checked.needs());
        History history = new History(log, found.tombstones());
        history.resume(oldest, first, from, revision);
        return history;
    }

    /**
     * Returns the index that was stored with the snapshot's mark, or null if there is no usable
     * one. It leaves out the oldest chunks if their files are gone or the heap is too small.
     */
    private @Nullable HistoryIndex readIndex(
            long snapshot, long digest, KeyTree keys, HistoryFiles.Extent stored) {
        long spare = spareBytes.getAsLong();
        HistoryIndex index;
        try {
            index = HistoryIndex.read(space.files(), snapshot, digest, keys, spare);
        } catch (IOException e) {
            space.warnings()
                    .accept(Advice.join(
                            "cannot read the index of the history: " + FileProblem.reason(e)
                                    + "; startup will take longer",
                            "check the disk"));
            // The failed read may have linked some keys already. Undo that, because the scan that
            // follows skips the keys that have a position.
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

    /**
     * Builds an index by reading the files backwards, and links the keys on the way. The scan
     * covers the changes from revision {@code first} on, and those that they refer to. It ends
     * sooner at a missing or damaged change, or when the heap cannot hold more {@link Chunk}s.
     */
    private HistoryIndex scan(
            HistoryFiles.Extent stored,
            long first,
            KeyTree keys,
            long revision,
            Consumer<IOException> damage) {
        Recovery recovery = new Recovery(keys, first, revision);
        try (HistoryFiles.Input input = space.files().open()) {
            // Read large blocks, because the kernel does not read ahead for a backward scan.
            ChangeReader reader = new ChangeReader(input, List.of(), (int) space.bufferBytes());
            long maxChunks = space.maxChunks(spareBytes.getAsLong());
            for (long position = stored.end();
                    recovery.needsMore(position) && recovery.chunks.size() < maxChunks; ) {
                RecordedChange change = reader.before(position);
                recovery.prepend(change);
                position = change.position();
            }

        } catch (IOException e) {
            // Report the failure as damage, except in two harmless cases. First, the oldest changes
            // may be missing, because the node went on deleting old files after it took the
            // snapshot. Second, raftd 1.2.0 deleted some changes on purpose when its disk was full,
            // and the files say so.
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
                    .accept(Advice.join(
                            "cannot open the history: " + FileProblem.reason(e), "check the disk"));
            return HistoryFiles.Extent.NONE;
        }
    }

    private final class Recovery {
        final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
        final Tombstones tombstones = new Tombstones();
        final KeyTree keys;

        /** The oldest revision for readers. Older changes are scanned only for back-references. */
        final long first;

        /** The lowest position that the scanned changes from revision {@link #first} on need. */
        long needed = Long.MAX_VALUE;

        /** The oldest revision whose changes the backward scan has all found so far. */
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
                throw new UnreadableChange(
                        change.position(), "found a different record than expected");
            }
            if (next == null || chunks.getFirst().isFull(space.chunkBytes(), next.index() == 0)) {
                chunks.addFirst(new Chunk());
            }
            chunks.getFirst().cover(change);
            from = change.index() == 0 ? change.revision() : from;
            needed = wanted ? Math.min(needed, change.needs()) : needed;
            next = change;
        }

        /**
         * Links the change's key to the change, unless the scan has found a later change of that
         * key. Returns false if the change is the key's last one but contradicts the snapshot.
         */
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
