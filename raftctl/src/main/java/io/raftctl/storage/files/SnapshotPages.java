package io.raftctl.storage.files;

import io.raftctl.storage.entries.ArchiveSource;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.storage.file.FileInput;
import io.raftd.storage.snapshot.SnapshotReader;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/** Serves sequential reads of one snapshot from the pages of an {@link ArchiveSource}. */
final class SnapshotPages implements FileInput.Source {
    private final ArchiveSource source;
    private final SnapshotInfo snapshot;
    private final LongConsumer progress;
    private ByteBuffer page = ByteBuffer.allocate(0);

    private SnapshotPages(ArchiveSource source, SnapshotInfo snapshot, LongConsumer progress) {
        this.source = source;
        this.snapshot = snapshot;
        this.progress = progress;
    }

    /** Opens the snapshot. After each page, {@code progress} gets the bytes read so far. */
    static SnapshotReader open(ArchiveSource source, SnapshotInfo snapshot, LongConsumer progress)
            throws IOException {
        return new SnapshotReader(new FileInput(new SnapshotPages(source, snapshot, progress)));
    }

    @Override
    public int read(long position, ByteBuffer into) {
        if (!page.hasRemaining() && position < snapshot.getBytes()) {
            page = ByteBuffer.wrap(source.snapshot(snapshot.getIndex(), position));
            progress.accept(position + page.remaining());
        }
        int n = Math.min(page.remaining(), into.remaining());
        into.put(page.array(), page.position(), n);
        page.position(page.position() + n);
        return n;
    }
}
