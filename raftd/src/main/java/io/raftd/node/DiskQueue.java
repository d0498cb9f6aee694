package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Ports;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Groups the reads and writes of the node's log into jobs for the disk thread.
 *
 * <p>Only one job runs at a time. Each job takes everything that is queued, so a single fsync
 * covers many writes. A job first does the reads, then does the writes, and finally compacts the
 * log. Reads come first, because a write can truncate the log and so remove entries that an earlier
 * read has asked for.
 */
final class DiskQueue {
    private final Ports ports;
    private final LongConsumer persisted;
    private final DiskWatch watch;
    private List<Write> writes = new ArrayList<>();
    private List<Read> reads = new ArrayList<>();
    private boolean busy;
    private boolean dirty;
    private @Nullable Entry committed;
    private long committedIndex;
    private long compactTo = 1;
    private long compacted = 1;

    private record Read(long from, int maxBytes, Consumer<List<Entry>> then) {}

    /**
     * Creates a queue. After each job that included writes, {@code persisted} is called with the id
     * of the job's last write.
     */
    DiskQueue(Ports ports, DiskWatch watch, LongConsumer persisted) {
        this.watch = watch;
        this.ports = ports;
        this.persisted = persisted;
    }

    void write(Write write) {
        writes.add(write);
    }

    void read(long from, int maxBytes, Consumer<List<Entry>> then) {
        reads.add(new Read(from, maxBytes, then));
    }

    boolean isBusy() {
        return busy;
    }

    /** Records that the entry is committed. The next job reports this to the storage. */
    void committed(Entry entry) {
        committed = entry;
        dirty |= entry.index() > committedIndex;
        committedIndex = entry.index();
    }

    /** Allows the next job to remove the entries before {@code firstIndex}. */
    void compact(long firstIndex) {
        compactTo = firstIndex;
    }

    /** Starts a job for the queued work, unless a job is already running. */
    void start() {
        if (busy || (writes.isEmpty() && reads.isEmpty() && compactTo == compacted)) {
            return;
        }
        long firstIndex = compactTo;
        boolean compact = compactTo > compacted;
        compacted = compactTo;
        List<Write> nextWrites = writes;
        List<Read> nextReads = reads;
        writes = new ArrayList<>();
        reads = new ArrayList<>();
        Runnable report = reportCommitted();
        dirty |= !nextWrites.isEmpty();
        run(() -> {
            List<List<Entry>> found = new ArrayList<>();
            for (Read r : nextReads) {
                found.add(ports.storage().read(r.from, r.maxBytes));
            }
            if (!nextWrites.isEmpty()) {
                ports.storage().persist(nextWrites);
            }
            report.run();
            if (compact) {
                ports.storage().compact(firstIndex);
            }
            return () -> {
                for (int i = 0; i < found.size(); i++) {
                    nextReads.get(i).then.accept(found.get(i));
                }
                if (!nextWrites.isEmpty()) {
                    watch.synced();
                    persisted.accept(nextWrites.get(nextWrites.size() - 1).id());
                }
            };
        });
    }

    /**
     * Returns whether {@link #idle} should be called. This is the case if no job is running and the
     * storage has housekeeping to do: recording that the last writes were fsynced or committed, or
     * checking whether a full disk has space again.
     */
    boolean wantsIdle() {
        return !busy && (dirty || ports.storage().isFull());
    }

    void idle() {
        dirty = false;
        Runnable report = reportCommitted();
        run(() -> {
            report.run();
            ports.storage().idle();
            return () -> {};
        });
    }

    /** Probes the disk if that is due. Housekeeping comes first, so that a probe is one fsync. */
    void probeIfDue() {
        if (!dirty && watch.wantsProbe()) {
            run(() -> {
                ports.storage().probe();
                return watch::synced;
            });
        }
    }

    private Runnable reportCommitted() {
        Entry entry = committed;
        committed = null;
        return entry == null ? () -> {} : () -> ports.storage().committed(entry);
    }

    /** A task for the disk thread. It returns a callback to run on the event loop. */
    interface Job {
        Runnable run();
    }

    /**
     * Runs a job on the disk thread. An exception is rethrown on the event loop and stops the node.
     */
    void run(Job job) {
        busy = true;
        watch.started();
        ports.disk().execute(() -> {
            Runnable effect;
            try {
                effect = job.run();
            } catch (RuntimeException failure) {
                effect = () -> {
                    throw failure;
                };
            }
            Runnable outcome = effect;
            ports.completions().accept(new Input.Completed(() -> {
                busy = false;
                watch.finished();
                outcome.run();
            }));
        });
    }
}
