package io.raftd.raft;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.Ready.ReadGrant;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One node of a {@link TestCluster}. It connects a consensus core to a fake disk. It also records
 * which entries were applied and which reads were answered since the node last started.
 */
final class TestReplica {
    final ReplicaId id;
    final ManualDisk disk;
    final List<Entry> applied = new ArrayList<>();
    /** The results of reads, by read id. */
    final TreeMap<Long, ReadGrant> reads = new TreeMap<>();

    private final Settings settings;
    private final LongUnaryOperator randomness;
    private @Nullable Raft raft;

    TestReplica(ReplicaId id, ManualDisk disk, Settings settings, LongUnaryOperator randomness) {
        this.id = id;
        this.disk = disk;
        this.settings = settings;
        this.randomness = randomness;
        disk.whenInstalled(state -> {
            applied.clear();
            applied.addAll(state.entries());
        });
    }

    private boolean putBack;

    void start(long now) {
        StoredState stored = disk.stored();
        if (stored.snapshot() != null) {
            applied.addAll(disk.log().slice(1, stored.snapshot().index()));
        }
        raft = new Raft(id, settings, randomness, stored, now);
    }

    void crash(int doneWrites) {
        raft = null;
        disk.losePower(doneWrites);
        applied.clear();
        reads.clear();
    }

    /** Crashes the replica and discards its log. */
    void loseLog() {
        crash(0);
        disk.loseLog();
    }

    /** Crashes the replica and replaces its stored state with an older copy. */
    void putBack(HardState earlier, TermLog copy) {
        crash(0);
        disk.putBack(earlier, copy);
        putBack = true;
    }

    boolean wasPutBack() {
        return putBack;
    }

    boolean isUp() {
        return raft != null;
    }

    Raft raft() {
        return Objects.requireNonNull(raft, "the replica is down");
    }

    /** Returns the current role, which must have the given type. */
    <R extends Role> R role(Class<R> type) {
        return type.cast(raft().role());
    }

    /** Takes a snapshot of the applied state. */
    Snapshot takeSnapshot() {
        return disk.take(new TermLog(applied), applied.size());
    }

    Ready turn(long now, Consumer<Raft> input) {
        Raft up = raft();
        up.advance(now, now / 1_000_000);
        up.diskSpace().report(disk.full);
        input.accept(up);
        Ready ready = up.ready(true);
        disk.give(ready);
        disk.compact(up.firstIndex());
        applied.addAll(ready.committed());
        for (ReadGrant grant : ready.reads()) {
            if (reads.put(grant.read(), grant) != null) {
                throw new IllegalStateException("read " + grant.read() + " is answered twice");
            }
        }
        return ready;
    }
}
