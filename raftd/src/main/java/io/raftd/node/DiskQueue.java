package io.raftd.node;

import io.raftd.node.port.FileCheck;
import io.raftd.node.port.Input;
import io.raftd.node.port.Ports;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.LogTail;
import io.raftd.raft.model.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Groups the reads and writes of the node's log into jobs for the disk thread.
 *
 * <p>Only one job runs at a time. Each job takes everything that is queued, so a single fsync
 * covers many writes. A job first does the reads, then does the writes, and finally compacts the
 * log. Reads come first, because a write can truncate the log and so remove entries that an earlier
 * read has asked for. Each segment that a job removes takes an fsync, for which the next writes
 * wait. So it removes only enough to outpace its own writes, which is usually one.
 *
 * <p>About once a second, a job begins by checking the files. While they are not usable, reads and
 * writes stay queued, and so do those of a job that has run into a lost or damaged file. Only a
 * client's read fails at once.
 */
final class DiskQueue {
    /** The time between two checks of intact files, and of others, in ns. */
    private static final long CHECK_INTERVAL = 1_000_000_000;

    static final long RECHECK_INTERVAL = 250_000_000;

    /**
     * How often a job may fail. While a program deletes one file after another, the check can too.
     */
    private static final int ATTEMPTS = 4;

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

    private Consumer<FileCheck> checked = found -> {};
    private FileCheck files = FileCheck.INTACT;
    private long checkedAt;
    private boolean checkWanted;
    private boolean checking;
    private boolean abandoned;

    /** How many jobs in a row have failed, although no check has found a lost file. */
    private int unexplained;

    /** The log has a gap before this index, and these reads wait until it is compacted away. */
    private long intactFrom;

    private final List<Read> inGap = new ArrayList<>();

    private record Read(long from, Job job, Runnable lost, boolean awaitsRepair) {}

    /**
     * Creates a queue. After each job that included writes, {@code persisted} is called with the id
     * of the job's last write.
     */
    DiskQueue(Ports ports, DiskWatch watch, LongConsumer persisted) {
        this.watch = watch;
        this.ports = ports;
        this.persisted = persisted;
        checkedAt = watch.now();
    }

    void write(Write write) {
        writes.add(write);
    }

    /** Queues a read. If its entries are lost, {@code lost} runs once they are compacted. */
    void read(long from, int maxBytes, Consumer<List<Entry>> then, Runnable lost) {
        queue(new Read(from, job(() -> ports.storage().read(from, maxBytes), then), lost, true));
    }

    /** Queues a client's read. If it would have to wait for a repair, {@code lost} runs instead. */
    <T> void inspect(long from, Supplier<T> read, Consumer<T> then, Runnable lost) {
        queue(new Read(from, job(read, then), lost, false));
    }

    private static <T> Job job(Supplier<T> read, Consumer<T> then) {
        return () -> {
            T found = read.get();
            return () -> then.accept(found);
        };
    }

    private void queue(Read read) {
        if (read.awaitsRepair || isUsable() && read.from >= intactFrom) {
            (read.from < intactFrom ? inGap : reads).add(read);
        } else {
            read.lost.run();
        }
    }

    private void queueReadsAgain() {
        List<Read> queued = reads;
        reads = new ArrayList<>();
        queued.forEach(this::queue);
    }

    private boolean isUsable() {
        return files.isUsable() && !abandoned;
    }

    /** Sets who gets the result of each check of the files. */
    void onCheck(Consumer<FileCheck> listener) {
        checked = listener;
    }

    /** Makes the next job a check of the files. */
    void check() {
        checkWanted = true;
    }

    /** Returns whether a check has ended that began after the last call of {@link #check}. */
    boolean isChecked() {
        return !checkWanted && !checking;
    }

    /** Starts {@link io.raftd.node.port.StorageRepair#rewrite}, and passes its result on. */
    void rewrite(LogTail tail, long neededFrom, LongConsumer then) {
        attempt(false, () -> {}, () -> {
            long first = ports.repair().rewrite(tail, neededFrom);
            return () -> {
                intactFrom = Math.max(intactFrom, first);
                queueReadsAgain();
                checkWanted |= first > 0;
                then.accept(first);
            };
        });
    }

    /** Reads and writes nothing more. */
    void abandon() {
        abandoned = true;
    }

