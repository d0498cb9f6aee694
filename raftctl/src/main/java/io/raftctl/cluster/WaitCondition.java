package io.raftctl.cluster;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.MemberLookup;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Fitness;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import io.raftd.text.Spelling;
import io.raftd.text.Step;
import io.raftd.units.Quantities;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A condition that {@code raftctl wait} can wait for, such as {@code voter=n2}.
 *
 * @param name the part before the equals sign
 * @param node the node that the condition is about, or null
 * @param unmet the phrase to report if the condition is false, such as "n2 is not a voter"
 */
public record WaitCondition(
        String name, @Nullable String node, String unmet, Predicate<ClusterView> predicate) {
    public static final String HEALTHY = "healthy";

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
    public static WaitCondition parse(String text, boolean all, @Nullable String node) {
        int equals = text.indexOf('=');
        String name =
                (equals < 0 ? text : text.substring(0, equals)).strip().toLowerCase(Locale.ROOT);
        String value = equals < 0 ? "" : text.substring(equals + 1).strip();
        if (name.equals("leader") || name.equals(HEALTHY) ? equals >= 0 : value.isEmpty()) {
            throw invalid(text, name, value);
        }
        return switch (name) {
            case "leader" -> new WaitCondition(name, null, "no leader", WaitCondition::hasLeader);
            case HEALTHY ->
                new WaitCondition(
                        name, null, "the cluster is not healthy", WaitCondition::isHealthy);
            case "voter" ->
                new WaitCondition(name, value, value + " is not a voter", isVoter(value));
            case "member-count" -> {
                long count = number(name, value);
                String unmet = "the cluster does not have " + Phrases.count(count, "member");
                yield new WaitCondition(
                        name, null, unmet, view -> view.members().size() == count);
            }
            case "applied" -> {
                long index = number(name, value);
                String who = all ? "at least one member" : node == null ? "the leader" : node;
                yield new WaitCondition(
                        name,
                        node,
                        who + " has not applied index " + index,
                        view -> hasApplied(subjects(view, all, node), index));
            }
            case "caught-up" ->
                new WaitCondition(name, value, value + " has not caught up", new CaughtUp(value));
            default -> throw invalid(text, name, value);
        };
    }

    /** A leader that is too busy to report its status counts, because its followers name it. */
    private static boolean hasLeader(ClusterView view) {
        NodeView leader = view.leader() == null ? null : view.member(view.leader());
        return leader != null && (leader.isReachable() || leader.isBusy());
    }

    /**
     * Returns whether the cluster is healthy. Warnings about disk space, memory, backups or TLS are
     * ignored, because waiting cannot fix them.
     */
    private static boolean isHealthy(ClusterView view) {
        return Assessment.of(view).reasons().stream()
                .allMatch(problem -> problem.code().isLasting());
    }

    /** Returns the condition {@code caught-up=NAME}. It remembers its target, so use it once. */
    public static Predicate<ClusterView> caughtUp(String name) {
        return new CaughtUp(name);
    }

    public boolean holds(ClusterView view) {
        return predicate.test(view);
    }

    private static Predicate<ClusterView> isVoter(String name) {
        return view -> {
            NodeView node = view.member(name);
            return view.leader() != null
                    && !view.joint()
                    && node != null
                    && node.isVoter()
                    && !MemberLookup.hasLostDisk(view, node);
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

    private static long number(String name, String value) {
        String condition = "condition '" + name + "=" + value + "'";
        long number;
        try {
            number = Quantities.integer(value);
        } catch (InvalidInputException e) {
            throw e.at(condition);
        }
        if (number < 0) {
            throw Failure.usage(condition + ": " + value + " is negative")
                    .withNext("use 0 or more, such as " + name + "=3");
        }
        return number;
    }

    private static Failure invalid(String text, String name, String value) {
        List<String> names = FORMS.stream().map(form -> form.split("=", 2)[0]).toList();
        String meant = Spelling.closest(name, names);
        Failure unknown = Failure.usage("no condition '" + text + "'");
        if (meant == null) {
            return unknown.withNext(Phrases.or(FORMS));
        }
        String form = FORMS.get(names.indexOf(meant));
        boolean hasValue = !form.equals(meant);
        Failure failure = meant.equals(name)
                ? Failure.usage(
                        "condition '" + text + (hasValue ? "' needs a value" : "' takes no value"))
                : unknown;
        return failure.withNext(
                Step.run("wait", hasValue && !value.isEmpty() ? meant + "=" + value : form));
    }

    /**
     * The condition that a node is fit, and has stored and applied a target index. The target is
     * the leader's commit index at the first poll that both the leader and the node answer. Later
     * writes do not move the target.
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
            Status own = node.status();
            // A leader's own progress includes the entries that it has yet to store.
            return progress != null
                    && own.getDurableIndex() >= target
                    && view.fitness(node) == Fitness.FIT
                    && progress.matchIndex() >= target
                    && own.getAppliedIndex() >= target;
        }
    }
}
