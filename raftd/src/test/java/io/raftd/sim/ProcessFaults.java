package io.raftd.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.raft.model.ReadLease;
import io.raftd.sim.files.CrashPoints.Kind;
import io.raftd.sim.files.CrashPoints.Point;
import io.raftd.sim.files.Operation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements the faults that the simulator injects into processes and clocks, and the simulated
 * operator actions. {@link Fault} describes each fault and action.
 */
final class ProcessFaults {
    /** An hour in ms. */
    private static final long HOUR = 3_600_000;

    private ProcessFaults() {}

    static void kill(FaultInstance fault) {
        kill(fault, fault.victim());
    }

    private static void kill(FaultInstance fault, SimNode node) {
        fault.tookEffectIf(node.isUp());
        node.kill();
        fault.undo(node::startIfDown);
    }

    static void killAll(FaultInstance fault) {
        fault.world().nodes().forEach(node -> kill(fault, node));
    }

    static void killLeaders(FaultInstance fault) {
        long pollInterval = fault.world().settings().heartbeat();
        SimNode[] first = new SimNode[1];
        fault.repeat(() -> pollInterval, () -> {
            @Nullable SimNode leader = fault.world().leader();
            if (leader != null && first[0] == null) {
                first[0] = leader;
                leader.kill();
                fault.undo(leader::startIfDown);
            } else if (leader != null && leader != first[0]) {
                kill(fault, leader);
            }
        });
    }

    static void powerLoss(FaultInstance fault) {
        powerLoss(fault, fault.victim());
    }

    private static void powerLoss(FaultInstance fault, SimNode node) {
        fault.tookEffectIf(node.isUp());
        node.losePower();
        fault.undo(node::startIfDown);
    }

    static void powerLossOfAll(FaultInstance fault) {
        fault.world().nodes().forEach(node -> powerLoss(fault, node));
    }

    static void deathAtAWrite(FaultInstance fault) {
        SimNode node = fault.victim();
        SeededRandom random = fault.random();
        fault.whenDead(node, () -> {
            fault.tookEffect();
            if (random.withProbability(0.5)) {
                node.losePower();
            }
            node.files().faults().killAfter(random.below(12));
        });
        List<Point> points = fault.world().crashPoints().reached();
        if (points.isEmpty() || random.withProbability(0.2)) {
            node.files().faults().killAfter(random.below(30));
        } else {
            node.files().faults().killAtNext(random.pick(points));
            // Many points are reached only around a snapshot.
            node.offer(new Input.TakeSnapshot(new CapturedReply<>()));
        }
        fault.undo(() -> {
            node.cancelCrash();
            node.startIfDown();
        });
    }

    static void deathInBootstrap(FaultInstance fault) {
        SimNode node = fault.victim();
        if (!node.hasJoined()) {
            List<Operation> first = List.of(Operation.CREATE, Operation.WRITE, Operation.FSYNC);
            dieTwice(
                    fault,
                    node,
                    new Point(fault.random().pick(first), Kind.HARD_STATE),
                    new Point(Operation.DELETE, Kind.HARD_STATE));
        }
    }

    static void deathAtACut(FaultInstance fault) {
        dieTwice(
                fault,
                fault.victim(),
                new Point(Operation.WRITE, Kind.SEGMENT),
                new Point(Operation.TRUNCATE, Kind.SEGMENT));
    }

    /**
     * Isolates a node until it probably needs a snapshot. Then reconnects the node and crashes it
     * during the snapshot transfer.
     */
    static void deathInTransfer(FaultInstance fault) {
        SimNode node = fault.victim();
        int endpoint = node.endpoint();
        Runnable heal = fault.world()
                .network()
                .addObstacle((from, to, message) -> from == endpoint || to == endpoint, () -> {});
        fault.undo(heal);
        long timeout = fault.world().settings().electionTimeout();
        fault.later(2 * timeout, () -> snapshotOfOthers(fault, node));
        fault.later(2 * timeout + timeout / 4, () -> {
            heal.run();
            List<Point> points = List.of(
                    new Point(Operation.CREATE, Kind.STAGED),
                    new Point(Operation.WRITE, Kind.STAGED),
                    new Point(Operation.WRITE, Kind.STAGED),
                    new Point(Operation.RENAME, Kind.TEMPORARY),
                    new Point(Operation.FSYNC, Kind.TEMPORARY));
            Point first = fault.random().pick(points);
            Point second = fault.random().withProbability(0.5)
                    ? new Point(Operation.DELETE, Kind.STAGED)
                    : fault.random().pick(points);
            dieTwice(fault, node, first, () -> sendAnother(fault, node), second);
        });
    }

    private static void snapshotOfOthers(FaultInstance fault, SimNode node) {
        for (SimNode other : fault.world().nodes()) {
            if (other != node) {
                other.offer(new Input.TakeSnapshot(new CapturedReply<>()));
            }
        }
    }

    /**
     * Makes the other nodes take new snapshots and kills the leader, so that the next leader sends
     * {@code node} a different snapshot.
     */
    private static void sendAnother(FaultInstance fault, SimNode node) {
        snapshotOfOthers(fault, node);
        SimNode leader = fault.world().leader();
        if (leader != null && leader != node) {
            leader.kill();
            fault.later(fault.world().settings().electionTimeout(), leader::startIfDown);
            fault.undo(leader::startIfDown);
        }
    }

    private static void dieTwice(FaultInstance fault, SimNode node, Point first, Point second) {
        dieTwice(fault, node, first, () -> {}, second);
    }

