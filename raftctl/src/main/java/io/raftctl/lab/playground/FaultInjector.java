package io.raftctl.lab.playground;

import io.raftctl.cli.Failure;
import io.raftctl.lab.playground.LocalNode.State;
import io.raftd.client.ClusterClient;
import io.raftd.client.Login;
import io.raftd.client.NodeReply;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.InjectFaults;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Phrases;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Injects network and disk faults into the running nodes of a local cluster, and reports which
 * faults are active.
 */
public final class FaultInjector implements Closeable {
    private static final Request QUERY =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    private final Playground playground;
    private final ClusterClient client;

    /** Computes a node's new faults from its current ones. */
    public interface FaultUpdate {
        Faults apply(String node, Faults now);
    }

    public FaultInjector(Playground playground, Duration timeout, @Nullable Login login) {
        this.playground = playground;
        this.client = new ClusterClient(playground.reach(timeout, login));
    }

    /**
     * Returns the faults by node id, for nodes that answer and have fault injection enabled. Fails
     * if they all deny access.
     */
    public Map<String, Faults> activeFaults(Duration timeout) {
        Map<String, Faults> found = new HashMap<>();
        for (NodeReply reply : Failure.checkAdmitted(client.askAll(QUERY, timeout))) {
            Status status = reply.outcome().response().getStatus();
            if (status.hasFaults()) {
                found.put(status.getNode(), status.getFaults());
            }
        }
        return found;
    }

    /**
     * Updates the faults of all running nodes, and returns whether anything changed. Fails without
     * changing anything if no node is running, a node is paused, or a node has fault injection
     * disabled.
     */
    public boolean put(FaultUpdate change) {
        List<LocalNode> running = running();
        Map<LocalNode, Faults> wanted = new LinkedHashMap<>();
        for (LocalNode node : running) {
            Status status =
                    Failure.check(client.ask(node.address(), QUERY)).response().getStatus();
            if (!status.hasFaults()) {
                throw new Failure(
                                ErrorCode.REFUSED,
                                node.id() + " was started without --enable-fault-injection")
                        .withNext(playground.command("down"), playground.command("up --detach"));
            }
            Faults next = change.apply(node.id(), status.getFaults());
            if (!next.equals(status.getFaults())) {
                wanted.put(node, next);
            }
        }
        List<String> updated = new ArrayList<>();
        wanted.forEach((node, faults) -> inject(node, faults, updated));
        return !wanted.isEmpty();
    }

    /** Returns the ids of the stopped nodes. They will restart without faults. */
    public List<String> stopped() {
        return playground.nodes().stream()
                .filter(node -> node.state() == State.STOPPED)
                .map(LocalNode::id)
                .toList();
    }

    private List<LocalNode> running() {
        for (LocalNode node : playground.nodes()) {
            if (node.state() == State.PAUSED) {
                throw new Failure(
                                ErrorCode.REFUSED,
                                node.id() + " is paused, so faults cannot be injected or removed")
                        .withNext(playground.command("resume " + node.id()));
            }
        }
        List<LocalNode> running = playground.nodes().stream()
                .filter(node -> node.state() == State.RUNNING)
                .toList();
        if (running.isEmpty()) {
            throw new Failure(ErrorCode.REFUSED, "no node is running in " + playground.dir())
                    .withNext(playground.command("up --detach"));
        }
        return running;
    }

    private void inject(LocalNode node, Faults faults, List<String> updated) {
        Request request = Request.newBuilder()
                .setInjectFaults(InjectFaults.newBuilder().setFaults(faults))
                .build();
        Outcome outcome = client.ask(node.address(), request);
        if (!outcome.ok() && !updated.isEmpty()) {
            throw new Failure(
                            ErrorCode.PARTLY_DONE,
                            "the injected faults were updated on " + Phrases.and(updated)
                                    + ", but not on " + node.id())
                    .withDetails(List.of(node.id() + ": " + outcome.message()))
                    .withNext("run this command again");
        }
        Failure.check(outcome);
        updated.add(node.id());
    }

    @Override
    public void close() {
        client.close();
    }
}
