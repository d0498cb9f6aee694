package io.raftctl.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.Input;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Event;
import io.raftd.sim.CapturedReply;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The clients of an operated cluster. They write at every node that thinks that it leads. */
final class Writer {
    static final int LARGE_VALUE = 3000;

    /** A heavy load eases after this time, so that no run takes long. */
    private static final long RUSH = 30 * SimPlan.SECOND;

    private final Simulator world;
    private final SeededRandom random;
    private final UUID session;
    private long sequence;
    private boolean idle = true;
    private boolean resting;

    Writer(Simulator world) {
        this.world = world;
        random = world.random().fork("writer");
        session = random.uuid();
    }

    /** Overwrites one key from now on, with this mean pause in ns. */
    void load(long pause, int bytes) {
        idle = false;
        world.events().after(random.exponential(pause), () -> {
            if (!resting) {
                propose(put("load", bytes));
            }
            load(world.events().now() < RUSH ? pause : Math.max(pause, SimPlan.SECOND / 5), bytes);
        });
    }

    /** Lets a long time pass without the load, whose archive would not fit into the heap. */
    void rest(long time) {
        resting = true;
        world.run(time);
        resting = false;
    }

    boolean isIdle() {
        return idle;
    }

    /** Returns whether a small write commits within this time, in ns. */
    boolean commitsWithin(long bound) {
        return writes("probe", 1, bound);
    }

    boolean writes(String key, int bytes, long bound) {
        return commits(put(key, bytes), bound);
    }

    boolean commits(Command command, long bound) {
        List<CapturedReply<StateMachine.Result>> attempts = new ArrayList<>();
        long end = world.events().now() + bound;
        while (world.events().now() < end) {
            attempts.addAll(propose(command));
            long retryAt = Math.min(end, world.events().now() + SimPlan.SECOND / 2);
            while (world.events().next(retryAt)) {
                attempts.removeIf(attempt -> attempt.refusal() != null);
                if (attempts.stream().anyMatch(CapturedReply::isAnswered)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Command put(String key, int bytes) {
        return new Command.Put(key.getBytes(UTF_8), new byte[bytes]);
    }

    private List<CapturedReply<StateMachine.Result>> propose(Command command) {
        List<CapturedReply<StateMachine.Result>> replies = new ArrayList<>();
        for (SimNode node : world.nodes()) {
            if (node.status() != null && node.status().role() == Event.RoleName.LEADER) {
                sequence++;
                Proposal write =
                        new Proposal(new SessionStamp(session, sequence, sequence, 0), command);
                CapturedReply<StateMachine.Result> reply = new CapturedReply<>();
                if (node.offer(new Input.Propose(CommandCodec.encode(write), reply))) {
                    replies.add(reply);
                }
            }
        }
        return replies;
    }
}
