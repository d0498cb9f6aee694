package io.raftd.kv;

import io.raftd.kv.apply.Restores;
import io.raftd.kv.apply.StagedRestore;
import io.raftd.kv.history.HistorySnapshot;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.node.port.StateMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A store at one entry, which another thread writes in the {@link StateCodec} format. */
final class StoreSnapshot implements StateMachine.View {
    final KeySpace keys;
    final HistorySnapshot history;
    final Restores.@Nullable Restored restored;
    final @Nullable StagedRestore staging;
    final Sessions sessions;
    final long importedAt;
    final long digest;
    private final KeySpace live;
    private final AtomicBoolean urgent = new AtomicBoolean();
    private final Consumer<StoreSnapshot> closed;

    StoreSnapshot(KeyValueStore store, boolean withFiles, Consumer<StoreSnapshot> closed) {
        StagedRestore staged = store.restores().staging();
        this.closed = closed;
        live = store.keys();
        keys = live.pin();
        history = withFiles
                ? new HistorySnapshot(live.history())
                : new HistorySnapshot(live.history(), live.revision());
        restored = store.restores().last();
        importedAt = store.restores().importedAt();
        staging = staged == null ? null : staged.pin();
        sessions = store.sessions().fork();
        digest = store.digest() + history.digestChange();
    }

    /** Returns at most how much memory this holds that the store has let go. */
    long retainedBytes() {
        return keys.retainedBytes(live)
                + sessions.bytes()
                + (staging == null ? 0 : staging.table().tree().retainedBytes());
    }

    @Override
    public void hurry() {
        urgent.set(true);
    }

    @Override
    public boolean isUrgent() {
        return urgent.get();
    }

    @Override
    public boolean isReady() {
        return history.isReady();
    }

    @Override
    public long estimatedBytes() {
        return StateCodec.itemBytes(keys.table())
                + (staging == null ? 0 : StateCodec.itemBytes(staging.table()));
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        StateCodec.write(this, out);
        if (history.needsMark()) {
            history.mark(keys.index(), digest, keys.table().tree(), keys.tombstones());
        }
    }

    @Override
    public void close() {
        closed.accept(this);
        keys.unpin();
        history.close();
        if (staging != null) {
            staging.table().tree().unpin();
        }
    }
}