    DiskWatch watch() {
        return watch;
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

    /** Allows the next jobs to remove the entries before {@code firstIndex}. */
    void compact(long firstIndex) {
        compactTo = firstIndex;
        if (firstIndex >= intactFrom && !inGap.isEmpty()) {
            inGap.forEach(read -> read.lost.run());
            inGap.clear();
        }
    }

    /** Starts a job for the queued work, unless a job is already running. */
    void start() {
        boolean recheck = files.verdict() != FileCheck.Verdict.INTACT
                && watch.now() - checkedAt >= RECHECK_INTERVAL;
        if (!busy && (checkWanted || recheck)) {
            checkWanted = false;
            checking = true;
            // A check is the last job before a stop. Queued writes may hold the committed entry.
            Runnable report = writes.isEmpty() && isUsable() ? reportCommitted() : () -> {};
            attempt(true, () -> {}, () -> {
                report.run();
                return () -> {};
            });
        }
        if (busy
                || !isUsable()
                || (writes.isEmpty() && reads.isEmpty() && compactTo == compacted)) {
            return;
        }
        boolean compact = compactTo > compacted;
        long firstIndex = compact
                ? Math.min(compactTo, ports.space().indexAfterOldest(2 * queuedBytes()))
                : compactTo;
        List<Write> nextWrites = writes;
        List<Read> nextReads = reads;
        writes = new ArrayList<>();
        reads = new ArrayList<>();
        Runnable report = reportCommitted();
        // The first write after a pause does not wait for a check. The idle job after it has one.
        boolean check = dirty && isCheckDue();
        dirty |= !nextWrites.isEmpty();
        Runnable requeue = () -> {
            writes.addAll(0, nextWrites);
            reads.addAll(0, nextReads);
        };
        attempt(check, requeue, () -> {
            List<Runnable> found = new ArrayList<>();
            for (Read read : nextReads) {
                found.add(read.job.run());
            }
            if (!nextWrites.isEmpty()) {
                ports.storage().persist(nextWrites);
            }
            report.run();
            if (compact) {
                ports.storage().compact(firstIndex);
            }
            return () -> {
                found.forEach(Runnable::run);
                compacted = firstIndex;
                if (!nextWrites.isEmpty()) {
                    watch.synced();
                    persisted.accept(nextWrites.get(nextWrites.size() - 1).id());
                }
            };
        });
    }

    private long queuedBytes() {
        return writes.stream()
                .flatMap(write -> write.entries().stream())
                .mapToLong(Entry::length)
                .sum();
    }

    /**
     * Returns whether {@link #idle} should be called. This is the case if no job is running and the
     * storage has housekeeping to do: recording that the last writes were fsynced or committed, or
     * checking whether a full disk has space again.
     */
    boolean wantsIdle() {
        return !busy && isUsable() && (dirty || ports.space().isFull());
    }

    void idle(boolean hasLog) {
        dirty = false;
        Runnable report = reportCommitted();
        attempt(hasLog && isCheckDue(), () -> {}, () -> {
            report.run();
            ports.storage().idle();
            return () -> {};
        });
    }

    /** Probes the disk if that is due. Housekeeping comes first, so that a probe is one fsync. */
    void probeIfDue() {
        if (!dirty && isUsable() && watch.wantsProbe()) {
            attempt(isCheckDue(), () -> {}, () -> {
                ports.storage().probe();
                return watch::synced;
            });
        }
    }

    /** Does the same for a node without a log, which has no files to check. */
    void probeWithoutLog() {
        if (watch.wantsProbe()) {
            run(() -> {
                ports.storage().probe();
                return watch::synced;
            });
        }
    }

    private boolean isCheckDue() {
        return watch.now() - checkedAt >= CHECK_INTERVAL;
    }

    /**
     * Runs a job that needs the files, after checking them if asked. If they are not usable, or the
     * job fails as it would with a lost file, {@code requeue} runs instead of its callback.
     */
    private void attempt(boolean check, Runnable requeue, Job job) {
        run(() -> {
            try {
                FileCheck found = check ? ports.repair().checkFiles() : null;
                return finishing(found, found == null || found.isUsable() ? job.run() : requeue);
            } catch (StorageFailure failure) {
                if (!failure.isRepeatable()) {
                    throw failure;
                }
                return () -> retry(failure, requeue);
            }
        });
    }

    private Runnable finishing(@Nullable FileCheck found, Runnable outcome) {
        return () -> {
            unexplained = checking && found != null && found.isUsable() ? unexplained : 0;
            checking = false;
            if (found != null) {
                files = found;
                checkedAt = watch.now();
                checked.accept(found);
            }
            outcome.run();
            if (!isUsable()) {
                queueReadsAgain();
            }
        };
    }

    /** Has the files checked before a failed job is repeated. */
    private void retry(StorageFailure failure, Runnable requeue) {
        if (++unexplained == ATTEMPTS) {
            throw failure;
        }
        checking = false;
        checkWanted = true;
        requeue.run();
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
