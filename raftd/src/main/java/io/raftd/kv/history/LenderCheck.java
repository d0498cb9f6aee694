package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks at a start which changes can still read their borrowed old values. Those that borrow from
 * before the first chunk may have lost them.
 */
final class LenderCheck {
    private final List<Chunk> chunks;
    private final long start;
    private final long firstWanted;
    private long needs;

    /**
     * The checked chunks.
     *
     * @param needs the first position that the readable changes need
     * @param lostThrough the last revision that has lost an old value, or -1
     */
    record Result(List<Chunk> chunks, long needs, long lostThrough) {}

    /**
     * Prepares a check of chunks that reach to {@code end}. Revisions before {@code firstWanted}
     * only lend.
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
     * Returns whether a chunk has all its lenders. One that lacks a lender is divided, so that its
     * later changes stay.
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
            // Any bytes before the first chunk may have been dropped, or never have arrived.
            return false;
        }
    }
}
