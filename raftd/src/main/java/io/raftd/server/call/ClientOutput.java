package io.raftd.server.call;

import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.Lane;
import io.raftd.capacity.work.MemorySemaphore;
import io.raftd.capacity.work.Scheduler;
import io.raftd.read.Reader;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The output side of one client connection. It counts the bytes that wait to be sent, and holds the
 * connection's reads and watches back while there is no space for their answers.
 */
public final class ClientOutput {
    /** Reads wait while this many bytes are unsent, and watches at a quarter of it. */
    private static final long MAX_UNSENT = 512 << 10;

    /** The number of lists in pages for which a connection may hold a revision. */
    private static final int MAX_HELD = 16;

    /** Runs the reads. It waits while a large answer is being built, so there is one at a time. */
    public final Lane reads;

    /** Builds the large answers, and delivers the changes of watches. */
    public final Lane pages;

    private final MemorySemaphore memory;
    private final Map<Long, Reader> held = new LinkedHashMap<>();
    private Runnable onSpace = () -> {};
    private long unsent;
    private int building;
    private boolean awaitsMemory;
    private boolean closed;

    public ClientOutput(Scheduler scheduler, MemorySemaphore memory) {
        this.memory = memory;
        reads = scheduler.lane(() -> unsent < MAX_UNSENT && building == 0);
        pages = scheduler.lane();
    }

    public void onSpace(Runnable listener) {
        onSpace = listener;
    }

    public long unsent() {
        return unsent;
    }

    public void queued(long bytes) {
        unsent += bytes;
        memory.take(bytes);
    }

    /** Notes that the socket has taken all queued bytes. */
    public void drained() {
        long bytes = unsent;
        unsent = 0;
        memory.release(bytes);
        resume();
    }

    private void resume() {
        reads.resume();
        onSpace.run();
    }

    /**
     * Returns whether a watch may send a page. When other clients have used up the memory, a client
     * that has read everything still gets its pages, one at a time.
     */
    public boolean hasSpaceToStream() {
        if (unsent >= MAX_UNSENT / 4 || building > 0) {
            return false;
        }
        if (memory.used() < memory.limit() + (unsent == 0 ? memory.limit() / 4 : 0)) {
            return true;
        }
        if (!awaitsMemory) {
            awaitsMemory = true;
            memory.await(0, () -> {
                awaitsMemory = false;
                resume();
            });
        }
        return false;
    }

    /** Waits until there is memory for a large answer, and then runs the job that builds it. */
    public void build(long bytes, Job job) {
        building++;
        memory.await(
                bytes,
                () -> pages.submit(budget -> {
                    if (job.run(budget)) {
                        return true;
                    }
                    building--;
                    memory.release(bytes);
                    resume();
                    return false;
                }));
    }

    /** Keeps a read open for the client's next page. */
    public void hold(long revision, Reader reader) {
        if (closed || held.size() >= MAX_HELD || held.putIfAbsent(revision, reader) != null) {
            reader.close();
        } else {
            reader.keepOnly(revision);
            reader.handOver(_ -> held.remove(revision));
        }
    }

    /** Returns the read that {@link #hold} has kept for a revision, or null. */
    @Nullable
    public Reader takeHeld(long revision) {
        return held.remove(revision);
    }

    public void close() {
        closed = true;
        held.values().forEach(Reader::close);
        held.clear();
        drained();
    }
}
