package io.raftctl.cluster;

import io.raftctl.cli.Failure;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Reason;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A condition that {@code raftctl wait} can wait for, such as {@code voter=n2}.
 *
 * @param text the condition as typed on the command line
 */
public record WaitCondition(String text, Predicate<ClusterView> predicate) {
    static final String HEALTHY = "healthy";

    /** The supported conditions. Upper-case words are placeholders. */
    public static final List<String> FORMS =
            List.of("leader", HEALTHY, "voter=ID", "member-count=N", "applied=N", "caught-up=ID");

    /**
     * Parses a condition.
     *
     * @param all whether {@code applied=N} must hold on all members
     * @param node the node that {@code applied=N} checks, or null for the leader; ignored if
     *     {@code all} is set
     */
    static WaitCondition parse(String text, boolean all, @Nullable String node) {
        int equals = text.indexOf('=');
        String name = equals < 0 ? text : text.substring(0, equals);
        String value = equals < 0 ? "" : text.substring(equals + 1);
        if (name.equals("leader") || name.equals(HEALTHY) ? equals >= 0 : value.isEmpty()) {
            throw unknown(text);
        }
        return new WaitCondition(
                text,
                switch (name) {
                    case "leader" -> view -> view.leaderNode() != null;
                    case HEALTHY -> WaitCondition::isHealthy;
                    case "voter" -> isVoter(value);
                    case "member-count" -> {
                        long count = number(text, value);
                        yield view -> view.members().size() == count;
                    }
                    case "applied" -> {
                        long index = number(text, value);
                        yield view -> hasApplied(subjects(view, all, node), index);
                    }
                    case "caught-up" -> new CaughtUp(value);
                    default -> throw unknown(text);
                });
    }

    /**
     * Returns whether the cluster is healthy. Warnings about the size of the state machine are
     * ignored, because waiting cannot fix them.
     */
    private static boolean isHealthy(ClusterView view) {
        return view.reasons().stream().allMatch(r -> r.code() == Reason.Code.STATE_SIZE);
    }

    boolean holds(ClusterView view) {
        return predicate.test(view);
    }

    private static Predicate<ClusterView> isVoter(String name) {
        return view -> {
            NodeView node = view.member(name);
            return view.leader() != null && node != null && node.isVoter();
        };
    }

    private static List<NodeView> subjects(ClusterView view, boolean all, @Nullable String node) {
        if (all) {
            return view.members();
        }
        NodeView one = node == null ? view.leaderNode() : view.member(node);
        return one == null ? List.of() : List.of(one);
    }

    private static boolean hasApplied(List<NodeView> nodes, long index) {
        return !nodes.isEmpty()
                && nodes.stream()
                        .map(NodeView::status)
                        .allMatch(status -> status != null && status.getAppliedIndex() >= index);
    }

    private static long number(String text, String value) {
        try {
            long number = Long.parseLong(value);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw Failure.usage("condition '" + text + "': '" + value + "' is no whole number");
        }
        throw Failure.usage("condition '" + text + "': " + value + " < 0");
    }

    private static Failure unknown(String text) {
        return Failure.usage("condition '" + text + "' is none of " + String.join(", ", FORMS));
    }

    /**
     * The condition that a node has applied a target index and is not rebuilding its log. The
     * target is the leader's commit index. It is fixed the first time that both the leader and the
     * node answer a poll.
     */
    private static final class CaughtUp implements Predicate<ClusterView> {
        private final String name;
        private long target = -1;

        CaughtUp(String name) {
            this.name = name;
        }

        @Override
        public boolean test(ClusterView view) {
            NodeView leader = view.leaderNode();
            NodeView node = view.member(name);
            if (leader == null
                    || leader.status() == null
                    || node == null
                    || node.status() == null) {
                return false;
            }
            if (target < 0) {
                target = leader.status().getCommitIndex();
            }
            NodeView.Progress progress = node.progress();
            return progress != null
                    && progress.reachable()
                    && !node.isRebuilding()
                    && node.status().getAppliedIndex() >= target;
        }
    }
}
