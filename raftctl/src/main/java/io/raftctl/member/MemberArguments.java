package io.raftctl.member;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.ChangeMembers.Name;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats the node ids, addresses and disk ids used by the {@code raftctl member}
 * commands. A disk id is the UUID of a node's data directory.
 */
final class MemberArguments {
    private static final int SHOWN_DISK = 8;

    private MemberArguments() {}

    /** Returns the text if it is a valid node id, or fails with a usage error. */
    static String id(String text) {
        try {
            return NodeId.parse(text);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
    }

    static Endpoint address(String text) {
        try {
            return Endpoint.parse(text);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Converts a node id, an address or {@code ID/DISK} to the {@link Name} to send to the leader.
     * A node id is accepted even if {@code view} does not list it, because the leader may know the
     * node as a new or removed member.
     */
    static Name of(ClusterView view, String text) {
        List<NodeView> found = view.allCalled(text);
        if (found.isEmpty() || text.equals(found.get(0).id())) {
            if (!NodeId.isValid(text)) {
                throw notFound(text);
            }
            return Name.newBuilder().setNode(text).build();
        }
        return found.size() == 1 ? exactly(found.get(0)) : byId(found.get(0));
    }

    private static Failure notFound(String text) {
        return text.indexOf(':') < 0 && text.indexOf('/') < 0 && !NodeId.isValid(text)
                ? Failure.usage("'" + text + "' is neither a node's id nor its address")
                : new Failure(ErrorCode.NOT_FOUND, "no member " + text);
    }

    private static Name byId(NodeView node) {
        return Name.newBuilder().setNode(String.valueOf(node.id())).build();
    }

    /** Returns a name that identifies the member by both node id and disk id. */
    static Name exactly(NodeView node) {
        return exactly(String.valueOf(node.id()), disk(node.diskId()));
    }

    static Name exactly(String id, ByteString disk) {
        return Name.newBuilder().setNode(id).setDisk(disk).build();
    }

    /** Converts a disk id from text to bytes. Null becomes an empty byte string. */
    static ByteString disk(@Nullable String diskId) {
        return diskId == null ? ByteString.EMPTY : Uuids.bytes(UUID.fromString(diskId));
    }

    /** Converts a disk id from bytes to text, or returns null if the length is wrong. */
    static @Nullable String diskId(ByteString disk) {
        return disk.size() == Uuids.BYTES ? Uuids.uuid(disk).toString() : null;
    }

    /**
     * Formats {@code ID/DISK} with a shortened disk id. {@link NodeView#isCalled} accepts this
     * form.
     */
    static String withDisk(@Nullable String id, @Nullable String diskId) {
        return id + (diskId == null ? "" : "/" + diskId.substring(0, SHOWN_DISK));
    }

    /** Formats a member, for example {@code n3 (voter, 127.0.0.1:7003)}. */
    static String described(ClusterView view, NodeView node) {
        boolean alone = view.allCalled(node.name()).size() == 1;
        return (alone ? node.name() : withDisk(node.id(), node.diskId())) + " ("
                + (node.isVoter() ? "voter" : "learner") + ", " + node.address() + ")";
    }
}
