package io.raftd.disk;

import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.SnapshotWork;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Throttles snapshot I/O so that it does not slow down writes to the Raft log.
 *
 * <p>The thread that writes a snapshot pauses after each MiB. The pause depends on how long the
 * log's disk thread was busy while that MiB was written: it lasts {@value #WRITE_FACTOR} times as
 * long. The thread pauses in the same way between the chunks that it reads from a snapshot. For
 * reads the factor is only {@value #READ_FACTOR}, because a peer or client is waiting for the data.
 * A pause ends as soon as the log is idle. Under a light load there is none, because the clients
 * then hardly wait for the log. A snapshot for which entries would have to wait is written at full
 * speed too.
 *
 * <p>A client may download a snapshot while it is written, which adds to the work for each MiB. So
 * each MiB that a client has read doubles one of the writer's pauses. The reads do not pause.
 */
public final class PacedSnapshots implements SnapshotStore {
    private static final int STEP = 1 << 20;
    private static final int WRITE_FACTOR = 19;
    private static final int READ_FACTOR = 9;

    /** The longest pause, in ns. This limit keeps a pause from delaying a shutdown for long. */
    private static final long MAX_PAUSE = 500_000_000;

    /** The time without work after which the log counts as idle, in ns. */
    private static final long IDLE = 10_000_000;

    /** A load is light if the log was busy for less than this part of the last period. */
    private static final int LIGHT_DIVISOR = 8;

    private static final long PERIOD = 200_000_000;

    private final SnapshotStore snapshots;
    private final LongConsumer pause;
    private final LongSupplier busy;
    private final LongSupplier clock;

    /** When the current period began, and the log's total busy time then, in ns. */
    private long periodAt;

    private long periodBusy;
    private boolean light;

    /** The total busy time of the log's disk thread, in ns, as of the previous {@link #read}. */
    private long lastRead;

    /** The bytes that clients have read of the unfinished snapshot, and no pause has paid for. */
    private final AtomicLong downloaded = new AtomicLong();

    /**
     * Wraps a snapshot store.
     *
     * @param pause pauses the calling thread for at most the given number of ns
     * @param busy supplies the total busy time of the log's disk thread, in ns
     * @param clock supplies the time, in ns
     */
    public PacedSnapshots(
            SnapshotStore snapshots, LongConsumer pause, LongSupplier busy, LongSupplier clock) {
        this.clock = clock;
        periodAt = clock.getAsLong();
        this.snapshots = snapshots;
        this.pause = pause;
        this.busy = busy;
    }

    @Override
    public Snapshot write(SnapshotPoint point, StateMachine.View state) throws IOException {
        downloaded.set(0);
        return snapshots.write(point, new StateMachine.View() {
            @Override
            public void writeTo(OutputStream out) throws IOException {
                state.writeTo(new PacedOutput(out, state));
            }

            @Override
            public long estimatedBytes() {
                return state.estimatedBytes();
            }
        });
    }

    /** An output stream that pauses after each MiB. */
    private final class PacedOutput extends FilterOutputStream {
        private final StateMachine.View state;
        private long since = busy.getAsLong();
        private int written;

        PacedOutput(OutputStream out, StateMachine.View state) {
            super(out);
            this.state = state;
        }

        @Override
        public void write(int b) throws IOException {
            out.write(b);
            advance(1);
        }

        @Override
        public void write(byte[] b, int offset, int length) throws IOException {
            out.write(b, offset, length);
            advance(length);
        }

        private void advance(int bytes) {
            written += bytes;
            if (written >= STEP) {
                boolean followed = downloaded.getAndUpdate(n -> n < STEP ? n : n - STEP) >= STEP;
                if (!state.isUrgent()) {
                    yieldToLog(followed ? 2 * WRITE_FACTOR : WRITE_FACTOR, since);
                }
                written = 0;
                since = busy.getAsLong();
            }
        }
    }

    /** A period that began before the current job says nothing about the present load. */
    private boolean isLoadLight() {
        long elapsed = clock.getAsLong() - periodAt;
        if (elapsed >= PERIOD) {
            long worked = busy.getAsLong() - periodBusy;
            light = elapsed < 2 * PERIOD && worked < elapsed / LIGHT_DIVISOR;
            periodAt += elapsed;
            periodBusy += worked;
        }
        return light;
    }

    private void yieldToLog(int times, long since) {
        if (isLoadLight()) {
            return;
        }
        long before = since;
        long now = busy.getAsLong();
        for (long left = Math.min(MAX_PAUSE, times * (now - since));
                left > 0 && now > before;
                left -= IDLE) {
            pause.accept(Math.min(left, IDLE));
            before = now;
            now = busy.getAsLong();
        }
    }

    /**
     * Pauses, then reads a chunk. There is no pause before the first chunk, because earlier log
     * writes did not compete with this transfer.
     */
    @Override
    public byte[] read(Snapshot snapshot, long offset, int maxBytes) throws IOException {
        if (offset > 0) {
            yieldToLog(READ_FACTOR, lastRead);
        }
        lastRead = busy.getAsLong();
        return snapshots.read(snapshot, offset, maxBytes);
    }

    @Override
    public byte[] readUnfinished(SnapshotPoint point, long offset, int length) throws IOException {
        byte[] bytes = snapshots.readUnfinished(point, offset, length);
        downloaded.addAndGet(bytes.length);
        return bytes;
    }

    @Override
    public Unstored measure(SnapshotPoint point, StateMachine.View state) throws IOException {
        return snapshots.measure(point, state);
    }

    @Override
    public void verify(Snapshot snapshot) throws IOException {
        snapshots.verify(snapshot);
    }

    @Override
    public long staged(Snapshot snapshot) throws IOException {
        return snapshots.staged(snapshot);
    }

    @Override
    public long stage(Snapshot snapshot, long offset, byte[] bytes) throws IOException {
        return snapshots.stage(snapshot, offset, bytes);
    }

    @Override
    public long stageUpload(Snapshot snapshot, long offset, byte[] bytes, StateMachine reader)
            throws IOException {
        return snapshots.stageUpload(snapshot, offset, bytes, reader);
    }

    @Override
    public boolean discardForeign(UUID cluster) throws IOException {
        return snapshots.discardForeign(cluster);
    }

    @Override
    public void check(Snapshot snapshot, StateMachine reader, boolean keep) throws IOException {
        snapshots.check(snapshot, reader, keep);
    }

    @Override
    public boolean keepStaged(Snapshot snapshot, UUID cluster, StateMachine reader)
            throws IOException {
        return snapshots.keepStaged(snapshot, cluster, reader);
    }

    @Override
    public void endCheck() {
        snapshots.endCheck();
    }

    @Override
    public long historyBytes(Snapshot snapshot) throws IOException {
        return snapshots.historyBytes(snapshot);
    }

    @Override
    public byte[] readHistory(Snapshot snapshot, long back, int maxBytes) throws IOException {
        return snapshots.readHistory(snapshot, back, maxBytes);
    }

    @Override
    public boolean stageHistory(Snapshot snapshot, long back, byte[] bytes) throws IOException {
        return snapshots.stageHistory(snapshot, back, bytes);
    }

    @Override
    public StateMachine load(Snapshot snapshot, StateMachine reader) {
        return snapshots.load(snapshot, reader);
    }

    @Override
    public boolean install(Snapshot snapshot, StateMachine reader, boolean wasRight)
            throws IOException {
        return snapshots.install(snapshot, reader, wasRight);
    }

    @Override
    public void retain(List<Snapshot> some) throws IOException {
        snapshots.retain(some);
    }

    @Override
    public @Nullable SnapshotWork work() {
        return snapshots.work();
    }
}
