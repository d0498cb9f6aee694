package io.raftd.server.admin;

import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.node.port.Input.UploadSnapshot.Step;
import io.raftd.node.port.UploadStatus;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotConfirm;
import io.raftd.protocol.wire.SnapshotFileInfo;
import io.raftd.protocol.wire.SnapshotUpload;
import io.raftd.protocol.wire.SnapshotUploaded;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientRequest.Arrival;
import io.raftd.server.call.ClientRequest.Kind;
import io.raftd.server.call.ClientResponse;

import java.util.UUID;
import java.util.regex.Pattern;

/** Handles the requests with which an operator has a snapshot file confirmed and uploads it. */
public final class UploadRequests {
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");

    private UploadRequests() {}

    /** A snapshot file, as the client describes it. */
    private record Described(UUID cluster, Snapshot file) {
        static Described of(SnapshotFileInfo wire) {
            SnapshotPoint end = new SnapshotPoint(
                    wire.getIndex(),
                    wire.getTerm(),
                    wire.getChain(),
                    wire.getClusterTimeMs(),
                    wire.getWallTimeMs(),
                    wire.getConfigurationIndex(),
                    ConfigurationCodec.decode(wire.getConfiguration().toByteArray()));
            if (end.term() < 0 || end.clusterTimeMs() < 0 || wire.getBytes() <= 0) {
                throw new IllegalArgumentException("the file's term, time or size is out of range");
            }
            if (!SHA_256.matcher(wire.getDigest()).matches()) {
                throw new IllegalArgumentException("the file's digest is not a valid SHA-256 hash");
            }
            return new Described(
                    Uuids.uuid(wire.getCluster()),
                    new Snapshot(end, wire.getBytes(), wire.getDigest()));
        }
    }

    public static void confirm(Arrival arrival, SnapshotConfirm wire, Inbox inbox) {
        Described described = Described.of(wire.getFile());
        ClientRequest<Snapshot> pending = new ClientRequest<>(
                arrival, Kind.SNAPSHOT, _ -> ClientResponse.of(Response.newBuilder()));
        String member = wire.getMember().isEmpty() ? null : wire.getMember();
        pending.submit(
                inbox,
                new Input.ConfirmSnapshot(described.cluster, described.file, member, pending));
    }

    public static void upload(Arrival arrival, SnapshotUpload wire, byte[] body, Inbox inbox) {
        Described described = Described.of(wire.getFile());
        Step step = switch (wire.getStep()) {
            case PLAN -> Step.PLAN;
            case BEGIN -> Step.BEGIN;
            case CONTINUE -> Step.CONTINUE;
            case UNRECOGNIZED -> throw ClientResponse.unsupported("upload step");
        };
        ClientRequest<UploadStatus> pending =
                new ClientRequest<>(arrival, Kind.SNAPSHOT, UploadRequests::uploaded);
        pending.submit(
                inbox,
                new Input.UploadSnapshot(
                        described.cluster, described.file, step, wire.getOffset(), body, pending));
    }

    private static ClientResponse uploaded(UploadStatus status) {
        SnapshotUploaded.Builder wire = SnapshotUploaded.newBuilder()
                .setBytes(status.bytes())
                .setState(
                        switch (status.state()) {
                            case RECEIVING -> SnapshotUploaded.State.RECEIVING;
                            case KEPT -> SnapshotUploaded.State.KEPT;
                            case REACHED -> SnapshotUploaded.State.REACHED;
                        });
        if (status.work() != null) {
            wire.setPass(StatusReport.pass(status.work()));
        }
        return ClientResponse.of(Response.newBuilder().setSnapshotUploaded(wire));
    }
}
