package io.raftctl.inspect;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.clients.NodeActivity;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.TrialRead;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.view.NodeItem;
import io.raftd.client.Outcome;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.ErrorCode;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * {@code raftctl member show} prints the dashboard's page of one node. It feeds the dashboard's
 * model with polls, so that both always say the same.
 */
public final class MemberShowCommand extends Verb implements Callable<Integer> {
    /**
     * A node measures its process only when it is asked, and sends the result with the next answer.
     * So a rate of the process takes three requests.
     */
    private static final int POLLS = 3;

    private static final Duration PAUSE = Duration.ofMillis(750);

    private String name = "";

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Show one node on one page",
                "Shows the node's role, log, disk, process, connections and alarms, and the"
                        + " problems that concern it. Needs no quorum. Takes two seconds, to"
                        + " measure the rates.",
                "If the node does not answer, the page says why, and the exit code is still 0.");
        syntax.parameter("ID")
                .about("id or address of the node")
                .takes(String.class, value -> name = value);
        syntax.examples("raftctl member show n2", "raftctl member show 10.0.0.2:7001 -o json");
    }

    @Override
    public Integer call() {
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout)) {
            FoundNodes found = FoundNodes.poll(probe, timeout, name);
            NodeView node = found.find(name);
            DashboardState state = DashboardState.EMPTY.with(poll(probe, found, node));
            for (int polls = 1; polls < POLLS && node.isReachable(); polls++) {
                globals().pause(PAUSE);
                found = FoundNodes.of(
                        probe, found.sightings().stream().map(probe::askAgain).toList());
                state = state.with(poll(probe, found, node));
            }
            NodeState shown = state.nodes().stream()
                    .filter(each -> each.key().equals(NodeState.key(node)))
                    .findFirst()
                    .orElseThrow(() -> new Failure(ErrorCode.UNREACHABLE, name + " has gone"));
            globals()
                    .output()
                    .print(new NodeDocument(
                            new NodeItem(shown, state), SuggestedCommands.of(globals())));
            return 0;
        }
    }

    private Poll poll(ClusterProbe probe, FoundNodes found, NodeView node) {
        Poll poll = Poll.of(
                probe.client().cluster(),
                globals().machine().currentTimeMillis(),
                found.sightings(),
                List.of(),
                Map.of(),
                null,
                TrialRead.NO_PROBLEM);
        boolean answers = found.view().nodes().stream()
                .anyMatch(
                        now -> now.isReachable() && NodeState.key(now).equals(NodeState.key(node)));
        if (!answers) {
            return poll;
        }
        Outcome activity = probe.client().ask(found.addressOf(node), NodeActivity.request(false));
        Failure.checkInterrupted();
        return activity.ok()
                ? poll.with(
                        Map.of(NodeState.key(node), activity.response().getActivity()), Map.of())
                : poll;
    }
}
