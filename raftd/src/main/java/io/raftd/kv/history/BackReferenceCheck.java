package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the back-references of a history that was recovered from its files. Those into the
 * recovered chunks are valid. A change before the first chunk may have been deleted, so the check
 * tries to read it. The usable history begins after the last broken back-reference.
 */
final class BackReferenceCheck {
    private final List<Chunk> chunks;
    private final long start;
    private final long firstWanted;
    private long needs;

    /**
     * The outcome of the check.
     *
     * @param chunks the chunks that were checked. One may have been split after a broken
     *     back-reference.
     * @param needs the lowest position in the files that the usable changes need
     * @param lostThrough the last revision that has lost an old value, or -1 if none has
     */
    record Result(List<Chunk> chunks, long needs, long lostThrough) {}

    /**
     * Prepares a check of the chunks {@code found}, which end at position {@code end}.
     *
     * @param firstWanted the oldest revision for readers. If an older change refers to one before
     *     the first chunk, its back-reference counts as broken without a read.
     */
    BackReferenceCheck(List<Chunk> found, long end, long firstWanted) {
        chunks = new ArrayList<>(found);
        start = found.isEmpty() ? end : found.getFirst().start;
        needs = start;
        this.firstWanted = firstWanted;
    }

    Result run(HistorySpace space) {
        int next = Chunk.lastLostBefore(chunks, start);
        try (HistoryFiles.Input input = space.files().open()) {
            ChangeReader sequential = new ChangeReader(input, List.of(), ChangeReader.SEQUENTIAL);
            ChangeReader scattered = new ChangeReader(input, List.of(), ChangeReader.SCATTERED);
            while (next >= 0 && hasValidReferences(next, sequential, scattered)) {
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
     * Returns whether all back-references of a chunk are valid. If not, it splits the chunk after
     * the last broken one, so that the usable changes form a chunk of their own.
     */
    private boolean hasValidReferences(int chunk, ChangeSource sequential, ChangeSource scattered)
            throws UnreadableChange {
        if (chunks.get(chunk).needs() >= start) {
            return true;
        }
        List<RecordedChange> changes = chunks.get(chunk).read(sequential);
        int kept = changes.size();
        while (kept > 0 && isReferenceValid(changes.get(kept - 1), scattered)) {
            needs = Math.min(needs, changes.get(--kept).needs());
        }
        if (kept > 0 && kept < changes.size()) {
            chunks.set(chunk, Chunk.of(changes.subList(0, kept)));
            chunks.add(chunk + 1, Chunk.of(changes.subList(kept, changes.size())));
        }
        return kept == 0;
    }

    private boolean isReferenceValid(RecordedChange change, ChangeSource source) {
        try {
            return change.needs() >= start
                    || change.revision() >= firstWanted
                            && change.completed(source).absentBytes() == 0;
        } catch (UnreadableChange gone) {
            // The referenced change is gone, but that does not mean that the files are damaged.
            // Bytes before the first chunk may have been deleted, or may not have been part of the
            // history that this node received with a snapshot.
            return false;
        }
    }
}
