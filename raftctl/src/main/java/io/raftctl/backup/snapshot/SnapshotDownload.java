package io.raftctl.backup.snapshot;

import io.raftctl.cli.ProgressReporter;
import io.raftctl.storage.remote.RemoteSnapshots;
import io.raftd.protocol.wire.SnapshotInfo;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/**
 * A stream that downloads a snapshot from a node in chunks. Each chunk is also passed to a sink, so
 * the caller can verify the snapshot while saving it. If the node is still writing the snapshot,
 * the stream follows it, and ends only when the node has stored it.
 */
final class SnapshotDownload extends InputStream {
    /** Receives the chunks in order. */
    interface Sink {
        void write(byte[] chunk) throws IOException;
    }

    private final RemoteSnapshots snapshots;
    private final Sink to;

    private final ProgressReporter.Transfer meter;
    private SnapshotInfo snapshot;
    private byte[] part = {};
    private int at;

    /** The number of bytes received so far. */
    private long done;

    SnapshotDownload(RemoteSnapshots snapshots, SnapshotInfo snapshot, Sink to) {
        this.snapshots = snapshots;
        this.snapshot = snapshot;
        this.to = to;

        this.meter = snapshots.job().progress().transfer("Reading " + snapshots.name());
    }

    /** Returns the digest that the node has given. Call this at the end of the stream. */
    String digest() {
        return snapshot.getDigest();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? part[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] b, int from, int length) throws IOException {
        Objects.checkFromIndexSize(from, length, b.length);
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int n = Math.min(length, part.length - at);
        System.arraycopy(part, at, b, from, n);
        at += n;
        return n;
    }

    private boolean hasMore() throws IOException {
        if (at == part.length
                && (done < snapshot.getBytes() || !RemoteSnapshots.isFinished(snapshot))) {
            RemoteSnapshots.Part next = snapshots.read(snapshot, done);
            snapshot = next.snapshot();
            part = next.bytes();
            at = 0;
            to.write(part);
            done += part.length;
            meter.show(done, snapshot.getBytes());
        }
        return at < part.length;
    }
}
