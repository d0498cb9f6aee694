package io.raftctl.members;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.text.HostPort;
import io.raftd.text.Spelling;
import io.raftd.text.Step;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats the node ids, addresses and disk ids used by the {@code raftctl member}
 * commands. A disk id is the UUID of a node's data directory.
 */
public final class MemberArguments {

    private MemberArguments() {}

    /** Parses an address that the user typed, and checks that it is valid as a member's address. */
    static Endpoint address(String text) {
        return Endpoint.parseStored(Endpoint.parse(text).toString());
    }

    /**
     * If the name is an address, returns it as plain {@code HOST:PORT}, the form that the cluster's
     * configuration uses. Returns any other name unchanged.
     */
    public static String normalize(String name) {
        try {
            return name.contains(":") ? Endpoint.parse(name).toString() : name;
        } catch (IllegalArgumentException notAnAddress) {
            return name;
        }
    }

    /**
     * Returns the member with this name, or fails. The name is a node id, an address or
     * {@code ID/DISK}. The last form is a node id followed by the id of a data directory, and
     * distinguishes two members that have the same node id.
     */
    public static NodeView required(ClusterView view, String name) {
        NodeView node = view.member(name);
        if (node == null) {
            throw notFound(view, name);
        }
        return node;
    }

    /**
     * Converts a node id, an address or {@code ID/DISK} to the {@link Name} to send to the leader.
     * The id of a removed member is accepted. If the leader did not answer, {@code view} may be out
     * of date, so any well-formed node id is accepted.
     */
    static Name of(ClusterView view, String text) {
        List<NodeView> found = view.allCalled(text);
        if (found.isEmpty()) {
            checkUnlisted(view, text);
        }
        if (found.isEmpty() || text.equals(found.getFirst().id())) {
            return Name.newBuilder().setNode(text).build();
        }
        return found.size() == 1 ? exactly(found.getFirst()) : byId(found.getFirst());
    }

    private static void checkUnlisted(ClusterView view, String text) {
        if (text.contains(":") || text.contains("/")) {
            throw notFound(view, text);
        }
        if (!NodeId.isValid(text)) {
            throw Failure.usage("'" + text + "' is not a valid node id or address")
                    .withNext(Step.run("member", "list"));
        }
        if (view.leaderNode() != null
                && view.removed().stream().noneMatch(r -> r.id().equals(text))) {
            throw notFound(view, text);
        }
    }

    private static Failure notFound(ClusterView view, String text) {
        String similar = Spelling.closest(
                text, view.members().stream().map(NodeView::name).toList());
        return new Failure(ErrorCode.NOT_FOUND, "no member '" + text + "'")
                .withDetails(similar == null ? List.of() : List.of("did you mean " + similar + "?"))
                .withNext(Step.run("member", "list"));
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

    /** Returns whether an address that a node has reported is this one, in any spelling. */
    static boolean isAt(String reported, Endpoint address) {
        return HostPort.same(reported, address.toString());
    }

    /** Returns the member with this node id and disk id, or null. */
    static @Nullable NodeView find(ClusterView view, Name name) {
        return view.members().stream()
                .filter(node -> exactly(node).equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Describes the member as it would be in this role. */
    static MemberInfo info(NodeView node, boolean voter) {
        return MemberInfo.newBuilder()
                .setNode(node.name())
                .setDisk(disk(node.diskId()))
                .setAddress(node.address())
                .setVoter(voter)
                .build();
    }
}
