package io.raftd.storage;

import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;

import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.SnapshotWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;

/** A test fixture that holds a snapshot as a peer would send it: metadata and file contents. */
record PeerSnapshot(Snapshot snapshot, byte[] bytes) {
    /**
     * Returns a snapshot that ends at {@code entry}. Its state comes from
     * {@link BlobMachine#after}.
     */
    static PeerSnapshot after(Entry entry) {
        return of(CLUSTER, point(entry), BlobMachine.after(entry));
    }

    static PeerSnapshot of(UUID cluster, SnapshotPoint point, StateMachine.View state) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            SnapshotWriter writer = new SnapshotWriter(bytes, cluster, point);
            state.writeTo(writer);
            return new PeerSnapshot(writer.end(), bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the metadata for a snapshot that ends at {@code entry}. It holds the cluster's first
     * configuration.
     */
    static SnapshotPoint point(Entry entry) {
        return new SnapshotPoint(
                entry.index(),
                entry.term(),
                entry.crc(),
                entry.clusterTimeMs(),
                entry.wallTimeMs(),
                1,
                ConfigurationCodec.decode(GENESIS.payload()));
    }

    String file() {
        return SnapshotHeader.file(snapshot.index(), snapshot.term());
    }
}
