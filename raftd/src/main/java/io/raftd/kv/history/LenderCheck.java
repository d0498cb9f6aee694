package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks, when a history is recovered from its files, which changes still have their old values. A
 * change may <i>borrow</i> its old value: the files then have that value only as the new value of
 * the key's previous change, the <i>lender</i>.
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
     * Prepares a check of the chunks that were found, which end at position {@code end}. Readers
     * never ask for revisions before {@code firstWanted}: those changes are kept only as lenders,
     * so the check does not try to read their own lenders, and treats any that lie before the first
     * chunk as gone.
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
     * Returns whether every change in the chunk at an index has its lender. If not, the chunk is
     * split after the last change that lacks its lender, so that the later changes stay usable.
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
