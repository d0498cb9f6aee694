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
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Sighting;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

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
            List<Sighting> sightings = probe.statuses(timeout);
            NodeView node = find(probe.answered(sightings));
            DashboardState state = DashboardState.EMPTY.with(poll(probe, sightings, node));
            for (int polls = 1; polls < POLLS && node.isReachable(); polls++) {
                globals().pause(PAUSE);
                sightings = sightings.stream()
                        .map(old -> refreshed(probe, old, node))
                        .toList();
                state = state.with(poll(probe, sightings, node));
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

    /** Returns the named member, or else a node that is not a member, such as one that waits. */
    private NodeView find(ClusterView view) {
        String plain = name.contains(":") ? Endpoint.parse(name).toString() : name;
        NodeView member = view.member(plain);
        if (member != null) {
            return member;
        }
        return view.nodes().stream()
                .filter(node -> node.name().equals(plain) || node.address().equals(plain))
                .findFirst()
                .orElseThrow(() -> new Failure(ErrorCode.NOT_FOUND, "no node '" + name + "'")
                        .withNext(Step.of("give the id "
                                + Phrases.or(view.nodes().stream()
                                        .map(NodeView::name)
                                        .sorted()
                                        .toList()))));
    }

    /** Asks only the shown node again, so that another node that hangs is awaited just once. */
    private static Sighting refreshed(ClusterProbe probe, Sighting old, NodeView node) {
        Status status = node.status();
        return status != null
                        && old.status() != null
                        && old.status().getDisk().equals(status.getDisk())
                ? probe.ask(old.address()).with(old.contact())
                : old;
    }

    private Poll poll(ClusterProbe probe, List<Sighting> sightings, NodeView node) {
        Poll poll = Poll.of(
                probe.client().cluster(),
                globals().machine().currentTimeMillis(),
                sightings,
                List.of(),
                Map.of(),
                null,
                TrialRead.NO_PROBLEM);
        if (!node.isReachable()) {
            return poll;
        }
        Outcome activity = probe.client().ask(node.address(), NodeActivity.request(false));
        Failure.checkInterrupted();
        return activity.ok()
                ? poll.with(
                        Map.of(NodeState.key(node), activity.response().getActivity()), Map.of())
                : poll;
    }
}
