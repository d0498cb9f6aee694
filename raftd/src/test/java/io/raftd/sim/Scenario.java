package io.raftd.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.NodeStatus;
import io.raftd.node.StateBudget;
import io.raftd.node.port.Input;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A fixture for scripted tests: a simulated cluster that has elected its first leader. It has no
 * random faults and no clients, so the test controls every request and failure.
 */
final class Scenario {
    static final long ELECTION_TIMEOUT = SECOND;
    /** The upper bound of the randomized election timeout. */
    static final long LONGEST_TIMEOUT = 2 * ELECTION_TIMEOUT;

    static final long HEARTBEAT = SECOND / 10;
    static final long ROUND_TRIP = 10 * MILLISECOND;

    private final Simulator world;
    private final SeededRandom ids = new SeededRandom(99);

    Scenario(SimPlan plan) {
        this(plan, StateBudget.UNLIMITED);
    }

    private Scenario(SimPlan plan, StateBudget state) {
        this(plan, state, MixedReleases.NEW);
    }

    private Scenario(SimPlan plan, StateBudget state, int release) {
        world = new Simulator(plan);
        world.nodes().forEach(node -> node.install(release));
        world.state(state);
        world.start();
        world.settle();
        world.run(HEARTBEAT);
    }

    static Scenario of(int nodes) {
        return new Scenario(SimPlan.calm(nodes, nodes));
    }

    /** Returns a cluster that takes frequent snapshots and discards the entries they cover. */
    static Scenario withEagerSnapshots(int nodes) {
        return new Scenario(SimPlan.calm(nodes, nodes).withEagerSnapshots());
    }

    /** Returns a cluster of the release with this feature level. It takes frequent snapshots. */
    static Scenario ofRelease(int nodes, int level) {
        return new Scenario(
                SimPlan.calm(nodes, nodes).withEagerSnapshots(), StateBudget.UNLIMITED, level);
    }

    /**
     * Returns a cluster that takes frequent snapshots and limits its state to {@code maxState}
     * bytes.
     */
    static Scenario withEagerSnapshots(int nodes, long maxState) {
        return withEagerSnapshots(
                nodes, maxState, SimPlan.calm(nodes, nodes).settings().chunkBytes());
    }

    static Scenario withEagerSnapshots(int nodes, long maxState, int chunkBytes) {
        return new Scenario(
                SimPlan.calm(nodes, nodes).withEagerSnapshots(chunkBytes),
                new StateBudget(maxState, false, maxState));
    }

    Simulator world() {
        return world;
    }

    SimNetwork network() {
        return world.network();
    }

    List<SimNode> nodes() {
        return world.nodes();
    }

    void run(long duration) {
        world.run(duration);
    }

    void await(String what, long bound, BooleanSupplier condition) {
        world.await(what, bound, condition);
    }

    /** Returns the leader, or fails if there is none. */
    SimNode leader() {
        return requireNonNull(world.leader(), "there is no leader");
    }

    /** Returns all nodes except the leader. */
    List<SimNode> followers() {
        return nodes().stream().filter(node -> node != world.leader()).toList();
    }

    /** Returns the highest term that any node has reached. */
    long highestTerm() {
        return world.invariants().elections().highestTerm();
    }

    /** Returns whether all nodes agree on the leader. */
    boolean followsOneLeader() {
        return world.leader() != null
                && nodes().stream()
                        .allMatch(n -> replica(leader()).equals(status(n).leader()));
    }

    static NodeStatus status(SimNode node) {
        return requireNonNull(node.status(), node.id());
    }

    static ReplicaId replica(SimNode node) {
        return status(node).self();
    }

    static long term(SimNode node) {
        return status(node).term();
    }

    static long lastIndex(SimNode node) {
        return status(node).log().lastIndex();
    }

    static long appliedIndex(SimNode node) {
        return status(node).log().appliedIndex();
    }

    /** Cuts a node off from all others, both ways. */
    void isolate(SimNode node) {
        network().isolate(node.endpoint(), world.size(), true, true);
    }

    /**
     * Returns the session id, sequence number and start time for the first write of a new client
     * session. The start time comes from the node's state machine.
     */
    SessionStamp stamp(SimNode node) {
        return new SessionStamp(ids.uuid(), 1, 1, status(node).machine().clusterTimeMs());
    }

    CapturedReply<Result> propose(SimNode node, SessionStamp stamp, Command command) {
        CapturedReply<Result> reply = new CapturedReply<>();
        byte[] encoded = CommandCodec.encode(new Proposal(stamp, command));

        assertThat(node.offer(new Input.Propose(encoded, reply))).isTrue();
        return reply;
    }

    CapturedReply<Result> put(SimNode node, String key) {
        return put(node, key, new byte[10]);
    }

    CapturedReply<Result> put(SimNode node, String key, byte[] value) {
        return propose(node, stamp(node), new Command.Put(key.getBytes(UTF_8), value));
    }

    CapturedReply<Answer> get(SimNode node, String key) {
        CapturedReply<Answer> reply = new CapturedReply<>();
        node.offer(new Input.Read(new Query.Get(key.getBytes(UTF_8)), false, reply, Runnable::run));
        return reply;
    }

    CapturedReply<Long> transfer(SimNode node, @Nullable String target) {
        CapturedReply<Long> reply = new CapturedReply<>();
        node.offer(new Input.TransferLeadership(target, reply));
        return reply;
    }

    /** Delivers a forged message as if it came from the network. */
    void deliver(Message message) {
        world.invariants().sentByStranger(message);
        world.node(message.to().node()).offer(new Input.Received(message));
    }

    /** Writes through the leader, and waits for success. */
    void write() {
        CapturedReply<Result> reply = put(leader(), "k");
        await("the write succeeds", SECOND, () -> reply.value() != null);
    }

    /**
     * Returns a list that collects the matching messages from now on. This replaces any filter set
     * with {@link SimNetwork#drop}.
     */
    List<Message> watch(Predicate<Message> kind) {
        List<Message> seen = new ArrayList<>();
        network().drop(message -> {
            if (kind.test(message)) {
                seen.add(message);
            }
            return false;
        });
        return seen;
    }
}
