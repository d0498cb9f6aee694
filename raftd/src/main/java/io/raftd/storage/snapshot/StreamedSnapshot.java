package io.raftd.storage.snapshot;

import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.FileOutput;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;

/**
 * Serves the bytes of a snapshot without a file. A view can only be written from its start, so each
 * reader has a thread that writes it into a pipe.
 */
final class StreamedSnapshot implements SnapshotStore.Unstored {
    private static final int MAX_READERS = 4;

    private final UUID cluster;
    private final StateMachine.View state;
    private final Snapshot snapshot;

    /** The pass that was used last is at the end. */
    private final List<Pass> passes = new ArrayList<>();

    /** Serializes the state once, and reports its bytes to {@code progress}. */
    StreamedSnapshot(
            UUID cluster, SnapshotPoint point, StateMachine.View state, IntConsumer progress)
            throws IOException {
        this.cluster = cluster;
        this.state = state;
        snapshot = write(point, new FileOutput((_, bytes) -> progress.accept(bytes.remaining())));
    }

    private Snapshot write(SnapshotPoint point, OutputStream out) throws IOException {
        SnapshotWriter writer = new SnapshotWriter(out, cluster, point);
        state.writeTo(writer);
        return writer.end();
    }

    @Override
    public Snapshot snapshot() {
        return snapshot;
    }

    @Override
    public byte[] read(long offset, int maxBytes) throws IOException {
        Pass nearest = passes.stream()
                .filter(each -> each.position <= offset)
                .max(Comparator.comparingLong(each -> each.position))
                .orElse(null);
        if (!passes.remove(nearest) && passes.size() == MAX_READERS) {
            passes.remove(0).end();
        }
        Pass pass = nearest == null ? new Pass() : nearest;
        passes.add(pass);
        return pass.read(offset, (int) Math.min(maxBytes, snapshot.bytes() - offset));
    }

    @Override
    public void close() {
        passes.forEach(Pass::end);
        passes.clear();
    }

    private static void inNewThread(Runnable job) {
        Thread thread = new Thread(job, "raftd-backup");
        thread.setDaemon(true);
        thread.start();
    }

    /** One run through the snapshot's bytes. */
    private final class Pass {
        private final Pipe pipe;
        private final CompletableFuture<Void> writer;
        private long position;

        Pass() throws IOException {
            pipe = Pipe.open();
            writer = CompletableFuture.runAsync(this::fill, StreamedSnapshot::inNewThread);
        }

        private void fill() {
            try (OutputStream out = Channels.newOutputStream(pipe.sink())) {
                write(snapshot.point(), out);
            } catch (IOException e) {
                if (pipe.source().isOpen()) {
                    throw new UncheckedIOException(e);
                }
            }
        }

        byte[] read(long offset, int length) throws IOException {
            DataInputStream in = new DataInputStream(Channels.newInputStream(pipe.source()));
            in.skipNBytes(offset - position);
            byte[] bytes = new byte[length];
            in.readFully(bytes);
            position = offset + length;
            return bytes;
        }

        void end() {
            try {
                pipe.source().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            writer.join();
        }
    }
}
