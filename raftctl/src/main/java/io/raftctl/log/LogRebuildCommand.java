package io.raftctl.log;

import static java.util.Objects.requireNonNull;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Deadline;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.files.LogMaintenance;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.ManualAction;
import io.raftd.text.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl log rebuild}: sets a stopped node's damaged log aside. When the node starts again,
 * it fetches the log from the leader.
 */
final class LogRebuildCommand extends Verb {
    private static final Duration ELECTION_POLL = Duration.ofMillis(200);

    private final Value<Path> directory = SharedOptions.dataDirectory(syntax).required();
    private final Flag dryRun = SharedOptions.dryRun(syntax);
    private @Nullable Rest answer;

    LogRebuildCommand() {
        super(Effect.CHANGES_LOCAL, """
                Drop a damaged log and fetch it again
                Run this on a stopped node. It asks for confirmation.
                The node keeps its identity, its vote and its intact snapshots.
                The damaged files are moved to the subdirectory 'damaged', where 'raftctl recover'
                can use them until the node has caught up.
                At its next start, the node fetches the log from the leader.
                The node takes no part in elections until it has caught up.
                Meanwhile the other voters must form a quorum, so rebuild one node at a time.
                If the membership in the readable part of the log has too few other voters for a
                quorum, raftctl continues only if the nodes at --endpoints report a leader.
                Exit code 6: nothing is damaged, there are too few other voters for a quorum, or the
                nodes at --endpoints have no leader.
                Exit code 9: the damage is not limited to the log; see 'raftctl member replace'.
                $ raftctl log rebuild --data-dir /var/lib/raftd --dry-run
                $ raftctl log rebuild --data-dir /var/lib/raftd --yes
                """);
    }

    /** The output of a rebuild or of its dry run. */
    private record RebuildDocument(
            LogMaintenance.Rebuild plan, boolean dryRun, SuggestedCommands commands)
            implements Document {
        @Override
        public void text(TextPage page) {
            if (plan.inProgress()) {
                page.line("unchanged");
            } else if (dryRun) {
                consequences().forEach(page::line);
            } else {
                page.line("Dropped the log of " + plan.node()
                        + "; the node can vote again once it has caught up");
                String node = String.valueOf(plan.node());
                Step start = Step.manual(ManualAction.START, "start raftd", node);
                page.next(commands.address(start.thenRun("wait", "caught-up=" + node)));
            }
        }

        List<String> consequences() {
            List<String> lines = new ArrayList<>();
            lines.add("Now    " + plan.node() + " is damaged and cannot start");
            plan.damage().forEach(damage -> lines.add("       " + damage));
            lines.add("After  " + plan.node() + " fetches all entries "
                    + (plan.snapshotIndex() == null
                            ? ""
                            : "after index " + plan.snapshotIndex() + " ")
                    + "from the leader");
            plan.dropped().forEach(file -> lines.add("       " + file + " moves to damaged/"));
            return lines;
        }

        @Override
        public void json(Json json) {
            json.put("node", plan.node())
                    .change(dryRun, !plan.inProgress())
                    .put("snapshotIndex", plan.snapshotIndex())
                    .strings("dropped", plan.dropped())
                    .strings("damage", plan.damage());
        }
    }

    /** What the nodes at the endpoints say about the cluster. */
    private enum Rest {
        HAS_LEADER,
        LACKS_LEADER,
        UNREACHABLE
    }

    /** Asks once whether the cluster has a leader that can supply the log. Awaits an election. */
    private Rest ask(UUID cluster, String node) {
        if (answer != null) {
            return answer;
        }
        answer = Rest.UNREACHABLE;
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        Deadline deadline = Deadline.after(globals().machine(), timeout);
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            while (true) {
                ClusterView view =
                        ClusterView.of(cluster, probe.statuses(timeout), ClusterView.LAG_BY_TIME);
                answer = judge(view, cluster, node);
                if (answer != Rest.LACKS_LEADER || deadline.isOver()) {
                    break;
                }
                Deadline.after(globals().machine(), ELECTION_POLL).sleep();
            }
        } catch (Failure e) {
            if (e.code() == ErrorCode.INTERRUPTED) {
                throw e;
            }
            if (!globals().format().isJson()) {
                globals().say("Cannot query the cluster: " + e.problem());
            }
        }
        return answer;
    }

    private static Rest judge(ClusterView view, UUID cluster, String node) {
        if (!cluster.equals(view.clusterId())
                || view.members().stream().noneMatch(NodeView::isReachable)) {
            return Rest.UNREACHABLE;
        }
        return view.leader() == null || node.equals(view.leader())
                ? Rest.LACKS_LEADER
                : Rest.HAS_LEADER;
    }

    private Failure noLeader(String node) {
        return new Failure(ErrorCode.REFUSED, "the cluster has no leader that could supply the log")
                .withDetails(
                        List.of("the log of " + node + " may have the only copy of some writes"))
                .withNext(
                        Step.of("start the other voters, and run this command again"),
                        Step.note("if too many voters are lost for good:")
                                .command(
                                        "recover",
                                        "survey",
                                        "--data-dir",
                                        directory.get().toString()));
    }

    @Override
    protected void run() {
        try (LogMaintenance log =
                LogMaintenance.open(directory.get(), globals().progress(), dryRun.isSet())) {
            LogMaintenance.Rebuild plan =
                    log.planRebuild((cluster, node) -> ask(cluster, node) == Rest.HAS_LEADER);
            RebuildDocument document =
                    new RebuildDocument(plan, dryRun.isSet(), SuggestedCommands.of(globals()));
            if (!plan.inProgress()) {
                String node = requireNonNull(plan.node());
                Rest rest = ask(requireNonNull(plan.cluster()), node);
                if (rest == Rest.LACKS_LEADER) {
                    throw noLeader(node);
                }
                String question = "Drop the log of " + plan.node() + " in " + directory.get() + "?";
                new ChangePlan(question, document.consequences())
                        .carryOut(
                                globals(), dryRun.isSet(), () -> log.drop(rest == Rest.HAS_LEADER));
            }
            print(document);
            if (plan.inProgress() && !globals().format().isJson()) {
                globals().say(plan.node() + " is already being rebuilt; start raftd to continue");
            }
        }
    }
}
