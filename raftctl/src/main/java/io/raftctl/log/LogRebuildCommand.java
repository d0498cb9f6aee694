package io.raftctl.log;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.LogMaintenance;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftctl.view.ClusterView;
import io.raftd.text.ManualAction;
import io.raftd.text.Step;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

/**
 * {@code raftctl log rebuild}: deletes a stopped node's damaged log. When the node starts again, it
 * fetches the log from the leader.
 */
final class LogRebuildCommand extends Verb implements Callable<Integer> {
    private Path directory = Path.of("");

    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Drop a damaged log and fetch it again",
                "Run this on a stopped node. It asks for confirmation.",
                "The node keeps its identity, its vote and its intact snapshots.",
                "At its next start, the node fetches the log from the leader.",
                "The node takes no part in elections until it has caught up.",
                "Meanwhile the other voters must form a quorum, so rebuild one node at a time.",
                "If the readable log lists too few voters, the nodes at the endpoints decide.",
                "Exit code 6: nothing is damaged, or the other voters are too few for a quorum.",
                "Exit code 9: the damage is not limited to the log; see 'raftctl member"
                        + " replace'.");
        SharedOptions.dataDirectory(syntax)
                .required()
                .takes(Path.class, value -> directory = value);
        SharedOptions.dryRun(syntax).flag(on -> dryRun = on);
        syntax.examples(
                "raftctl log rebuild --data-dir /var/lib/raftd --dry-run",
                "raftctl log rebuild --data-dir /var/lib/raftd --yes");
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
                        + "; it votes again when it has caught up");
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
            plan.dropped().forEach(file -> lines.add("       " + file + " is deleted"));
            lines.add("If the other voters have no quorum, keep this log and use raftctl recover");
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

    /** Asks the endpoints whether this cluster has a leader that can supply the node's log. */
    private boolean worksWithout(UUID cluster, String node) {
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view =
                    ClusterView.of(cluster, probe.statuses(timeout), ClusterView.LAG_BY_TIME);
            return cluster.equals(view.clusterId())
                    && view.leader() != null
                    && !node.equals(view.leader());
        } catch (Failure e) {
            if (!globals().format().isJson()) {
                globals().say("Cannot ask the cluster: " + e.problem());
            }
            return false;
        }
    }

    @Override
    public Integer call() {
        try (LogMaintenance log =
                LogMaintenance.open(directory, globals().delayedProgress(), dryRun)) {
            LogMaintenance.Rebuild plan = log.planRebuild(this::worksWithout);
            RebuildDocument document =
                    new RebuildDocument(plan, dryRun, SuggestedCommands.of(globals()));
            if (!plan.inProgress()) {
                String question = "Drop the log of " + plan.node() + " in " + directory + "?";
                new ChangePlan(question, document.consequences())
                        .carryOut(globals(), dryRun, log::drop);
            }
            globals().output().print(document);
            if (plan.inProgress() && !globals().format().isJson()) {
                globals().say(plan.node() + " is being rebuilt already; start raftd to continue");
            }
            return 0;
        }
    }
}
