package io.raftctl.storage.files;

import io.raftd.kv.BulkState;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.MvccCommand;
import io.raftd.node.port.StateMachine.View;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.snapshot.SnapshotWriter;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * A snapshot for tests, made by applying a {@link SampleLog}.
 *
 * @param bytes the contents of the snapshot file
 */
public record SampleSnapshot(SnapshotInfo info, byte[] bytes) {
    /** Returns a snapshot of the default five-entry log. */
    public static SampleSnapshot small() {
        return of(new SampleLog(new UUID(3, 3)));
    }

    /** Returns the backup of a node that has lost its files, which leaves out the history. */
    public static SampleSnapshot fromMemory() {
        Configuration members = end(new SampleLog(new UUID(3, 3))).configuration();
        SampleLog log = new SampleLog(members.atLevel(Configuration.BASE_LEVEL));
        log.command(new MvccCommand.TrimHistory(1));
        log.put("k", "v");
        return of(log, end(log), KeyValueStore::viewOfMemory);
    }

    /** Returns a snapshot of the state after the whole log. */
    public static SampleSnapshot of(SampleLog log) {
        return of(log, end(log));
    }

    private static SnapshotPoint end(SampleLog log) {
        List<Entry> entries = log.entries();
        Entry last = entries.getLast();
        return new SnapshotPoint(
                last.index(),
                last.term(),
                last.crc(),
                last.clusterTimeMs(),
                last.wallTimeMs(),
                1,
                ConfigurationCodec.decode(entries.get(0).payload()));
    }

    /** Returns a snapshot of the state after the whole log, with {@code point} in its header. */
    static SampleSnapshot of(SampleLog log, SnapshotPoint point) {
        return of(log, point, KeyValueStore::view);
    }

    private static SampleSnapshot of(
            SampleLog log, SnapshotPoint point, Function<KeyValueStore, View> view) {
        KeyValueStore store = new KeyValueStore();
        log.entries().forEach(store::apply);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            SnapshotWriter writer = new SnapshotWriter(bytes, SampleLog.CLUSTER, point);
            view.apply(store).writeTo(writer);
            Snapshot snapshot = writer.end();
            return new SampleSnapshot(info(snapshot), bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a snapshot file whose values all end with {@code mark}. */
    public static void write(Path file, BulkState state, char mark) throws IOException {
        Entry genesis = new SampleLog(new UUID(3, 3)).entries().get(0);
        SnapshotPoint point = new SnapshotPoint(
                BulkState.INDEX, 1, 0, 0, 0, 1, ConfigurationCodec.decode(genesis.payload()));
        try (OutputStream out = Files.newOutputStream(file)) {
            SnapshotWriter writer = new SnapshotWriter(out, SampleLog.CLUSTER, point);
            state.writeTo(writer, mark);
            writer.end();
        }
    }

    private static SnapshotInfo info(Snapshot snapshot) {
        return SnapshotInfo.newBuilder()
                .setIndex(snapshot.index())
                .setTerm(snapshot.term())
                .setBytes(snapshot.bytes())
                .setDigest(snapshot.digest())
                .setWallTimeMs(snapshot.point().wallTimeMs())
                .build();
    }
}
