package io.raftctl.snapshot;

import io.raftctl.backup.RemoteSnapshots;
import io.raftctl.backup.TransferMeter;
import io.raftctl.cli.ProgressReporter;
import io.raftd.protocol.wire.SnapshotInfo;

import java.io.InputStream;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A stream that downloads a snapshot from a node in chunks. Each chunk is also passed to a
 * consumer, so the caller can verify the snapshot while saving it.
 */
final class SnapshotDownload extends InputStream {
    private final RemoteSnapshots snapshots;
    private final SnapshotInfo snapshot;
    private final Consumer<byte[]> to;
    private final ProgressReporter progress;
    private final TransferMeter meter;
    private byte[] part = {};
    private int at;

    /** The number of bytes received so far. */
    private long done;

    SnapshotDownload(
            RemoteSnapshots snapshots,
            SnapshotInfo snapshot,
            Consumer<byte[]> to,
            ProgressReporter progress) {
        this.snapshots = snapshots;
        this.snapshot = snapshot;
        this.to = to;
        this.progress = progress;
        this.meter = new TransferMeter(progress, "Reading " + snapshots.name());
        meter.start(0);
    }

    @Override
    public int read() {
        return hasMore() ? part[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] b, int from, int length) {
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

    private boolean hasMore() {
        if (at == part.length && done < snapshot.getBytes()) {
            part = snapshots.read(snapshot, done, progress);
            at = 0;
            to.accept(part);
            done += part.length;
            meter.show(done, snapshot.getBytes());
        }
        return at < part.length;
    }
}
