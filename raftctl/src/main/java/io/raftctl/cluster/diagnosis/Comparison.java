package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Past;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Two polls that are far enough apart to show whether a condition lasts. */
record Comparison(ClusterView first, ClusterView now, long elapsedMs) {
    /** Returns a rule that finds nothing unless the view has an old enough poll in its past. */
    static Rule rule(Function<Comparison, List<Finding>> check) {
        return view -> {
            List<Past.Earlier> polls = view.past().polls();
            if (polls.isEmpty() || !polls.getFirst().isOldEnough()) {
                return List.of();
            }
            return check.apply(new Comparison(
                    polls.getFirst().view(), view, polls.getFirst().ageMs()));
        };
    }

    /** Returns the view and all its earlier polls, oldest first. */
    static List<ClusterView> allPolls(ClusterView view) {
        return Stream.concat(view.past().polls().stream().map(Past.Earlier::view), Stream.of(view))
                .toList();
    }

    /** Returns the members that answered the last poll. */
    List<Answer> members() {
        return Answer.members(now);
    }

    /** Returns the leader's status in the last poll, or null. */
    @Nullable
    Status leader() {
        NodeView leader = now.leaderNode();
        return leader == null ? null : leader.status();
    }

    /** Returns the node with the same id and disk in the first poll, or null. */
    @Nullable
    NodeView before(NodeView replica) {
        return first.nodes().stream()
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
