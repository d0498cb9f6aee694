package io.raftctl.backup;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.offline.ArchiveSource;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.SnapshotRead;

/** Reads the snapshots and the committed entries of a running node. */
public final class RemoteArchive implements ArchiveSource {
    private static final int PAGE_BYTES = 1 << 20;

    private final RemoteSnapshots node;

    /** The first index to read from the log itself, because the archive ends before it. */
    private long uncommitted = Long.MAX_VALUE;

    public RemoteArchive(RemoteSnapshots node) {
        this.node = node;
    }

    /** Returns a source that also has the entries that are not known to be committed. */
    public static RemoteArchive withWholeLog(RemoteSnapshots node) {
        RemoteArchive whole = new RemoteArchive(node);
        whole.uncommitted = whole.retained().getLastIndex() + 1;
        return whole;
    }

    @Override
    public String node() {
        return node.node();
    }

    @Override
    public ArchiveListed retained() {
        return node.askAfterPause(request(ArchiveRead.newBuilder())).response().getArchive();
    }

    /** Waits until the node can serve the entry at this index. */
    void awaitStored(long index, ProgressReporter progress) {
        node.awaitApplied(index, progress);
        node.deadline().recordProgress();
        Request.Builder list = Request.newBuilder().setArchiveRead(ArchiveRead.newBuilder());
        while (node.ask(list).response().getArchive().getLastIndex() < index) {
            node.deadline()
                    .awaitRetry(new Failure(
                            ErrorCode.WAIT_TIMED_OUT, node() + " has not stored entry " + index));
        }
    }

    @Override
    public byte[] snapshot(long index, long offset) {
        return part(request(ArchiveRead.newBuilder()
                .setSnapshot(SnapshotRead.newBuilder()
                        .setIndex(index)
                        .setOffset(offset)
                        .setMaxBytes(PAGE_BYTES))));
    }

    @Override
    public byte[] records(long from) {
        LogRead.Builder read = LogRead.newBuilder().setFrom(from).setMaxBytes(PAGE_BYTES);
        return part(
                from < uncommitted
                        ? request(ArchiveRead.newBuilder().setLog(read))
                        : Request.newBuilder().setLogRead(read));
    }

    private byte[] part(Request.Builder read) {
        try {
            ByteString body = node.askAfterPause(read).body();
            if (body.isEmpty()) {
                throw new Failure(ErrorCode.CORRUPT, node() + " sent no data")
                        .withNext(RemoteSnapshots.ANOTHER_NODE);
            }
            return body.toByteArray();
        } catch (Failure e) {
            throw e.code() == ErrorCode.NOT_FOUND ? e.withNext("run this command again") : e;
        }
    }

    private static Request.Builder request(ArchiveRead.Builder read) {
        return Request.newBuilder().setArchiveRead(read);
    }
}
