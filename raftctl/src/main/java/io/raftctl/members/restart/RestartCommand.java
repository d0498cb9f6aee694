package io.raftctl.members.restart;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.TypedPasswords;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.ClusterSummary;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.TypedText;
import io.raftd.units.Times;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** {@code raftctl restart}: restarts or upgrades all members without an outage. */
public final class RestartCommand extends Verb {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration COMMAND_TIMEOUT = Duration.ofHours(1);

    private final List<RestartedNode> restarted = new ArrayList<>();
    private final Value<List<String>> words = syntax.text("CMD", """
            the command that restarts one node, with its arguments; it is not run through a shell
            """).oneOrMore();
    private final Option<Long> sinceMs =
            syntax.option("--since TIME", Long.class, RestartCommand::parseSince, """
            resume an interrupted rolling restart: skip the nodes that have started since TIME, and
            begin with the nodes that are down
            """);
    private final Value<List<String>> skip = syntax.text("--skip ID", """
            do not restart this member, even if it is down; may be repeated
            """).repeatable();
    private final Value<Duration> pause =
            syntax.duration("--pause DURATION", """
            wait this long between nodes, and stop if a restarted node crashes
            """).orElse(Duration.ZERO);
    private final Flag dryRun =
            SharedOptions.dryRun(syntax, "show the order and the commands, and change nothing");
    private final Flag force = syntax.flag("--force", """
            skip the lock that prevents concurrent restarts; needed if the store is full
            """);

    public RestartCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Restart or upgrade all nodes, one at a time
                Runs CMD once for each member: learners first, then followers, and the leader last,
                after it has transferred leadership. In the arguments, {id}, {host} and {address}
                are replaced with the node's values. CMD's output goes to standard error.
                A node is restarted only if every member is up and the cluster can tolerate losing
                that node. raftctl waits up to 1h for CMD to finish, but does not kill it. It then
                waits up to 5m for the node to come back and catch up, or longer while the node is
                making progress. --timeout replaces both waits with a fixed limit. At the first
                failure, raftctl stops and prints the command to continue the run.