    private static void dieTwice(
            FaultInstance fault, SimNode node, Point first, Runnable between, Point second) {
        fault.whenDead(node, () -> {
            fault.tookEffect();
            between.run();
            fault.whenDead(node, () -> {});
            node.files().faults().killAtNext(second);
        });
        node.files().faults().killAtNext(first);
        fault.undo(() -> {
            node.cancelCrash();
            node.startIfDown();
        });
    }

    static void deathInRecovery(FaultInstance fault) {
        SimNode node = fault.victim();
        node.losePower();
        fault.whenDead(node, fault::tookEffect);
        node.files().faults().killAfter(fault.random().below(12));
        node.startIfDown();
        node.cancelCrash();
        node.kill();
        if (fault.random().withProbability(0.5)) {
            node.losePower();
        }
        fault.undo(node::startIfDown);
    }

    static void restartLoop(FaultInstance fault) {
        long timeout = fault.world().settings().electionTimeout();
        long period = fault.random().between(timeout / 10, 3 * timeout);
        SimNode node = fault.victim();
        fault.repeat(() -> period, () -> {
            fault.tookEffectIf(node.isUp());
            node.kill();
            node.startIfDown();
        });
    }

    static void oldRelease(FaultInstance fault) {
        List<SimNode> nodes = fault.world().nodes();
        if (nodes.stream().anyMatch(SimNode::hasJoined)) {
            return;
        }
        int level = 1 + fault.random().below(MixedReleases.NEW - 1);
        for (SimNode node : nodes) {
            node.install(level);
            fault.undo(() -> fault.tookEffectIf(node.install(MixedReleases.NEW)));
        }
        if (fault.random().withProbability(0.5)) {
            fault.repeat(
                    fault.about(20 * fault.world().settings().electionTimeout()),
                    () -> fault.tookEffectIf(fault.victim().install(MixedReleases.NEW)));
        }
    }

    static void stop(FaultInstance fault) {
        fault.victim().stop(fault::tookEffect);
    }

    static void pause(FaultInstance fault) {
        SimNode node = fault.victim();
        node.pause(fault::tookEffect);
        fault.undo(node::resume);
    }

    /**
     * Suspends a node's machine, so that its clock stops too. Read leases rely on running clocks,
     * so a simulation with leases only pauses the process instead.
     */
    static void suspend(FaultInstance fault) {
        if (fault.world().plan().faults().contains(Fault.LEASES)) {
            pause(fault);
            return;
        }
        SimNode node = fault.victim();
        node.suspend(fault::tookEffect);
        fault.undo(node::resume);
    }

    static void clockRate(FaultInstance fault) {
        SimNode node = fault.victim();
        node.clocks().faster((2 * fault.random().unit() - 1) * SimPlan.MAX_RATE_ERROR);
        fault.tookEffect();
        fault.undo(() -> node.clocks().faster(0));
    }

    static void wallClockJump(FaultInstance fault) {
        fault.victim().clocks().wallOffset(fault.random().between(-HOUR, HOUR));
        fault.tookEffect();
    }

    static void flood(FaultInstance fault) {
        SeededRandom random = fault.random();
        for (int i = random.below(100); i > 0; i--) {
            SessionStamp stamp = new SessionStamp(random.uuid(), 1, 1, 0);
            Command write = new Command.Increment("flood".getBytes(UTF_8), 1);
            byte[] command = CommandCodec.encode(new Proposal(stamp, write));
            for (SimNode node : fault.world().nodes()) {
                fault.tookEffectIf(node.offer(new Input.Propose(command, new CapturedReply<>())));
            }
        }
    }

    static void remove(FaultInstance fault) {
        SimNode node = fault.victim();
        Simulator world = fault.world();
        if (world.size() > 1 && world.isWhole() && world.operator().remove(node)) {
            node.whenLost(fault::tookEffect);
            fault.undo(() -> world.operator().bringBack(node));
        }
    }

    static void demote(FaultInstance fault) {
        SimNode node = fault.victim();
        if (fault.world().isWhole() && fault.world().operator().demote(node)) {
            fault.tookEffect();
            fault.undo(() -> fault.world().operator().bringBack(node));
        }
    }

    static void leases(FaultInstance fault) {
        SeededRandom random = fault.random();
        ReadLease lease =
                random.withProbability(0.3) ? null : fault.world().plan().lease(random);
        List<CapturedReply<MembershipOutcome>> asked = new ArrayList<>();
        fault.repeat(() -> fault.world().settings().electionTimeout(), () -> {
            SimNode leader = fault.world().leader();
            if (asked.stream().anyMatch(reply -> reply.value() != null)) {
                fault.tookEffect();
            } else if (leader != null) {
                asked.add(new CapturedReply<>());
                leader.offer(new Input.ChangeMembers(
                        new MembershipChange.SetLease(lease), null, false, false, asked.getLast()));
            }
        });
    }

    static void snapshot(FaultInstance fault) {
        for (SimNode node : fault.world().nodes()) {
            if (fault.random().withProbability(0.5)) {
                fault.tookEffectIf(node.offer(new Input.TakeSnapshot(new CapturedReply<>())));
            }
        }
        if (fault.random().withProbability(0.5)) {
            ForcedInstalls.begin(fault, fault::tookEffect);
        }
    }

    static void restore(FaultInstance fault) {
        fault.world().restores().begin(fault.random(), fault::tookEffect);
    }

    static void transfer(FaultInstance fault) {
        String target =
                fault.random().withProbability(0.5) ? null : fault.victim().id();
        for (SimNode node : fault.world().nodes()) {
            fault.tookEffectIf(
                    node.offer(new Input.TransferLeadership(target, new CapturedReply<>())));
        }
    }
}
