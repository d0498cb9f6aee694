package io.raftctl.snapshot;

import io.raftctl.cli.AtomicFile;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.output.Text;
import io.raftd.protocol.wire.SnapshotInfo;

import java.io.InputStream;
import java.util.Objects;

/**
 * A stream that downloads a snapshot from a node in chunks. Each chunk is also written to a file,
 * so the caller can verify the snapshot while saving it.
 */
final class SnapshotDownload extends InputStream {
    private final RemoteSnapshots snapshots;
    private final SnapshotInfo snapshot;
    private final AtomicFile to;
    private final ProgressReporter progress;
    private byte[] part = {};
    private int at;

    /** The number of bytes received so far. */
    private long done;

    SnapshotDownload(
            RemoteSnapshots snapshots,
            SnapshotInfo snapshot,
            AtomicFile to,
            ProgressReporter progress) {
        this.snapshots = snapshots;
        this.snapshot = snapshot;
        this.to = to;
        this.progress = progress;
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
            part = snapshots.read(snapshot, done);
            at = 0;
            to.write(part);
            done += part.length;
            long left = snapshot.getBytes() - done;
            if (left > 0) {
                progress.show(
                        done,
                        snapshot.getBytes(),
                        snapshots.name(snapshot) + ", " + Text.size(left) + " left");
            }
        }
        return at < part.length;
    }
}
