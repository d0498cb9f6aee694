package io.raftctl.doctor;

import com.google.protobuf.ByteString;
import io.raftctl.events.CollectedEvents;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.NodeView.Membership;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The data that {@code raftctl doctor} collected from a cluster. It is the input of every check.
 *
 * @param timeMs the local time of the last poll, in milliseconds since the epoch
 * @param polls the results of polling the status of all nodes, oldest first. The first and the last
 *     poll are at least one second apart.
 * @param maxLag the largest acceptable lag of a voter, in entries
 */
record ClusterFacts(
        long timeMs,
        List<TimedView> polls,
        List<ClockOffset> clocks,
        CollectedEvents journals,
        long maxLag) {
    /** A node that answered, and its status. */
    record Answer(NodeView node, Status status) {
        String name() {
            return node.name();
        }
    }

    ClusterFacts {
        polls = List.copyOf(polls);
        clocks = List.copyOf(clocks);
    }

    ClusterView first() {
        return polls.get(0).view();
    }

    ClusterView now() {
        return polls.get(polls.size() - 1).view();
    }

    /** Returns the time between the first and the last poll. */
    long elapsedMs() {
        return polls.get(polls.size() - 1).atMs() - polls.get(0).atMs();
    }

    /** Returns the members that answered the last poll. */
    List<Answer> members() {
        return members(now());
    }

    static List<Answer> members(ClusterView view) {
        return answers(view).stream()
                .filter(answer -> answer.node().membership() != Membership.NONE)
                .toList();
    }

    /** Returns the nodes that answered with this cluster's id, including non-members. */
    static List<Answer> own(ClusterView view) {
        String cluster = String.valueOf(view.clusterId());
        return answers(view).stream()
                .filter(answer -> id(answer.status().getCluster()).equals(cluster))
                .toList();
    }

    /** Returns all nodes that answered the last poll. */
    List<Answer> answers() {
        return answers(now());
    }

    private static List<Answer> answers(ClusterView view) {
        List<Answer> answers = new ArrayList<>();
        for (NodeView node : view.nodes()) {
            if (node.status() != null) {
                answers.add(new Answer(node, node.status()));
            }
        }
        return answers;
    }

    /** Returns the leader's answer to the last poll, or null. */
    @Nullable
    Answer leader() {
        NodeView leader = now().leaderNode();
        return leader == null || leader.status() == null
                ? null
                : new Answer(leader, leader.status());
    }

    /**
     * Looks up the replica in the first poll, by node id and disk id. Returns null if not found.
     */
    @Nullable
    NodeView before(NodeView replica) {
        return first().nodes().stream()
                .filter(node -> Objects.equals(node.id(), replica.id())
                        && Objects.equals(node.diskId(), replica.diskId()))
                .findFirst()
                .orElse(null);
    }

    /** Returns the replica's status in the first poll, or null if it did not answer. */
    @Nullable
    Status statusBefore(NodeView replica) {
        NodeView before = before(replica);
        return before == null ? null : before.status();
    }

    /** Formats a UUID, or returns "none" if the bytes are not a UUID. */
    static String id(ByteString id) {
        UUID uuid = id.size() == Uuids.BYTES ? Uuids.uuid(id) : null;
        return uuid == null ? "none" : uuid.toString();
    }
}
