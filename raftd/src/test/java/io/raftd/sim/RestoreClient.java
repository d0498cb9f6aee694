package io.raftd.sim;

import static io.raftd.kv.TestCommands.restoreOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.history.Call;
import io.raftd.history.CallResult;
import io.raftd.history.Operation;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client that restores a random backup into the running cluster. A restore consists of
 * several steps: begin, batches of keys, and commit. Each step has its own session, in which the
 * client retries until it gets a result. In the history for the linearizability check, a restore
 * appears as one write per key.
 */
final class RestoreClient {
    private static final int CLIENT = -1;

    private final Simulator world;
    private final List<Task> tasks = new ArrayList<>();

    RestoreClient(Simulator world) {
        this.world = world;
    }

    /** Returns whether no restore is in progress. */
    boolean isIdle() {
        return tasks.isEmpty();
    }

    /**
     * Starts a restore, which supersedes any restore in progress. Runs {@code done} if the new
     * restore commits.
     */
    void begin(SeededRandom random, Runnable done) {
        Task task = new Task(random, done);
        tasks.add(task);
        task.later();
    }

    private final class Task {
        private final SeededRandom random;
        private final Runnable done;
        private final UUID session;
        private final List<Call> parts = new ArrayList<>();
        private final List<RestoreStep> steps = new ArrayList<>();
        private int next;
        private byte @Nullable [] command;
        private long invoked;
        private @Nullable CapturedReply<StateMachine.Result> asked;
        private int pollsLeft;

        Task(SeededRandom random, Runnable done) {
            this.random = random;
            this.done = done;
            session = random.uuid();
            draw();
        }

        /** Generates a backup with a random subset of the keys, and numeric or text values. */
        private void draw() {
            UUID id = random.uuid();
            RestoreTotals totals = new RestoreTotals();
            List<Batch> batches = new ArrayList<>();
            for (String key : Workload.keys()) {
                String number = Integer.toString(random.below(1000));
                String value = random.withProbability(0.3)
                        ? null
                        : random.withProbability(0.5) ? number : "r" + number;
                parts.add(Call.restore(key, value));
                if (value != null) {
                    Pair pair = new Pair(key.getBytes(UTF_8), value.getBytes(UTF_8));
                    totals.add(pair.key(), pair.value());
                    batches.add(new Batch(id, batches.size(), List.of(pair)));
                }
            }
            if (world.plan().coordination()) {
                CoordinationWorkload.KEYS.forEach(key -> parts.add(Call.restore(key, null)));
            }
            Begin begin = restoreOf(totals, id);
            steps.add(begin);
            steps.addAll(batches);
            steps.add(new Commit(id));
        }

        void later() {
            long pause = random.exponential(world.settings().heartbeat());
            world.events().after(pause, this::step);
        }

        private void step() {
            boolean ended = false;
            if (asked != null && asked.value() instanceof CommandResult result) {
                ended = answered(result);
            } else if (asked == null || asked.isAnswered() || --pollsLeft <= 0) {
                ask();
            }
            if (ended) {
                tasks.remove(this);
            } else {
                later();
            }
        }

        private void ask() {
            SimNode leader = world.leader();
            NodeStatus status = leader == null ? null : leader.status();
            if (leader == null || status == null) {
                return;
            }
            if (command == null) {
                command = command(status.machine().clusterTimeMs());
                invoked = world.events().now();
            }
            CapturedReply<StateMachine.Result> reply = new CapturedReply<>();
            if (leader.offer(new Input.Propose(command, reply))) {
                asked = reply;
                pollsLeft = 20;
            }
        }

        /**
         * Encodes the next step as the first command of a new session. {@code clusterTimeMs} is the
         * session's start time.
         */
        private byte[] command(long clusterTimeMs) {
            SessionStamp stamp = new SessionStamp(
                    new UUID(session.getMostSignificantBits(), next), 1, 1, clusterTimeMs);
            return CommandCodec.encode(new Proposal(stamp, steps.get(next)));
        }

        /** Handles the result of a step. Returns true if the restore has committed or failed. */
        private boolean answered(CommandResult result) {
            boolean commits = next == steps.size() - 1;
            if (result instanceof Written) {
                world.invariants().acknowledged(Objects.requireNonNull(command));
                asked = null;
                command = null;
                next++;
                if (commits) {
                    record(new CallResult.Restored(), world.events().now());
                    done.run();
                }
                return commits;
            }
            if (commits && result instanceof Rejected) {
                record(null, Long.MAX_VALUE);
            }
            return true;
        }

        private void record(@Nullable CallResult outcome, long returned) {
            for (Call part : parts) {
                world.workload().record(new Operation(CLIENT, part, outcome, invoked, returned));
            }
        }
    }
}
