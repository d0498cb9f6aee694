package io.raftctl.shell;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.lab.playground.DirectoryOption;
import io.raftctl.lab.playground.LocalNode;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.wire.Status;
import io.raftd.units.Quantities;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Implements the hidden command {@code raftctl __complete}, which supplies node ids to the shell
 * completion scripts. Each output line holds an id, a tab and a description. After an error or
 * timeout, the command prints nothing and still succeeds.
 *
 * <p>The first TLS handshake of a JVM can take a second. The time limit allows for that, and the
 * command answers as soon as it can.
 */
public final class CompleteCommand extends Verb {
    /** Matches text that is safe to print on a terminal. */
    private static final Pattern PRINTABLE = Pattern.compile("[!-~]+");

    private final Value<String> kind = syntax.text("KIND", """
            which ids to print: 'members', 'voters' or 'learners' of the cluster, 'nodes' of the
            playground, or 'contexts'
            """).orElse("");
    private final Value<Duration> budget = syntax.duration(
                    "--within DURATION", "time limit (default 3s); --timeout has no effect")
            .orElse(Duration.ofSeconds(3));
    private final DirectoryOption directory = new DirectoryOption(syntax, this::globals);
    private final CompletableFuture<List<String>> answer = new CompletableFuture<>();

    public CompleteCommand() {
        super(Effect.READS_CLUSTER, """
                Print node ids for the completion scripts
                $ raftctl __complete members
                """);
    }

    @Override
    protected boolean isHidden() {
        return true;
    }

    @Override
    protected void run() {
        globals().connection().login().neverPrompt();
        answer.completeAsync(this::lines, Thread.ofPlatform().daemon().name("complete")::start);
        try {
            for (String line : answer.get(budget.get().toMillis(), TimeUnit.MILLISECONDS)) {
                globals().output().write(line + "\n");
            }
            globals().output().flush();
            return;
        } catch (ExecutionException | TimeoutException e) {
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<String> lines() {
        return switch (kind.get()) {
            case "members" -> members(node -> true);
            case "voters" -> members(NodeView::isVoter);
            case "learners" -> members(NodeView::isLearner);
            case "nodes" ->
                directory.open().nodes().stream().map(CompleteCommand::line).toList();
            case "contexts" ->
                globals().connection().contexts().names().stream()
                        .filter(name -> name.matches("[\\w.-]+"))
                        .toList();
            default -> List.of();
        };
    }

    private static String line(LocalNode node) {
        return node.id() + "\t" + node.address();
    }

    /**
     * Returns a line for each matching cluster member. The first node that knows a leader settles
     * the answer, so that a silent member does not delay it. The query gets only 80% of the time
     * limit, which leaves time to print the members of a cluster without a leader.
     */
    private List<String> members(Predicate<NodeView> wanted) {
        Duration timeout = Quantities.fraction(budget.get(), 4, 5);
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout)) {
            List<ProbeResult> all = probe.statuses(timeout, early -> {
                Status status = early.status();
                if (status != null
                        && !status.getLeader().isEmpty()
                        && status.getVotersCount() > 0) {
                    answer.complete(lines(probe.answered(List.of(early)), wanted));
                }
            });
            return lines(probe.answered(all), wanted);
        }
    }

    /** Invalid ids are dropped, because a hostile node could put shell code in an id. */
    private static List<String> lines(ClusterView view, Predicate<NodeView> wanted) {
        return view.members().stream()
                .filter(wanted)
                .filter(node -> NodeId.isValid(node.name()))
                .map(CompleteCommand::line)
                .distinct()
                .toList();
    }

    private static String line(NodeView node) {
        String role = node.isVoter() ? "voter" : "learner";
        String address = node.address();
        return node.name()
                + "\t"
                + (PRINTABLE.matcher(address).matches() ? role + " at " + address : role);
    }
}
