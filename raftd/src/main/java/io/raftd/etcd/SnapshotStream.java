package io.raftd.etcd;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.Message;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.SnapshotResponse;
import io.raftd.files.SectorPadding;
import io.raftd.files.Sha256;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.SnapshotRead;
import io.raftd.protocol.wire.SnapshotTake;
import io.raftd.server.LocalRequests;
import io.raftd.text.Advice;

/**
 * Serves one Snapshot call of etcd's API. It takes a snapshot on this node and streams the file to
 * the client. The stream ends with the padding and checksum that etcd's clients expect
 * ({@link SectorPadding}).
 */
final class SnapshotStream implements RpcListener {
    private static final int CHUNK_BYTES = 128 << 10;

    private final EtcdCall call;
    private final Sha256 sha = new Sha256();
    private SnapshotInfo snapshot = SnapshotInfo.getDefaultInstance();
    private long offset;

    SnapshotStream(EtcdCall call) {
        this.call = call;
    }

    /**
     * Catches up with the leader, and then takes the snapshot. A node without a leader takes a
     * snapshot of its current state.
     */
    @Override
    public void onRequest(Message request) {
        Runnable take = () -> take(call.backend().status().log().appliedIndex());
        if (call.backend().hasLeader()) {
            call.catching(_ -> take.run()).whenCurrent(take);
        } else {
            take.run();
        }
    }

    /** Repeats a request for as long as the node is busy with snapshots and the client waits. */
    private void ask(Request request, LocalRequests.Receiver then) {
        EtcdCall patient = call.catching(error -> {
            if (error.isBusy() && call.rpc().isOpen()) {
                ask(request, then);
            } else {
                call.fail(error);
            }
        });
        patient.inspect(request, then);
    }

    private void take(long index) {
        ask(
                Request.newBuilder()
                        .setSnapshotTake(SnapshotTake.newBuilder().setEnough(index))
                        .build(),
                (response, _) -> {
                    snapshot = response.getSnapshotTaken();
                    onSpace();
                });
    }

    @Override
    public void onSpace() {
        if (call.rpc().isOpen() && call.rpc().hasSpace(CHUNK_BYTES)) {
            SnapshotRead.Builder read = SnapshotRead.newBuilder()
                    .setIndex(snapshot.getIndex())
                    .setTerm(snapshot.getTerm())
                    .setOffset(offset)
                    .setMaxBytes(CHUNK_BYTES);
            ask(Request.newBuilder().setSnapshotRead(read).build(), (_, body) -> send(body));
        }
    }

    private void send(byte[] chunk) {
        sha.update(chunk, 0, chunk.length);
        offset += chunk.length;
        call.rpc().send(response(chunk));
        if (offset < snapshot.getBytes() && chunk.length > 0) {
            onSpace();
        } else if (sha.hex().equals(snapshot.getDigest())) {
            call.reply(response(SectorPadding.append(sha, offset)));
        } else {
            call.fail(new RpcStatus(
                    RpcCode.DATA_LOSS,
                    Advice.join(
                            "raftd: this node's snapshot is damaged",
                            "save a snapshot from another node")));
        }
    }

    private SnapshotResponse response(byte[] blob) {
        return SnapshotResponse.newBuilder()
                .setHeader(call.backend().header())
                .setRemainingBytes(snapshot.getBytes() - offset)
                .setBlob(unsafeWrap(blob))
                .setVersion(RpcApi.ETCD_VERSION)
                .build();
    }
}
