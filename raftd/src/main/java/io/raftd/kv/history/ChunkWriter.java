package io.raftd.kv.history;

import static java.util.Objects.requireNonNull;

import io.raftd.files.FileProblem;
import io.raftd.node.port.HistoryFiles.Share;
import io.raftd.node.port.Worker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes complete chunks to the files and deletes old ones, one job at a time. After a failure, the
 * chunks wait for the next {@link #check}.
 */
final class ChunkWriter {
    private final HistorySpace space;

    private final Runnable progress;
    private final ArrayDeque<Chunk> unwritten = new ArrayDeque<>();
    private Worker worker = Worker.INLINE;
    private long unwrittenBytes;

    /**
     * How many unwritten bytes beyond the usual limit are tolerated. A deletion adds its changes,
     * because it has freed as much heap as they take. Each written byte takes half a byte away. So
     * later entries get half of the disk's pace, until the other half has worked the deletion off.
     */
    private long credit;

    private long written;

    /** The position before which the files are to be deleted. */
    private long obsolete;

    private long deleted;
    private Share share = Share.LARGEST;
    private boolean busy;
    private boolean failing;
    private @Nullable Runnable closed;

    /** Only the running job uses this. */
    private @Nullable ByteBuffer buffer;

    private record Outcome(Share share, @Nullable IOException failure) {}

    /** Continues files that end at a position. {@code progress} runs after each job. */
    ChunkWriter(HistorySpace space, long end, Runnable progress) {
        this.space = space;

        this.progress = progress;
        written = end;
    }

    void runOn(Worker thread) {
        worker = thread;
    }

    /** Returns the position up to which changes are written or dropped. */
    long written() {
        return written;
    }

    long unwrittenBytes() {
        return unwrittenBytes;
    }

    boolean isFailing() {
        return failing;
    }

    /** Returns the history's share of the disk. */
    long allowance() {
        return share.allowance();
    }

    /** Returns how much of the disk the history may take with its lenders. */
    long capacity() {
        return share.capacity();
    }

    /** Returns whether more changes wait for the disk than their buffer holds. */
    boolean isBehind() {
        return unwrittenBytes > space.bufferBytes() / 2 && !failing;
    }

    /** Returns whether it is that far behind only because of deletions. */
    boolean isWithinCredit() {
        return unwrittenBytes - credit <= space.bufferBytes() / 2;
    }

    /** {@code deletedBytes} is the part of the chunk's heap size that is for deletions. */
    void write(Chunk chunk, long deletedBytes) {
        credit += deletedBytes;
        unwritten.add(chunk);
        unwrittenBytes += chunk.heapBytes;
        proceed();
    }

    void deleteBefore(long position) {
        obsolete = position;
        skipTo(position);
        proceed();
    }

    private void skipTo(long position) {
        written = Math.max(written, position);
        while (!unwritten.isEmpty() && unwritten.element().end <= written) {
            int bytes = unwritten.remove().heapBytes;
            unwrittenBytes -= bytes;
            credit = Math.max(0, Math.min(credit - bytes / 2, unwrittenBytes));
        }
    }

    private void proceed() {
        if (!failing && (deleted < obsolete || !unwritten.isEmpty())) {
            check();
        }
    }

    /** Starts the pending work, even after a failure, and measures the disk. */
    void check() {
        if (busy || closed != null) {
            return;
        }
        busy = true;
        List<Chunk> next = nextBatch();
        List<List<RecordedChange>> batch =
                next.stream().map(chunk -> requireNonNull(chunk.changes)).toList();
        long start = obsolete;
        long end = next.isEmpty() ? written : next.get(next.size() - 1).end;
        worker.run(
                () -> store(start, batch),
                outcome -> {
                    if (outcome.failure == null) {
                        deleted = start;
                        skipTo(end);
                    }
                    share = outcome.share.atLeast(space.bufferBytes());
                    finish(outcome.failure);
                },
                this::finish);
    }

    /** A job is short, because entries may wait for its end. */
    private List<Chunk> nextBatch() {
        List<Chunk> batch = new ArrayList<>();
        long bytes = 0;
        for (Chunk chunk : unwritten) {
            if (bytes >= space.bufferBytes() / 2) {
                break;
            }
            batch.add(chunk);
            bytes += chunk.heapBytes;
        }
        return batch;
    }

    private void finish(@Nullable IOException failure) {
        if (failure != null && !failing) {
            space.warnings()
                    .accept("cannot write the history: " + FileProblem.reason(failure)
                            + "; it may become shorter; next: check the disk and its free space");
        }
        failing = failure != null;
        busy = false;
        if (closed == null) {
            progress.run();
            proceed();
        } else {
            closed.run();
        }
    }

    private Outcome store(long start, List<List<RecordedChange>> batch) throws IOException {
        IOException failure = null;
        try {
            space.files().deleteBefore(start);
            for (List<RecordedChange> changes : batch) {
                store(changes);
            }
        } catch (IOException e) {
            failure = e;
        }
        return new Outcome(space.files().share(), failure);
    }

    private void store(List<RecordedChange> changes) throws IOException {
        long start = changes.get(0).position();
        int length = (int) (changes.get(changes.size() - 1).end() - start);
        buffer = buffer == null ? ByteBuffer.allocate((int) (2 * space.chunkBytes())) : buffer;
        ByteBuffer out = length <= buffer.capacity() ? buffer.clear() : ByteBuffer.allocate(length);
        changes.forEach(change -> change.format().encode(change, out));
        space.files().write(start, out.flip());
    }

    /** Starts no more jobs, and runs {@code then} once the last one has ended. */
    void close(Runnable then) {
        closed = then;
        skipTo(Long.MAX_VALUE);
        if (!busy) {
            closed.run();
        }
    }
}
