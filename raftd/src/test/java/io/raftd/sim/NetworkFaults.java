package io.raftd.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendRejected;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.ReadIndexReply;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.sim.SimNetwork.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The simulator's network faults. Each method injects the {@link Fault} of the same name. */
final class NetworkFaults {
    private static final int REPLAYED = 20;

    /** The kinds of messages that a link may drop selectively. */
    private static final List<Predicate<Message>> CLASSES = List.of(
            m -> m instanceof AppendEntries a && !a.entries().isEmpty(),
            m -> m instanceof AppendEntries a && a.entries().isEmpty(),
            AppendEntries.class::isInstance,
            NetworkFaults::isReply,
            m -> !isReply(m),
            m -> m instanceof VoteReply || m instanceof PreVoteReply,
            m -> m instanceof AppendReply || m instanceof AppendRejected);

    private NetworkFaults() {}

    private static boolean isReply(Message m) {
        return m instanceof AppendReply
                || m instanceof AppendRejected
                || m instanceof VoteReply
                || m instanceof PreVoteReply
                || m instanceof ReadIndexReply;
    }

    static void isolate(FaultInstance fault) {
        int isolated = fault.victim().endpoint();
        fault.blockNodes((from, to, message) -> from == isolated || to == isolated);
    }

    static void oneWay(FaultInstance fault) {
        int endpoint = fault.victim().endpoint();
        boolean mute = fault.random().withProbability(0.5);
        fault.blockNodes((from, to, message) -> (mute ? from : to) == endpoint);
    }

    static void partition(FaultInstance fault) {
        long side = fault.random().bits();
        fault.blockNodes((from, to, message) -> (side >> from & 1) != (side >> to & 1));
    }

    static void holes(FaultInstance fault) {
        double share = fault.random().unit();
        long cut = pairs(fault, share);
        fault.blockNodes((from, to, message) -> has(cut, from, to));
    }

    /** Returns a random set of directed links as a 7 by 7 bit matrix, for up to seven nodes. */
    private static long pairs(FaultInstance fault, double share) {
        long pairs = 0;
        for (int i = 0; i < 49; i++) {
            pairs |= fault.random().withProbability(share) ? 1L << i : 0;
        }
        return pairs;
    }

    private static boolean has(long pairs, int from, int to) {
        return (pairs >> (7 * from + to) & 1) != 0;
    }

    static void bridge(FaultInstance fault) {
        int bridge = fault.victim().endpoint();
        long side = fault.random().bits();
        fault.blockNodes((from, to, message) ->
                from != bridge && to != bridge && (side >> from & 1) != (side >> to & 1));
    }

    static void star(FaultInstance fault) {
        int centre = fault.victim().endpoint();
        fault.blockNodes((from, to, message) -> from != centre && to != centre);
    }

    static void ring(FaultInstance fault) {
        int size = fault.world().size();
        List<Integer> endpoints = new ArrayList<>();
        for (int endpoint = 0; endpoint < size; endpoint++) {
            endpoints.add(fault.random().below(endpoint + 1), endpoint);
        }
        fault.blockNodes((from, to, message) -> {
            int apart = Math.abs(endpoints.indexOf(from) - endpoints.indexOf(to));
            return apart != 1 && apart != size - 1;
        });
    }

    /**
     * Repeatedly cuts and restores some links. One cycle lasts either one heartbeat interval, or
     * 0.3 to 3 election timeouts.
     */
    static void flapping(FaultInstance fault) {
        Simulator world = fault.world();
        SeededRandom random = fault.random();
        long timeout = world.settings().electionTimeout();
        long period = random.withProbability(0.3)
                ? world.settings().heartbeat()
                : random.between(3 * timeout / 10, 3 * timeout);
        long began = world.events().now();
        int endpoint = fault.victim().endpoint();
        long some = pairs(fault, 0.3);
        boolean links = random.withProbability(0.5);
        Obstacle down = (from, to, message) -> links
                ? has(some, from, to) || has(some, to, from)
                : from == endpoint || to == endpoint;
        fault.blockNodes((from, to, message) -> (world.events().now() - began) * 2 / period % 2 == 0
                && down.stops(from, to, message));
    }

