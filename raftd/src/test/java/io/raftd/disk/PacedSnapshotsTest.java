package io.raftd.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.NoSnapshots;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link PacedSnapshots} inserts pauses while it reads or writes a snapshot. The more
 * time the Raft log spends on disk I/O, the longer the pauses are.
 */
class PacedSnapshotsTest {
    private static final int KIB = 1024;
    private static final long MS = 1_000_000;
    private static final Configuration MEMBERS =
            Configuration.of(List.of(new Member(new ReplicaId("n1", new UUID(1, 1)), "here:1")));
    private static final SnapshotPoint POINT = new SnapshotPoint(1, 1, 0, 0, 0, 1, MEMBERS);

    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private final List<Long> pauses = new ArrayList<>();
    private long busy;
    private long idle;
    private boolean loaded = true;

    /** A store that writes to memory. */
    private final class MemoryStore extends NoSnapshots {
        @Override
        public Snapshot write(SnapshotPoint point, StateMachine.View state) throws IOException {
            state.writeTo(file);
            return new Snapshot(point, file.size(), "d");
        }

        @Override
        public byte[] readUnfinished(SnapshotPoint point, long offset, int length) {
            return new byte[length];
        }

        @Override
        public byte[] read(Snapshot snapshot, long offset, int maxBytes) {
            return new byte[] {(byte) offset};
        }
    }

    /**
     * The store under test. Each simulated pause adds to the log's busy time. Busy time that
     * accrues during a pause must not lengthen the next pause.
     */
    private final PacedSnapshots paced = new PacedSnapshots(
            new MemoryStore(),
            time -> {
                pauses.add(time);
                busy += loaded ? time : 0;
            },
            () -> busy,
            () -> busy + idle);

    /**
     * Writes a snapshot of {@code kib} KiB. Each KiB adds {@code busyPerKib} ns to the log's busy
     * time.
     */
    private Snapshot write(int kib, long busyPerKib) throws IOException {
        return paced.write(POINT, out -> {
            for (int i = 0; i < kib; i++) {
                busy += busyPerKib;
                byte[] bytes = new byte[KIB];
                bytes[0] = (byte) i;
                out.write(bytes, 0, KIB - 1);
                out.write(bytes[0]);
            }
        });
    }

    private long paused() {
        return pauses.stream().mapToLong(Long::longValue).sum();
    }

    @Test
    void pauseEndsWhenTheLogFallsIdle() throws IOException {
        loaded = false;
        write(KIB, MS);
        assertThat(paused()).isEqualTo(10 * MS);
    }

    @Test
    void writesBytesUnchanged() throws IOException {
        assertThat(write(3000, 0).bytes()).isEqualTo(3000 * KIB);
        byte[] written = file.toByteArray();
        for (int i = 0; i < 3000; i++) {
            assertThat(written[i * KIB]).isEqualTo((byte) i);
            assertThat(written[(i + 1) * KIB - 1]).isEqualTo((byte) i);
        }
    }

    @Test
    void writePauseIsNineteenTimesLogBusyTime() throws IOException {
        write(3 * KIB + 1, MS / 100);
        long step = KIB * MS / 100;
        assertThat(paused()).isEqualTo(3 * 19 * step);
    }

    @Test
    void eachMibThatAClientReadsMeanwhileDoublesOnePause() throws IOException {
        paced.readUnfinished(POINT, 0, KIB * KIB);
        paced.write(POINT, out -> {
            paced.readUnfinished(POINT, 0, 2 * KIB * KIB);
            for (int i = 0; i < 5; i++) {
                busy += MS;
                out.write(new byte[KIB * KIB]);
            }
        });
        assertThat(paused()).isEqualTo((5 + 2) * 19 * MS);
    }

    @Test
    void writePauseIsAtMostHalfASecond() throws IOException {
        write(KIB, MS);
        assertThat(paused()).isEqualTo(500 * MS);
    }

    @Test
    void doesNotPauseWhileLogIsIdle() throws IOException {
        write(3 * KIB, 0);
        assertThat(pauses).isEmpty();
    }

    @Test
    void aSmallStateIsWrittenAtOnce() throws IOException {
        write(KIB - 1, MS);
        assertThat(pauses).isEmpty();
    }

    private void read(long offset) throws IOException {
        assertThat(paced.read(new Snapshot(POINT, KIB, "d"), offset, 1))
                .containsExactly((byte) offset);
    }

    @Test
    void readPauseIsNineTimesLogBusyTime() throws IOException {
        read(0);
        busy += MS;
        read(1);
        busy += 2 * MS;
        read(2);
        read(3);
        assertThat(paused()).isEqualTo(9 * 3 * MS);
    }

    @Test
    void lightLoadCausesNoPauseUntilItGrows() throws IOException {
        readBesideWrites(50 * MS, 10);
        pauses.clear();
        readBesideWrites(50 * MS, 100);
        assertThat(pauses).isEmpty();
        readBesideWrites(MS, 200);
        assertThat(pauses).isNotEmpty();
    }

    /** Reads chunks, each after a write to the log that takes 1 ms. */
    private void readBesideWrites(long gap, int chunks) throws IOException {
        loaded = false;
        for (int i = 0; i < chunks; i++) {
            idle += gap;
            busy += MS;
            read(1);
        }
    }

    @Test
    void readsFirstChunkWithoutPause() throws IOException {
        read(1);
        pauses.clear();
        busy += MS;
        read(0);
        assertThat(pauses).isEmpty();
    }

    @Test
    void readPauseIsAtMostHalfASecond() throws IOException {
        read(0);
        busy += 1000 * MS;
        read(1);
        assertThat(paused()).isEqualTo(500 * MS);
    }
}
