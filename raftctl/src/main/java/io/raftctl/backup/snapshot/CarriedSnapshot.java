package io.raftctl.backup.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.files.SnapshotFile;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftd.files.ByteMeters;
import io.raftd.protocol.wire.SnapshotFileInfo;
import io.raftd.protocol.wire.SnapshotInfo;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** A verified snapshot file that is to be uploaded to a node. It may be compressed. */
final class CarriedSnapshot {
    /** How much to skip at a time, so that the upload does not lapse while a file is unpacked. */
    private static final long MAX_SKIP = 64 << 20;

    private final RewindableFile file;
    private final Contents contents;
    private final SnapshotFileInfo description;
    private final @Nullable String whyUnfit;
    private @Nullable InputStream in;
    private long position;

    /** Reads and verifies the whole file. */
    CarriedSnapshot(RewindableFile file) throws IOException {
        this.file = file;
        SnapshotFile parsed = SnapshotFile.open(file.input().name(), file.rewind());
        contents = parsed.end();
        whyUnfit = parsed.whyUnfitForReplica();
        description = parsed.describe(contents);
    }

    String name() {
        return file.input().name();
    }

    /** Returns the argument with which another command would name this file. */
    String argument() {
        return file.input().path().toString();
    }

    String clusterId() {
        return contents.clusterId();
    }

    SnapshotFileInfo description() {
        return description;
    }

    SnapshotInfo info() {
        return SnapshotInfo.newBuilder()
                .setIndex(contents.index())
                .setTerm(contents.term())
                .setBytes(contents.fileBytes())
                .setDigest(contents.checksum())
                .build();
    }

    /** Returns why every node would refuse the state in this file, or null. */
    @Nullable
    String whyUnfit() {
        return whyUnfit;
    }

    /** Returns the bytes at an offset. There are none at the end, or if the offset is far ahead. */
    ByteString read(long offset, int maxBytes) throws IOException {
        long left = contents.fileBytes() - offset;
        if (left <= 0) {
            return ByteString.EMPTY;
        }
        if (in == null || offset < position) {
            in = file.rewind(ByteMeters.NONE);
            position = 0;
        }
        long skipped = Math.min(offset - position, MAX_SKIP);
        in.skipNBytes(skipped);
        position += skipped;
        byte[] bytes = new byte[position < offset ? 0 : (int) Math.min(left, maxBytes)];
        if (in.readNBytes(bytes, 0, bytes.length) < bytes.length) {
            throw new IOException("it was truncated");
        }
        position += bytes.length;
        return UnsafeByteOperations.unsafeWrap(bytes);
    }
}
