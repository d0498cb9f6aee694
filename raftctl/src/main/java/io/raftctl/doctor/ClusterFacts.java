package io.raftctl.doctor;

import io.raftctl.diagnosis.Answer;
import io.raftctl.events.CollectedEvents;
import io.raftctl.view.ClusterView;
import io.raftctl.view.NodeView;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.Objects;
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
    ClusterFacts {
        polls = List.copyOf(polls);
        clocks = List.copyOf(clocks);
    }

    ClusterView first() {
        return polls.getFirst().view();
    }

    ClusterView now() {
        return polls.getLast().view();
    }

    /** Returns the time between the first and the last poll. */
    long elapsedMs() {
        return polls.getLast().atMs() - polls.getFirst().atMs();
    }

    /** Returns the members that answered the last poll. */
    List<Answer> members() {
        return Answer.members(now());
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
}
