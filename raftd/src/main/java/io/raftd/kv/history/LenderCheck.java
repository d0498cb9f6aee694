package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks which changes can still be read in full when the <i>history</i>, the record of recent
 * changes to keys, is recovered from its files. A change records the key's old and new value, but
 * may <i>borrow</i> the old one: the files then have that value only as the new value of the key's
 * previous change, the <i>lender</i>.
 *
 * <p>The recovered history is a list of chunks, which are runs of consecutive changes. A lender
 * inside those chunks is known to exist. A lender before the first chunk may have been deleted, so
 * the check tries to read it. The usable history begins after the last change whose lender is gone.
 */
final class LenderCheck {
    private final List<Chunk> chunks;
    private final long start;
    private final long firstWanted;
    private long needs;

    /**
     * The outcome of the check.
     *
     * @param chunks the chunks that were checked. If a change has lost its lender, its chunk may
     *     have been split in two after that change.
     * @param needs the lowest position (byte offset) in the files that the usable changes need
     * @param lostThrough the last revision that has lost an old value, or -1 if none has
     */
    record Result(List<Chunk> chunks, long needs, long lostThrough) {}

    /**
     * Prepares a check of the recovered chunks {@code found}.
     *
     * @param end the position (byte offset) at which the history ends
     * @param firstWanted the oldest revision that readers may ask for. Older changes are kept only
     *     as lenders. If such an older change itself borrows from before the first chunk, the check
     *     does not try to read its lender, and simply counts that lender as gone.
     */
    LenderCheck(List<Chunk> found, long end, long firstWanted) {
        chunks = new ArrayList<>(found);
        start = found.isEmpty() ? end : found.get(0).start;
        needs = start;
        this.firstWanted = firstWanted;
    }

    Result run(HistorySpace space) {
        int next = Chunk.lastLostBefore(chunks, start);
        try (HistoryFiles.Input input = space.files().open()) {
            ChangeReader sequential = new ChangeReader(input, List.of(), ChangeReader.SEQUENTIAL);
            ChangeReader scattered = new ChangeReader(input, List.of(), ChangeReader.SCATTERED);
            while (next >= 0 && hasAllLenders(next, sequential, scattered)) {
                next--;
            }
        } catch (IOException e) {
            space.warnings().accept(History.shortened(e, lastRevision(next) + 1));
        }
        return new Result(chunks, needs, lastRevision(next));
    }

    private long lastRevision(int chunk) {
        return chunk < 0 ? -1 : chunks.get(chunk).lastRevision;
    }

    /**
     * Returns whether the chunk at an index has no change whose lender is gone. If it has such
     * changes, and usable changes follow the last of them, the method splits the chunk in two at
     * that point, so that the usable changes form a chunk of their own.
     */
    private boolean hasAllLenders(int chunk, ChangeSource sequential, ChangeSource scattered)
            throws UnreadableChange {
        if (chunks.get(chunk).needs() >= start) {
            return true;
        }
        List<RecordedChange> changes = chunks.get(chunk).read(sequential);
        int kept = changes.size();
        while (kept > 0 && hasLender(changes.get(kept - 1), scattered)) {
            needs = Math.min(needs, changes.get(--kept).needs());
        }
        if (kept > 0 && kept < changes.size()) {
            chunks.set(chunk, Chunk.of(changes.subList(0, kept)));
            chunks.add(chunk + 1, Chunk.of(changes.subList(kept, changes.size())));
        }
        return kept == 0;
    }

    private boolean hasLender(RecordedChange change, ChangeSource source) {
        try {
            return change.needs() >= start
                    || change.revision() >= firstWanted
                            && change.completed(source).absentBytes() == 0;
        } catch (UnreadableChange gone) {
            // The lender is gone, but that does not mean that the files are damaged. Bytes before
            // the first chunk may have been deleted, or may not have been part of the history that
            // this node received with a snapshot.
            return false;
        }
    }
}
