package io.raftd.node;

import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.SnapshotWork;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A snapshot store for tests that need no snapshots. Every read and write throws IOException. */
public class NoSnapshots implements SnapshotStore {
    private static IOException none() {
        return new IOException("no snapshots here");
    }

    @Override
    public Snapshot write(SnapshotPoint point, StateMachine.View state) throws IOException {
        throw none();
    }

    @Override
    public byte[] read(Snapshot snapshot, long offset, int maxBytes) throws IOException {
        throw none();
    }

    @Override
    public byte[] readUnfinished(SnapshotPoint point, long offset, int length) throws IOException {
        throw none();
    }

    @Override
    public Unstored measure(SnapshotPoint point, StateMachine.View state) throws IOException {
        throw new AssertionError("no file is lost");
    }

    @Override
    public void verify(Snapshot snapshot) throws IOException {
        throw none();
    }

    @Override
    public long staged(Snapshot snapshot) throws IOException {
        throw none();
    }

    @Override
    public long stage(Snapshot snapshot, long offset, byte[] bytes) throws IOException {
        throw none();
    }

    @Override
    public long stageUpload(Snapshot snapshot, long offset, byte[] bytes, StateMachine reader)
            throws IOException {
        throw none();
    }

    @Override
    public boolean discardForeign(UUID cluster) {
        return false;
    }

    @Override
    public void check(Snapshot snapshot, StateMachine reader, boolean keep) {}

    @Override
    public boolean keepStaged(Snapshot snapshot, UUID cluster, StateMachine reader)
            throws IOException {
        throw none();
    }

    @Override
    public void endCheck() {}

    @Override
    public long historyBytes(Snapshot snapshot) {
        return 0;
    }

    @Override
    public byte[] readHistory(Snapshot snapshot, long back, int maxBytes) {
        return new byte[0];
    }

    @Override
    public boolean stageHistory(Snapshot snapshot, long back, byte[] bytes) {
        return false;
    }

    @Override
    public StateMachine load(Snapshot snapshot, StateMachine reader) {
        throw new UncheckedIOException(none());
    }

    @Override
    public boolean install(Snapshot snapshot, StateMachine reader, boolean wasRight)
            throws IOException {
        throw none();
    }

    @Override
    public void retain(List<Snapshot> some) throws IOException {}

    @Override
    public @Nullable SnapshotWork work() {
        return null;
    }
}
