package io.raftctl.cluster;

import io.raftd.client.Contact.Obstacle;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.NodeAlarm;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Quorum;
import io.raftd.client.view.Reason;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the problems of a cluster for {@code status}, {@code health}, {@code doctor} and the
 * dashboard. The list is empty exactly when {@link ClusterSummary} says "healthy".
 */
public final class ClusterProblems {

    private ClusterProblems() {}

    /** Returns all problems, critical ones first. */
    public static List<ClusterProblem> of(ClusterView view) {
        return all(new ProblemAdvice(view));
    }

    /**
     * Returns all problems for a read-only dashboard. The advice names raftctl commands instead of
     * keyboard shortcuts. See {@link #forDashboard} for {@code silentMs}.
     */
    public static List<ClusterProblem> of(
            ClusterView view, Function<NodeView, @Nullable Long> silentMs) {
        return all(new ProblemAdvice(view, false, silentMs));
    }

    /**
     * Returns all problems, with advice that may name the dashboard's keyboard shortcuts.
     *
     * @param silentMs gives the time since a node last answered, or null if that is unknown
     */
    public static List<ClusterProblem> forDashboard(
            ClusterView view, Function<NodeView, @Nullable Long> silentMs) {
        return all(new ProblemAdvice(view, true, silentMs));
    }

    private static List<ClusterProblem> all(ProblemAdvice advice) {
        return Stream.concat(causes(advice).stream(), Stream.ofNullable(noSpare(advice.view())))
                .toList();
    }

    /**
     * Returns all problems except the warning that one more failure would stop all writes
     * ({@link #noSpare}). That warning is only a consequence of the other problems.
     */
    static List<ClusterProblem> causes(ClusterView view) {
        return causes(new ProblemAdvice(view));
    }

    private static List<ClusterProblem> causes(ProblemAdvice advice) {
        if (!advice.view().isAnswered()) {
            String message = "No node answers from here. The cluster may still serve others.";
            return List.of(new ClusterProblem(true, message, message, advice.noAnswer()));
        }
        return advice.view().reasons().stream()
                .sorted(Comparator.comparing(
                        reason -> Objects.requireNonNullElse(reason.node(), "")))
                .map(reason -> explain(advice, reason))
                .sorted(Comparator.comparing(problem -> !problem.critical()))
                .toList();
    }

    /**
     * Returns the problem, with advice, that corresponds to {@code reason}. A {@link Reason} says
     * why the cluster is not healthy.
     */
    public static ClusterProblem explain(ClusterView view, Reason reason) {
        return explain(new ProblemAdvice(view), reason);
    }

    private static ClusterProblem explain(ProblemAdvice advice, Reason reason) {
        ClusterView view = advice.view();
        String brief = capitalize(view, reason.message());
        NodeAlarm alarm = NodeAlarm.behind(reason, view);
        if (alarm != null) {
            // A monitoring system shows only the brief message. For a TLS warning, the brief
            // message therefore includes the warning's code and the remedy.
            String line = reason.code().isTlsWarning()
                    ? reason.code() + ": " + reason.message() + "; "
                            + Steps.firstLine(alarm.steps())
                    : brief;
            boolean lostData = reason.code() == Reason.Code.FILES_LOST
                    || reason.code() == Reason.Code.DIRECTORY_LOST;
            return new ClusterProblem(
                    alarm.critical(),
                    line,
                    brief,
                    lostData && alarm.critical() && view.quorum() != null
                            ? advice.of(reason)
                            : alarm.steps());
        }
        NodeView node = MemberLookup.subject(view, reason);
        String message = switch (reason.code()) {
            case UNREACHABLE ->
                node == null || node.witness() != null
                        ? brief
                        : node.name() + " (" + node.address() + ") is unreachable: " + node.error();

            default -> brief;
        };
        boolean critical = reason.code().isFatal() || reason.code() == Reason.Code.DIVERGED;
        return new ClusterProblem(critical, brief, message, advice.of(reason));
    }

    /** Makes the first letter upper case, unless the message starts with a node's id. */
    private static String capitalize(ClusterView view, String message) {
        boolean keep = message.isEmpty()
                || view.nodes().stream().anyMatch(node -> message.startsWith(node.name() + " "));
        return keep ? message : Character.toUpperCase(message.charAt(0)) + message.substring(1);
    }

    /**
     * Returns a warning if some voters have failed and one more failure would stop all writes.
     * Otherwise returns null.
     */
    public static @Nullable ClusterProblem noSpare(ClusterView view) {
        Quorum quorum = view.quorum();
        int usable = view.usableVoters().size();
        if (quorum == null
                || view.health() != Health.DEGRADED
                || view.joint()
                || usable == quorum.voters()
                        && (usable < 3 || view.voters().apart().isEmpty())
                || view.canLose() > 0) {
            return null;
        }
        String brief = "One more failure stops all writes";
        String count = usable + " of " + quorum.voters() + " voters "
                + (usable == view.votersUp() ? "are up" : "work");
        return new ClusterProblem(
                false,
                brief,
                usable > quorum.needed()
                        ? brief + ", if it hits the leader"
                        : brief + ": " + count + ", " + quorum.needed() + " are needed",
                new ProblemAdvice(view).noSpare());
    }

    /** Returns the lines that follow the list of problems during an outage. */
    public static List<Step> notes(ClusterView view) {
        if (!view.isAnswered()) {
            boolean silent = view.nodes().stream()
                    .anyMatch(node -> node.contact().obstacle() == Obstacle.SILENCE);
            return silent
                    ? List.of(Step.note("No answer means: the host or the network is down,"
                            + " or a firewall drops packets."))
                    : List.of();
        }
        return view.has(Reason.Code.NO_QUORUM)
                ? List.of(
                        Step.note("Stale reads still work:").command("kv", "get", "KEY", "--stale"))
                : List.of();
    }
}
