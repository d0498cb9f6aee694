package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.StopCheck;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.MemberAdvice;
import io.raftctl.cluster.diagnosis.MemberLookup;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Quorum;
import io.raftd.client.Contact.Obstacle;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Advice;
import io.raftd.text.ManualAction;
import io.raftd.text.Step;

import java.util.List;

/**
 * {@code raftctl member can-stop} reports whether the cluster would keep its quorum if a given node
 * stopped.
 */
final class MemberCanStopCommand extends Verb {
    private final Value<String> name = syntax.option(
                    "ID", String.class, MemberArguments::normalize, "id or address of the node")
            .required();

    MemberCanStopCommand() {
        super(Effect.READS_CLUSTER, """
                Check whether a node can be stopped
                The exit code is 0 if the cluster keeps its quorum without the node, and 6 if it
                does not. A voter counts towards that quorum only if it is up, keeps up with the
                leader, and has a disk that works. If the node is the leader, the other voters must
                also be able to reach each other.
                $ raftctl member can-stop n2
                $ raftctl member can-stop n2 && ssh db2 sudo reboot
                """);
    }

    @Override
    protected void run() {
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = probe.view(Inquiry.STATUS);
            NodeView node = MemberArguments.required(view, name.get());
            StopCheck check = new StopCheck(view, node);
            String obstacle = check.obstacle();
            if (obstacle != null) {
                throw refusal(view, node, obstacle);
            }
            Quorum left = check.left();
            print(
                    "yes: " + check.count(left.reachable() == 1 ? "stays" : "stay"),
                    json -> json.put("id", node.id())
                            .put("canStop", true)
                            .put("voters", left.voters())
                            .put("needed", left.needed())
                            .put("left", left.reachable()));
        }
    }

    private static Failure refusal(ClusterView view, NodeView node, String cause) {
        for (NodeView member : view.members()) {
            if (member.contact().obstacle() == Obstacle.DENIAL) {
                Advice denial = member.advice();
                return new Failure(
                                ErrorCode.DENIED,
                                "cannot ask " + member.name() + ": " + denial.problem())
                        .withNext(denial.steps());
            }
        }
        if (view.members().stream().anyMatch(member -> member.witness() != null)) {
            Step next = view.members().stream().anyMatch(NodeView::isBusy)
                    ? MemberAdvice.WHEN_BUSY
                    : Step.of("run this command on a machine that can reach every node");
            return new Failure(
                            ErrorCode.REFUSED,
                            "cannot tell whether " + node.name() + " can be stopped safely")
                    .withDetails(Assessment.of(view).reasonTexts())
                    .withNext(next);
        }

        List<Finding> reasons = Assessment.of(view).reasons().stream()
                .filter(reason -> !reason.nodes().contains(node.name()))
                .toList();
        return new Failure(ErrorCode.REFUSED, "do not stop " + node.name() + ": " + cause)
                .withDetails(reasons.stream().map(Finding::brief).toList())
                .withNext(advice(view, reasons));
    }

    private static Step advice(ClusterView view, List<Finding> reasons) {
        for (NodeView node : view.members()) {
            if (reasons.stream().anyMatch(reason -> reason.nodes().contains(node.name()))
                    && node.isVoter()
                    && !node.isReachable()
                    && !MemberLookup.hasLostDisk(view, node)
                    && MemberLookup.newAddress(view, node) == null) {
                return Step.manual(ManualAction.START, "start raftd on " + node.name(), node.name())
                        .thenRun("wait", "caught-up=" + node.name());
            }
        }
        return reasons.isEmpty() && view.leaderNode() != null
                ? Step.of("add a voter first:").command("member", "add", "ID", "HOST:PORT")
                : Step.run("doctor");
    }
}
