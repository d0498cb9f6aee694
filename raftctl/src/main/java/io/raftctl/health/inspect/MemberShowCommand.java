package io.raftctl.health.inspect;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.NodeActivity;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Activity;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code raftctl member show} prints the page of one node, which the dashboard shows too. */
public final class MemberShowCommand extends Verb {
    /**
     * A node measures its process only when it is asked, and sends the result with the next answer.
     * So a rate of the process takes three requests.
     */
    private static final int POLLS = 3;

    private static final Duration PAUSE = Duration.ofMillis(750);

    private final Value<String> name =
            syntax.text("ID", "id or address of the node").required();

    public MemberShowCommand() {
        super(Effect.READS_CLUSTER, """
                Show the details of one node
                Shows the node's role, log, disk, process, connections and alarms, and the problems
                that concern it. Needs no quorum. The command takes two seconds, because it measures
                rates.
                If the node does not answer, the output says why, and the exit code is still 0.
                $ raftctl member show n2
                $ raftctl member show 10.0.0.2:7001 -o json
                """);
    }

    @Override
    protected void run() {
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout)) {
            FoundNodes found = FoundNodes.poll(probe, timeout, name.get());
            MeasuredNode node = measure(probe, found, found.find(name.get()), null);
            for (int polls = 1; polls < POLLS && node.view().isReachable(); polls++) {
                globals().pause(PAUSE);
                found = FoundNodes.of(
                        probe,
                        found.probeResults().stream().map(probe::askAgain).toList());
                node = measure(probe, found, same(node.view(), found), node);
            }
            print(new NodeDocument(node, SuggestedCommands.of(globals())));
        }
    }

    private NodeView same(NodeView node, FoundNodes found) {
        return found.view().nodes().stream()
                .filter(now -> now.name().equals(node.name())
                        && Objects.equals(now.diskId(), node.diskId()))
                .findFirst()
                .orElseThrow(() -> new Failure(ErrorCode.UNREACHABLE, name.get() + " has gone"));
    }

    private MeasuredNode measure(
            ClusterProbe probe, FoundNodes found, NodeView node, @Nullable MeasuredNode before) {
        long nowMs = globals().machine().currentTimeMillis();
        NodeActivity activity = null;
        if (node.isReachable()) {
            Outcome answer = probe.client().ask(found.addressOf(node), NodeActivity.request(false));
            Failure.checkInterrupted();
            NodeActivity earlier = before == null ? null : before.activity();
            Activity report = answer.response().getActivity();
            if (answer.ok()) {
                activity = earlier == null ? new NodeActivity(null, report) : earlier.then(report);
            }
        }
        return new MeasuredNode(
                found.view(),
                node,
                nowMs,
                activity,
                before == null ? null : before.view().status());
    }
}
