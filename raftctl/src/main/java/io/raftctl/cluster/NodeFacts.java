package io.raftctl.cluster;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.diagnosis.NodeStateText;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Status;
import io.raftd.text.LinkProblem;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node in words, for {@code member show} and the dashboard. A text is {@code -} if its value is
 * unknown.
 */
public interface NodeFacts {
    ClusterView cluster();

    NodeView view();

    /** Returns the text of the column STATE. */
    String state();

    long nowMs();

    /** Returns the time since the node last answered, or null if it never has. */
    @Nullable
    Long ageMs();

    @Nullable
    Number requestsPerSecond();

    @Nullable
    NodeActivity activity();

    default Details details() {
        return NodeDetails.of(this);
    }

    default String name() {
        return view().name();
    }

    /** Formats a field of the node's status. */
    default String field(Function<Status, @Nullable Object> field) {
        Status status = view().status();
        return ShortText.orNone(status == null ? null : field.apply(status));
    }

    default String role() {
        return ShortText.orNone(NodeStateText.role(cluster(), view()));
    }

    /** Returns true if this node is the leader and a quorum confirms its leadership. */
    default boolean isLeader() {
        return view().equals(cluster().leaderNode());
    }

    /** Returns the time since the leader heard from this follower, or null if that is unknown. */
    default @Nullable Long heardAgoMs() {
        NodeView.Progress progress = view().progress();
        return progress == null || isLeader() || !view().isReachable()
                ? null
                : progress.lastContactMs();
    }

    default String disk() {
        return field(status -> {
            Long bytes = NodeStateText.diskFree(status);
            return bytes == null ? null : Text.size(bytes);
        });
    }

    default String fsync() {
        return field(status ->
                status.hasForceP99Us() ? ShortText.micros((double) status.getForceP99Us()) : null);
    }

    /** Returns the node's failed peer connections, such as {@code n3: connection refused}. */
    default List<String> problems() {
        Status status = view().status();
        return status == null
                ? List.of()
                : WireAdvice.linkProblems(status).stream()
                        .map(LinkProblem::toString)
                        .toList();
    }

    /**
     * Returns the element of {@link #problems} that is about the given peer, or null if there is
     * none.
     */
    default @Nullable String problemWith(String peer) {
        return Stream.ofNullable(view().status())
                .flatMap(status -> WireAdvice.linkProblems(status).stream())
                .filter(problem -> problem.peer().equals(peer))
                .map(LinkProblem::toString)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns how much of a snapshot the node has received, or null if the node is not receiving a
     * snapshot.
     */
    default @Nullable String transfer() {
        NodeView.Transfer transfer = view().transfer();
        if (transfer == null || !view().isReachable()) {
            return null;
        }
        Long etaMs = transfer.etaMs();
        return Phrases.sizeOf(transfer.doneBytes(), transfer.totalBytes())
                + (etaMs == null
                        ? ""
                        : ", about " + Phrases.duration(Math.max(1, etaMs / 1000) * 1000)
                                + " left");
    }
}
