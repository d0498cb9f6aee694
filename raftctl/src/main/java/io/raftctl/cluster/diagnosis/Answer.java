package io.raftctl.cluster.diagnosis;

import com.google.protobuf.ByteString;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Status;

import java.util.List;
import java.util.stream.Stream;

/** A node that has answered, and its status. */
public record Answer(NodeView node, Status status) {
    /** Returns the members that have answered. */
    public static List<Answer> members(ClusterView view) {
        return of(view.members()).toList();
    }

    /** Returns the nodes that have answered with this cluster's id, including non-members. */
    public static List<Answer> own(ClusterView view) {
        String cluster = String.valueOf(view.clusterId());
        return of(view.nodes())
                .filter(answer -> id(answer.status().getCluster()).equals(cluster))
                .toList();
    }

    private static Stream<Answer> of(List<NodeView> nodes) {
        return nodes.stream()
                .flatMap(node ->
                        Stream.ofNullable(node.status()).map(status -> new Answer(node, status)));
    }

    /** Formats a UUID, or returns "none" if the bytes are not a UUID. */
    public static String id(ByteString id) {
        return id.size() == Uuids.BYTES ? String.valueOf(Uuids.uuid(id)) : "none";
    }

    public String name() {
        return node.name();
    }
}