    static void storm(FaultInstance fault) {
        SeededRandom random = fault.random();
        Simulator world = fault.world();
        world.quality(new SimPlan.Network(
                random.between(MILLISECOND, 50 * MILLISECOND), random.unit() / 2, 0.2, 0.5, 0));
        long before = world.network().sent();
        fault.undo(() -> {
            fault.tookEffectIf(world.network().sent() > before);
            world.resetNetwork();
        });
    }

    static void clog(FaultInstance fault) {
        long some = pairs(fault, 0.3);
        int endpoint = fault.victim().endpoint();
        boolean one = fault.random().withProbability(0.5);
        fault.world().forLinks((from, to) -> {
            if (one ? from == endpoint || to == endpoint : has(some, from, to)) {
                fault.undo(fault.world().network().clog(from, to, fault::tookEffect));
            }
        });
    }

    /** Limits the bandwidth of random links, but leaves enough for heartbeats. */
    static void narrow(FaultInstance fault) {
        double share = fault.random().unit();
        long some = pairs(fault, share);
        long heartbeats = SimPlan.SECOND / fault.world().settings().heartbeat();
        int rate = (int) (fault.random().between(200, 2000) * heartbeats);
        fault.world().forLinks((from, to) -> {
            if (has(some, from, to)) {
                fault.undo(fault.world().network().narrow(from, to, rate, fault::tookEffect));
            }
        });
    }

    /** Drops everything in one direction of one link, without the sender noticing. */
    static void halfOpen(FaultInstance fault) {
        int from = fault.victim().endpoint();
        int to = fault.world().anyNode(fault.random()).endpoint();
        fault.blockNodes((a, b, message) -> a == from && b == to);
    }

    /**
     * Resets the connection between two nodes. Drops the messages in flight, and all further
     * messages until the nodes reconnect.
     */
    static void reset(FaultInstance fault) {
        int a = fault.victim().endpoint();
        int b = fault.world().anyNode(fault.random()).endpoint();
        fault.tookEffectIf(fault.world().network().reset(a, b));
        Runnable reconnect = fault.world()
                .network()
                .addObstacle(
                        (from, to, message) -> from == a && to == b || from == b && to == a,
                        fault::tookEffect);
        fault.undo(reconnect);
        long pause = fault.random().exponential(fault.world().settings().heartbeat());
        fault.world().events().after(pause, reconnect);
    }

    static void refused(FaultInstance fault) {
        SimNode node = fault.victim();
        NodeStatus other = fault.world().anyNode(fault.random()).status();
        if (other != null) {
            fault.tookEffectIf(node.offer(new Input.Gone(other.self())));
        }
    }

    static void someMessages(FaultInstance fault) {
        Predicate<Message> lost = fault.random().pick(CLASSES);
        long some = pairs(fault, fault.random().unit());
        fault.blockNodes((from, to, message) ->
                message != null && has(some, from, to) && lost.test(message));
    }

    static void clientsCutOff(FaultInstance fault) {
        int endpoint = fault.victim().endpoint();
        int nodes = fault.world().size();
        fault.block((from, to, message) -> from >= nodes && to == endpoint);
    }

    static void answersLost(FaultInstance fault) {
        int endpoint = fault.victim().endpoint();
        int nodes = fault.world().size();
        double share = fault.random().unit();
        fault.block((from, to, message) ->
                to >= nodes && from == endpoint && fault.random().withProbability(share));
    }

    static void lateConfirmations(FaultInstance fault) {
        fault.repeat(
                fault.about(fault.world().settings().heartbeat()),
                () -> fault.tookEffectIf(
                        fault.world().network().replayConfirmations(REPLAYED, fault.random())));
    }

    static void replay(FaultInstance fault) {
        long pause = fault.world().settings().electionTimeout() / 2;
        fault.repeat(
                fault.about(pause),
                () -> fault.tookEffectIf(fault.world().network().replay(REPLAYED, fault.random())));
    }
}
