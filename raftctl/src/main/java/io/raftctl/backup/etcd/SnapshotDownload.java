package io.raftctl.backup.etcd;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.storage.files.BoltFile;
import io.raftctl.storage.files.RewindableFile;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.client.GrpcStream;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.SnapshotRequest;
import io.raftd.etcd.wire.SnapshotResponse;
import io.raftd.text.Phrases;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Fetches the snapshot of a running etcd into a file in the directory {@code scratch}. */
record SnapshotDownload(Globals globals, Path scratch, FileChannel file) {
    static final String NAME = "etcd's snapshot";

    private static final String NOT_ETCD =
            "the source does not provide a snapshot in etcd's format";

    /** Returns null once the file is complete, or else why etcd gives no snapshot. */
    @Nullable
    String from(EtcdConnection etcd) {
        try {
            return etcd.attempt(this::fetch) ? null : NOT_ETCD;
        } catch (GrpcException e) {
            return switch (e.status().code()) {
                case PERMISSION_DENIED -> "etcd requires the role root to download a snapshot";
                case UNIMPLEMENTED -> NOT_ETCD;
                default -> throw EtcdSource.refused(e);
            };
        }
    }

    private boolean fetch(GrpcClient member) throws GrpcException, InterruptedException {
        // A member sends what it has. After a linearizable read, that is all that was committed.
        member.call(
                "/etcdserverpb.KV/Range",
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFrom(new byte[1]))
                        .setCountOnly(true)
                        .build(),
                RangeResponse.parser());
        Duration timeout = globals.timeout(EtcdOptions.TIMEOUT);
        try (GrpcStream<SnapshotResponse> stream =
                member.stream("/etcdserverpb.Maintenance/Snapshot", SnapshotResponse.parser())) {
            stream.send(SnapshotRequest.getDefaultInstance());
            stream.halfClose();
            long done = 0;
            for (SnapshotResponse part; (part = stream.next(timeout)) != null; ) {
                if (done == 0 && !BoltFile.startsLike(part.getBlob().toByteArray())) {
                    return false;
                }
                write(part.getBlob().asReadOnlyByteBuffer(), done);
                done += part.getBlob().size();
                long total = done + part.getRemainingBytes();
                globals.progress()
                        .showIfSlow(done, total, "Downloading: " + Phrases.sizeOf(done, total));
            }
            return done > 0;
        }
    }

    /** Ends the file with these bytes, which also drops what an earlier attempt has left. */
    private void write(ByteBuffer bytes, long offset) {
        try {
            file.truncate(offset).position(offset);
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        } catch (IOException e) {
            Failure.checkInterrupted();
            throw RewindableFile.cannotCopy(NAME, scratch, e);
        }
    }
}
