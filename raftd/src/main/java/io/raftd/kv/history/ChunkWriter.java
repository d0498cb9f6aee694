package io.raftd.kv.history;

import static java.util.Objects.requireNonNull;

import io.raftd.files.FileProblem;
import io.raftd.node.port.HistoryFiles.Share;
import io.raftd.node.port.Worker;
import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Appends chunks to the files, and deletes the oldest bytes when they are no longer needed. It does
 * both in <i>jobs</i> on a worker thread, one job at a time. After a job has failed, the chunks
 * wait in the heap until the next {@link #check} tries again.
 */
final class ChunkWriter {
    private final HistorySpace space;

    private final Runnable progress;
    private final ArrayDeque<Chunk> unwritten = new ArrayDeque<>();
    private Worker worker = Worker.INLINE;
    private long unwrittenBytes;

    /**
     * How many extra unwritten bytes are tolerated, so that a large deletion does not stall the
     * store. Normally the store pauses while the unwritten changes fill over half of the buffer.
     *
     * <p>A deletion's change takes about as much heap as the deletion has freed, so its size is
     * added to the credit. When changes are written, the credit falls by half of their size. The
     * store may thus go on at half the speed of the disk, while the backlog shrinks.
     */
    private long credit;

    private long written;

    /**
     * The bytes before this position are no longer needed. The next job deletes them from the
     * files.
     */
    private long obsolete;

    private long deleted;
    private Share share = Share.LARGEST;
    private boolean busy;
    private boolean failing;
    private @Nullable Runnable closed;

    /** The buffer in which chunks are encoded. Only the job on the worker thread uses it. */
    private @Nullable ByteBuffer buffer;

    private record Outcome(Share share, @Nullable IOException failure) {}

    /**
     * Creates a writer that appends to the files at position {@code end}. It runs {@code progress}
     * after each job.
     */
    ChunkWriter(HistorySpace space, long end, Runnable progress) {
        this.space = space;

        this.progress = progress;
        written = end;
    }

    void runOn(Worker thread) {
        worker = thread;
    }

    /**
     * Returns the position before which no change is waiting to be written: each one is in the
     * files, or has been dropped.
     */
    long written() {
        return written;
    }

    long unwrittenBytes() {
        return unwrittenBytes;
    }

    boolean isFailing() {
        return failing;
    }

    /**
     * Returns how many bytes of the newest changes the history may keep on disk for its readers.
     * The value depends on the free disk space, which each job measures again.
     */
    long allowance() {
        return share.allowance();
    }

    /**
     * Returns the disk space for the {@link #allowance} and the older changes that it refers to.
     */
    long capacity() {
        return share.capacity();
    }

    /**
     * Returns whether the unwritten changes fill more than half of the heap buffer for new changes.
     * It returns false while writes are failing, because waiting for the disk would not help then.
     */
    boolean isBehind() {
        return unwrittenBytes > space.bufferBytes() / 2 && !failing;
    }

    /**
     * Returns whether the unwritten changes, less the {@link #credit}, fit into half the buffer.
     */
    boolean isWithinCredit() {
        return unwrittenBytes - credit <= space.bufferBytes() / 2;
    }

    /**
     * Queues a chunk to be written. {@code deletedBytes} is the heap size of those of its changes
     * that delete keys, which is added to the {@link #credit}.
     */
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

    /**
     * Starts a job, even after a failed one, unless one is running or the writer is closed. The job
     * deletes unneeded bytes, writes the oldest waiting chunks, and measures the disk space.
     */
    void check() {
        if (busy || closed != null) {
            return;
        }
        busy = true;
        List<Chunk> next = nextBatch();
        List<List<RecordedChange>> batch =
                next.stream().map(chunk -> requireNonNull(chunk.changes)).toList();
        long start = obsolete;
        long end = next.isEmpty() ? written : next.getLast().end;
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

    /**
     * Returns the oldest unwritten chunks, up to about a quarter of the buffer. The store pauses at
     * half of the buffer, so it can go on while the second quarter is being written.
     */
    private List<Chunk> nextBatch() {
        List<Chunk> batch = new ArrayList<>();
        long bytes = 0;
        for (Chunk chunk : unwritten) {
            if (bytes >= space.bufferBytes() / 4) {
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
                    .accept(Advice.join(
                            "cannot write the history: " + FileProblem.reason(failure)
                                    + "; older revisions may be dropped",
                            "check the disk and its free space"));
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
        long start = changes.getFirst().position();
        int length = (int) (changes.getLast().end() - start);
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