                Exit codes:
                  0   all nodes were restarted
                  6   refused; nothing changed
                  11  stopped partway through
                $ raftctl restart -- ssh {host} sudo systemctl restart raftd
                $ raftctl restart -- raftd restart --data cluster/{id}
                $ raftctl restart --dry-run -- docker restart raftd-{id}
                $ raftctl restart --yes --pause 2m --skip n3 -- ./upgrade.sh {host}
                """);
    }

    @Override
    protected List<String> userCommand() {
        return words.get();
    }

    @Override
    protected void run() {
        List<String> typed = globals().invocation().arguments();
        if (!typed.contains("--")
                && words.get().size() == 1
                && !words.get().getFirst().contains("/")) {
            throw notForOneNode(words.get().getFirst());
        }
        if (typed.indexOf("--") != typed.size() - words.get().size() - 1) {
            throw Failure.usage("cannot tell raftctl's options from your restart command")
                    .withNext("put raftctl's options first, then --, then your restart command");
        }
        CommandTemplate command = new CommandTemplate(words.get());
        if (!command.namesTheNode()) {
            globals()
                    .say("The command does not refer to a node: it contains no {id},"
                            + " {host} or {address}");
        }
        Duration request = Globals.REQUEST_TIMEOUT;
        try (ClusterProbe probe = new ClusterProbe(
                globals().machine(), globals().clients().within(request), request)) {
            var timing = new RollingRestart.Timing(
                    globals().timeout(COMMAND_TIMEOUT), globals().timeout(TIMEOUT), pause.get());
            RollingRestart run = new RollingRestart(globals(), probe, command, timing);
            ClusterView view = probe.view(Inquiry.LEADER);
            checkSkipped(view);
            RestartPlan plan = new RestartPlan(run.poll(), skipped(), sinceMs.get());
            List<NodeView> order = plan.order(run.latest());
            List<String> lines = order.stream()
                    .map(node -> "  " + CommandTemplate.line(command.of(node)))
                    .toList();
            String obstacle = plan.obstacle(run.latest());
            if (obstacle != null && (sinceMs.get() == null || dryRun.isSet())) {
                throw refusal(obstacle, run);
            }
            if (dryRun.isSet()) {
                print(planDocument(run.latest(), order, command));
                return;
            }
            if (!order.isEmpty()) {
                globals()
                        .confirmation()
                        .ask(
                                "Restart " + Phrases.and(names(order)) + ", one at a time?",
                                lines.toArray(String[]::new));
            }
            restart(run, probe);
            summarize(run.leaderChanges());
        }
    }

    @Override
    protected boolean isSuggestedAsTyped() {
        return true;
    }

    private static long parseSince(String text) {
        return Times.parseStart(text, Instant.now()).toEpochMilli();
    }

    private List<String> skipped() {
        return skip.get().stream()
                .flatMap(list -> TypedText.items(list).stream())
                .toList();
    }

    private void checkSkipped(ClusterView view) {
        for (String name : skipped()) {
            if (view.member(name) == null) {
                throw new Failure(ErrorCode.NOT_FOUND, "--skip: no member '" + name + "'")
                        .withNext(Phrases.or(names(view.members())));
            }
        }
    }

    private Failure refusal(String obstacle, RollingRestart run) {
        if (run.latest().members().stream()
                .anyMatch(node -> RestartPlan.lacksRelay(node)
                        && skipped().stream().noneMatch(node::isCalled))) {
            return new Failure(ErrorCode.REFUSED, obstacle)
                    .unchanged()
                    .withNext("run this command on a machine that can reach every member");
        }
        List<String> down = names(run.latest().members().stream()
                .filter(node ->
                        RestartPlan.isDown(node) && skipped().stream().noneMatch(node::isCalled))
                .toList());
        return new Failure(ErrorCode.REFUSED, obstacle)
                .unchanged()
                .withNext(
                        down.isEmpty()
                                ? List.of(Step.run("doctor"))
                                : List.of(
                                        Step.manual(
                                                ManualAction.START,
                                                "start " + Phrases.and(down) + ", or add --skip "
                                                        + String.join(",", down),
                                                down),
                                        Step.of("to start the nodes with your restart command:")
                                                .command(continuation(run.nowMs())
                                                        .arguments())
                                                .otherwise()));
    }

    private void restart(RollingRestart run, ClusterProbe probe) {
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts;
                RestartLock lock =
                        force.isSet() ? null : RestartLock.take(globals(), probe.client())) {
            // Plan again, because nodes may have come and gone during the question and the wait.
            RestartPlan plan = new RestartPlan(run.poll(), skipped(), sinceMs.get());
            Step continuation = continuation(run.nowMs());
            if (!plan.order(run.latest()).isEmpty()) {
                globals().say("If this run is interrupted, continue with: " + continuation);
            }
            int width = names(run.latest().members()).stream()
                    .mapToInt(String::length)
                    .max()
                    .orElse(1);
            try {
                run.run(plan, lock, node -> report(node, width));
            } catch (Failure failure) {
                throw stopped(failure, run, plan, continuation);
            }
        }
    }

    private Failure stopped(
            Failure cause, RollingRestart run, RestartPlan plan, Step continuation) {
        // Clear the interrupt, so that the cluster can be asked and the lock released.
        boolean interrupted = Thread.interrupted();
        if (cause.code() == ErrorCode.DENIED && !run.hasChanged()) {
            return cause;
        }
        ClusterView before = run.latest();
        ClusterView now = run.poll().view();
        List<String> details = new ArrayList<>();
        if (!restarted.isEmpty()) {
            details.add("restarted: "
                    + Phrases.and(restarted.stream().map(RestartedNode::id).toList()));
        }
        List<NodeView> left = plan.order(now.isAnswered() ? now : before);
        if (!left.isEmpty()) {
            details.add("not finished: " + Phrases.and(names(left)));
        }
        details.add(ClusterSummary.of(now).line());
        details.addAll(Assessment.of(now).reasonTexts());
        ErrorCode code = interrupted
                ? ErrorCode.INTERRUPTED
                : run.hasChanged() ? ErrorCode.PARTLY_DONE : cause.code();
        List<Step> first =
                cause.code() == ErrorCode.WAIT_TIMED_OUT || cause.code() == ErrorCode.REFUSED
                        ? cause.next()
                        : List.of();
        return new Failure(code, cause.problem())
                .withDetails(details)
                .withNext(first)
                .then(continuation);
    }

    /** Returns the typed command, with the start of the first run as {@code --since}. */
    private Step continuation(long nowMs) {
        List<String> typed = TypedPasswords.omit(globals().invocation().arguments());
        List<String> line = new ArrayList<>();
        int end = typed.indexOf("--");
        for (int i = 0; i < end; i++) {
            boolean since = typed.get(i).startsWith("--since")
                    || i > 0 && typed.get(i - 1).equals("--since");
            if (!since) {
                line.add(typed.get(i));
            }
        }
        line.addAll(
                List.of("--since", Text.time(sinceMs.get() == null ? nowMs : sinceMs.get()), "--"));
        line.addAll(words.get());
        return Step.run(line);
    }

    /** A single word without {@code --} is more likely a node than a program. */
    private static Failure notForOneNode(String id) {
        return Failure.usage("restart takes the command to run for each node, but '" + id
                        + "' looks like a node id")
                .withNext(
                        Step.note("to restart one node, first check:")
                                .command("member", "can-stop", id),
                        Step.note("then on its host: systemctl restart raftd"),
                        Step.note("in the playground, kill the node and then start it:")
                                .command("playground", "kill", id),
                        Step.note("to restart all nodes, put -- before your command; see:")
                                .command("restart", "--help"));
    }

    private void report(RestartedNode node, int width) {
        restarted.add(node);
        if (globals().format() != OutputFormat.JSON) {
            String line =
                    ("%-" + width + "s  %-8s  %s").formatted(node.id(), node.role(), node.result());
            print(line, node::json);
        }
    }

    private void summarize(int leaderChanges) {
        if (globals().format() == OutputFormat.JSONL) {
            return;
        }
        String line = restarted.isEmpty()
                ? "unchanged"
                : "Restarted " + Phrases.count(restarted.size(), "node") + " with "
                        + Phrases.count(leaderChanges, "leader change");
        print(
                line,
                json -> json.change(false, !restarted.isEmpty())
                        .put("leaderChanges", leaderChanges)
                        .array("nodes", restarted, (entry, node) -> node.json(entry)));
    }

    private static Document planDocument(
            ClusterView view, List<NodeView> order, CommandTemplate command) {
        return new Document() {
            private String role(NodeView node) {
                return node.equals(view.leaderNode()) ? "leader" : RollingRestart.role(node);
            }

            @Override
            public void text(TextPage page) {
                page.table(
                        List.of(
                                Column.of("NODE", NodeView::name),
                                Column.of("ROLE", this::role),
                                Column.of(
                                        "COMMAND", node -> CommandTemplate.line(command.of(node)))),
                        order);
            }

            @Override
            public void json(Json json) {
                json.change(true, !order.isEmpty())
                        .array(
                                "nodes",
                                order,
                                (entry, node) -> entry.put("id", node.name())
                                        .put("role", role(node))
                                        .strings("command", command.of(node)));
            }
        };
    }

    private static List<String> names(List<NodeView> nodes) {
        return nodes.stream().map(NodeView::name).toList();
    }
}
