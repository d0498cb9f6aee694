package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.AutopilotTask;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.names.TaskState;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;

/** Reports where the autopilot needs a person. */
final class AutopilotCheck implements Rule {
    @Override
    public List<Finding> examine(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        for (AutopilotTask task : view.autopilotTasks()) {
            if (task.state() == TaskState.BLOCKED) {
                findings.add(Finding.of(
                                FindingCode.AUTOPILOT_BLOCKED,
                                task.node(),
                                "the autopilot "
                                        + task.state()
                                                .describe(
                                                        task.action(), task.node(), task.reason()),
                                Step.run("status"))
                        .advising(List.of(Step.note(
                                "Fix the cause so that the autopilot can continue, or stop "
                                        + task.node() + " at " + task.address() + ".")))
                        .groupedBy(task.action(), task.reason())
                        .with("address", task.address()));
            }
        }
        for (Answer member : Answer.members(view)) {
            if (member.status().getAutopilot()
                    && Answer.members(view).size() > 1
                    && MemberLookup.hasStaleJoin(view, member.status())) {
                findings.add(staleJoin(member.name()));
            }
        }
        NodeView leader = view.leaderNode();
        if (leader != null && leader.status() != null) {
            for (Answer member : Answer.members(view)) {
                String without = !member.status().getAutopilot()
                        ? member.name()
                        : leader.status().getAutopilot() ? null : leader.name();
                if (member.status().getStaging() && without != null) {
                    findings.add(unpromoted(member.name(), without));
                }
            }
        }
        return findings;
    }

    private static Finding staleJoin(String id) {
        return Finding.of(
                        FindingCode.STALE_JOIN,
                        id,
                        id + "'s --join option does not list any other member",
                        Step.run("member", "list"))
                .groupedBy()
                .advising(List.of(
                        Step.note("If the node restarts with an empty disk, it may not"
                                + " find this cluster."),
                        Step.of("add the members' addresses to --join")));
    }

    private static Finding unpromoted(String learner, String without) {
        return Finding.of(
                        FindingCode.AUTOPILOT_BLOCKED,
                        learner,
                        learner + " is waiting to become a voter, but " + without
                                + " runs without --autopilot",
                        Step.run("member", "promote", learner))
                .groupedBy(without)
                .advising(List.of(
                        Step.note("to promote it:").command("member", "promote", learner),
                        Step.note("to keep it as a learner:")
                                .command("member", "demote", learner)));
    }
}
