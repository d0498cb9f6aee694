package io.raftctl.members.leader;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.members.ChangeDescription;
import io.raftctl.members.MemberArguments;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Transferred;
import io.raftd.text.Step;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks the leader to transfer leadership to another voter, and prints the result. */
final class LeadershipTransfer {
    private final Globals globals;
    private final boolean dryRun;

    LeadershipTransfer(Globals globals, boolean dryRun) {
        this.globals = globals;
        this.dryRun = dryRun;
    }

    /**
     * Transfers leadership and returns the exit code.
     *
     * @param name the target's id or address, or null to let the leader choose
     */
    void to(@Nullable String name) {
        try (ClusterProbe probe = new ClusterProbe(globals)) {
            ClusterView view = probe.view(Inquiry.LEADER);
            String from = LeaderCommand.required(view);
            String target = name == null ? "" : voter(view, name);
            if (ClusterProbe.hasSilentLeader(view)) {
                throw new Failure(ErrorCode.NO_LEADER, "the leader " + from + " does not answer")
                        .withNext(Step.run("doctor"));
            }
            if (target.equals(from)) {
                print(List.of("unchanged"), false, from, view.term());
                explain(from + " is already the leader");
            } else if (dryRun) {
                String to = target.isEmpty() ? "the best follower" : target;
                print(
                        ChangeDescription.nowAndAfter(from + " leads", to + " leads"),
                        true,
                        from,
                        view.term());
                warnOfHigherPriority(view, target);
            } else {
                Transferred done = check(probe.client().transfer(target), view, target);
                globals.invocation().changed();
                print(List.of(done.getLeader()), true, done.getLeader(), done.getTerm());
                explain(done.getLeader() + " is now the leader, in term " + done.getTerm());
                warnOfHigherPriority(view, done.getLeader());
            }
        }
    }

    /** Says that the transfer will not last, if another voter has a higher priority. */
    private void warnOfHigherPriority(ClusterView view, String target) {
        NodeView successor = target.isEmpty() ? null : view.member(target);
        if (successor == null || successor.status() == null) {
            return;
        }
        int own = priority(successor);
        view.members().stream()
                .filter(node -> node.isVoter() && priority(node) > own)
                .max(Comparator.comparingInt(LeadershipTransfer::priority))
                .ifPresent(higher -> globals.say("This transfer is temporary: " + target
                        + " has priority "
                        + own + " and will transfer leadership to " + higher.name()
                        + ", which has priority "
                        + priority(higher) + "; to prevent that, change --leader-priority"));
    }

    private static int priority(NodeView node) {
        return node.status() == null ? 0 : node.status().getLeaderPriority();
    }

    private static Transferred check(Outcome outcome, ClusterView view, String target) {
        if (outcome.ok()) {
            return outcome.response().getTransferred();
        }
        Failure failure = Failure.of(outcome);
        List<String> causes = view.members().stream()
                .filter(node -> target.isEmpty() ? node.isVoter() : node.name().equals(target))
                .filter(node -> !node.isReachable())
                .map(node -> node.name() + " does not answer: " + node.error())
                .toList();
        if (failure.code() == ErrorCode.REFUSED || failure.code() == ErrorCode.UNKNOWN_OUTCOME) {
            failure = failure.withDetails(causes);
        }
        throw failure.next().isEmpty() ? failure.withNext(Step.run("status")) : failure;
    }

    private static String voter(ClusterView view, String name) {
        NodeView node = MemberArguments.required(view, name);
        if (!node.isVoter()) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            node.name() + " is a learner, so it cannot become the leader")
                    .withNext(Step.note("to make it a voter:")
                            .command("member", "promote", node.name()));
        }
        if (!node.isReachable() && !node.isUp() && !node.name().equals(view.leader())) {
            // A node that merely hangs would take over whenever it wakes up.
            throw new Failure(ErrorCode.REFUSED, node.name() + " does not answer: " + node.error())
                    .withNext(Step.run("status"));
        }
        return node.name();
    }

    private void explain(String sentence) {
        if (!globals.format().isJson()) {
            globals.say(sentence);
        }
    }

    private void print(List<String> lines, boolean changes, String leader, @Nullable Long term) {
        globals.output().print(new Document() {
            @Override
            public void text(TextPage page) {
                lines.forEach(page::line);
            }

            @Override
            public void json(Json json) {
                json.put("leader", leader).put("term", term).change(dryRun, changes);
            }
        });
    }
}
