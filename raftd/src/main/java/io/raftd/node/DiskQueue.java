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
 *
 * <p>Writes that find the disk full stay queued too. Each later job tries them again, and so does
 * {@link #idle}. Meanwhile, reads and compaction go on, and the hard state is stored alone.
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
    private final LongConsumer hardStatePersisted;
    private final DiskWatch watch;
    private List<Write> writes = new ArrayList<>();
    private List<Read> reads = new ArrayList<>();
    private boolean busy;
    private boolean dirty;
    private @Nullable Entry committed;
    private long committedIndex;
    private long compactTo = 1;
    private long compacted = 1;

    /** How many of the writes have found the disk full. */
    private int refused;

    /** The job of {@link #runUntilItFits} that has found the disk full. */
    private @Nullable Job postponed;

    private Consumer<FileCheck> checked = _ -> {};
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
     * of the job's last write. {@code hardStatePersisted} gets it instead if only the hard state
     * fitted.
     */
    DiskQueue(
            Ports ports, DiskWatch watch, LongConsumer persisted, LongConsumer hardStatePersisted) {
        this.watch = watch;
        this.ports = ports;
        this.persisted = persisted;
        this.hardStatePersisted = hardStatePersisted;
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

    /** Returns whether work is queued for which the disk had no space. */
    boolean waitsForSpace() {
        return refused > 0 || postponed != null;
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
        if (!busy && isUsable() && (writes.size() > refused || !reads.isEmpty() || mayCompact())) {
            if (watch.wantsTiming()) {
                startTiming();
            } else {
                startWork();
            }
        }
    }

    /** A probe that fails is not repeated, so that it cannot keep the writes waiting. */
    private void startTiming() {
        attempt(false, watch::timed, () -> {
            ports.storage().probe();
            return watch::timed;
        });
    }

    /** A log that has yet to be replaced stays whole, because the snapshot may not fit its end. */
    private boolean mayCompact() {
        return compactTo > compacted && writes.stream().allMatch(write -> write.reset() == null);
    }

    private void startWork() {
        long bytes = queuedBytes();
        boolean compact = mayCompact();
        long firstIndex = compact
                ? Math.min(compactTo, ports.space().indexAfterOldest(2 * bytes))
                : compacted;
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
            boolean stored = nextWrites.isEmpty() || tryPersist(nextWrites);
            Runnable outcome =
                    stored ? () -> stored(nextWrites, bytes) : storeHardState(nextWrites);
            if (stored) {
                report.run();
            }
            if (compact) {
                ports.storage().compact(firstIndex);
            }
            return () -> {
                found.forEach(Runnable::run);
                compacted = firstIndex;
                outcome.run();
            };
        });
    }

    /** Runs on the disk thread, and returns false if the disk is full. */
    private boolean tryPersist(List<Write> batch) {
        try {
            ports.storage().persist(batch);
            return true;
        } catch (StorageFailure failure) {
            if (!failure.isFull()) {
                throw failure;
            }
            return false;
        }
    }

    private void stored(List<Write> batch, long bytes) {
        refused = 0;
        if (!batch.isEmpty()) {
            watch.synced(bytes);
            persisted.accept(batch.getLast().id());
        }
    }

    /**
     * Stores the term and vote of writes that do not fit, because the node is silent until then.
     * Runs on the disk thread, and returns the callback that queues the rest again.
     */
    private Runnable storeHardState(List<Write> batch) {
        Write all = Write.merge(batch);
        boolean stored = all.hardState() != null && tryPersist(List.of(all.beforeLog()));
        return () -> {
            writes.addAll(
                    0, stored ? batch.stream().map(Write::withoutHardState).toList() : batch);
            refused = batch.size();
            if (stored) {
                hardStatePersisted.accept(all.id());
            }
        };
    }

    private long queuedBytes() {
        long bytes = 0;
        for (Write write : writes) {
            for (Entry entry : write.entries()) {
                bytes += entry.length();
            }
        }
        return bytes;
    }

    /**
     * Returns whether {@link #idle} should be called. This is the case if no job is running and the
     * storage has housekeeping to do: recording that the last writes were fsynced or committed, or
     * checking whether a full disk has space again.
     */
    boolean wantsIdle() {
        return !busy && isUsable() && (dirty || waitsForSpace() || ports.space().isFull());
    }

    void idle(boolean hasLog) {
        if (postponed != null) {
            runUntilItFits(postponed);
        } else if (waitsForSpace()) {
            startWork();
        } else {
            tidyUp(hasLog);
        }
    }

    private void tidyUp(boolean hasLog) {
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
            attempt(isCheckDue(), () -> {}, this::probeIdleDisk);
        }
    }

    /** Does the same for a node without a log, which has no files to check. */
    void probeWithoutLog() {
        if (watch.wantsProbe()) {
            run(this::probeIdleDisk);
        }
    }

    private Runnable probeIdleDisk() {
        ports.storage().idle();
        ports.storage().probe();
        return () -> watch.synced(0);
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

    /** Works like {@link #run}, but has {@link #idle} repeat the job while the disk is full. */
    void runUntilItFits(Job job) {
        run(() -> {
            try {
                Runnable outcome = job.run();
                return () -> {
                    postponed = null;
                    outcome.run();
                };
            } catch (StorageFailure failure) {
                if (!failure.isFull()) {
                    throw failure;
                }
                return () -> postponed = job;
            }
        });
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
