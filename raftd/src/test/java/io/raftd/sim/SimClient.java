package io.raftd.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.history.Call;
import io.raftd.history.CallResult;
import io.raftd.history.Operation;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client that runs one operation at a time. It finds the leader, and retries with the
 * same session and sequence number until it gets a result or times out. It records each outcome for
 * the linearizability check.
 */
final class SimClient {
    private static final long TIMEOUT = 6 * SimPlan.SECOND;
    private static final long BACKOFF = 20 * SimPlan.MILLISECOND;

    private final Simulator world;
    private final int endpoint;
    private final SeededRandom random;
    private final Workload workload;
    private final Supplier<Call> calls;
    private final long think;
    private UUID session;
    private long sessionTimeMs;
    private long sequence;
    private SimNode target;
    private @Nullable Task task;

    SimClient(
            Simulator world, int endpoint, SeededRandom random, Supplier<Call> calls, long think) {
        this.world = world;
        this.endpoint = endpoint;
        this.random = random;
        this.workload = world.workload();
        this.calls = calls;
        this.think = think;
        this.target = world.anyNode(random);
        this.session = random.uuid();
    }

    /** Returns whether no operation is in progress. */
    boolean isIdle() {
        return task == null;
    }

    /**
     * Schedules the next operation. The client continues until the simulator stops the workload.
     */
    void start() {
        world.events().after(random.exponential(think), this::next);
    }

    private void next() {
        if (!world.wantsWork()) {
            return;
        }
        if (sequence == 0 || random.withProbability(0.01)) {
            openSession();
        }
        task = new Task(calls.get());
        task.attempt();
    }

    /** Starts a session. Its start time is read from the replicated clock on the target node. */
    private void openSession() {
        NodeStatus status = target.status();
        session = random.uuid();
        sessionTimeMs = status == null ? 0 : status.machine().clusterTimeMs();
        sequence = 0;
    }

    private void turnTo(SimNode node) {
        target = node;
    }

    /** One operation, including its retries. */
    private final class Task {
        private final Call call;
        private final byte @Nullable [] command;

        private final long invoked = world.events().now();
        private final long floor = world.invariants().acknowledgedIndex();
        private int attempts;
        private boolean uncertain;
        private boolean settled;
        private @Nullable CommandResult first;

        Task(Call call) {
            this.call = call;
            this.command = call.kind().reads() ? null : command();
        }

        private byte[] command() {
            sequence++;
            SessionStamp stamp = new SessionStamp(session, sequence, sequence, sessionTimeMs);
            return CommandCodec.encode(new Proposal(stamp, toCommand()));
        }

        private Command toCommand() {
            if (!call.others().isEmpty()) {
                return SimTransactions.write(call);
            }
            byte[] name = call.key().getBytes(UTF_8);
            String argument = Objects.requireNonNullElse(call.argument(), "");
            String expected = call.expected();
            return switch (call.kind()) {
                case PUT -> new Command.Put(name, argument.getBytes(UTF_8));
                case DELETE -> new Command.Delete(name);
                case INCREMENT -> new Command.Increment(name, Long.parseLong(argument));
                case COMPARE_AND_SET ->
                    new Command.CompareAndSet(
                            name,
                            expected == null
                                    ? new Command.Expect.Absent()
                                    : new Command.Expect.Value(expected.getBytes(UTF_8)),
                            argument.getBytes(UTF_8));
                case GET, SCAN, RESTORE ->
                    throw new IllegalStateException(call + " is not a write");
            };
        }

        void attempt() {
            if (settled) {
                return;
            }
            if (world.events().now() - invoked > TIMEOUT) {
                giveUp();
                return;
            }
            int attempt = ++attempts;
            boolean anywhere = command == null || random.withProbability(0.1);
            SimNode to = anywhere ? world.anyNode(random) : target;
            world.network().send(endpoint, to.endpoint(), () -> ask(to, attempt));
            long wait = random.between(1, 3) * world.settings().electionTimeout();
            world.events().after(wait, () -> {
                if (attempt == attempts && !settled) {
                    uncertain = true;
                    turnTo(world.anyNode(random));
                    attempt();
                }
            });
        }

        private void ask(SimNode node, int attempt) {
            if (command == null) {
                StateMachine.Query query = call.kind() == Call.Kind.GET
                        ? new Query.Get(call.key().getBytes(UTF_8))
                        : StoreReader.QUERY;
                node.offer(new Input.Read(
                        query, false, node.atEndOfTurn(got(node, attempt)), Runnable::run));
            } else if (!node.offer(
                    new Input.Propose(command, node.atEndOfTurn(written(node, attempt))))) {
                answer(node, () -> refused(attempt, Reason.BUSY, null));
            }
        }

        /** Sends a node's answer to this client over the simulated network. */
        private void answer(SimNode node, Runnable arrive) {
            world.network().send(node.endpoint(), endpoint, arrive);
        }

        private Reply<StateMachine.Answer> got(SimNode node, int attempt) {
            return new Reply<>() {
                @Override
                public void done(StateMachine.Answer value) {
                    NodeStatus status = Objects.requireNonNull(node.status());
                    Violation.unless(
                            status.log().appliedIndex() >= floor,
                            "Read freshness: %s has applied only index %d, but a client has"
                                    + " already seen index %d",
                            node.id(),
                            status.log().appliedIndex(),
                            floor);
                    if (value instanceof StoreReader) {
                        List<Item> scanned =
                                Objects.requireNonNull(node.process()).scan(call.key());
                        answer(node, () -> settle(SimTransactions.page(scanned)));
                        return;
                    }
                    var item = ((QueryResult.Got) value).item();
                    String found = item == null ? null : new String(item.value(), UTF_8);
                    answer(node, () -> settle(new CallResult.Found(found)));
                }

                @Override
                public void refused(Refusal refusal) {
                    answer(node, () -> Task.this.refused(attempt, refusal.reason(), null));
                }
            };
        }

        private Reply<StateMachine.Result> written(SimNode node, int attempt) {
            return new Reply<>() {
                @Override
                public void done(StateMachine.Result value) {
                    CommandResult result = ((CommandResult) value).cached();
                    CallResult outcome = outcome(result);
                    if (outcome == null) {
                        answer(node, () -> {
                            uncertain = true;
                            giveUp();
                        });
                        return;
                    }
                    world.invariants().acknowledged(Objects.requireNonNull(command));
                    Violation.unless(
                            first == null || first.equals(result),
                            "Exactly once: one write is answered with %s and %s",
                            first,
                            result);
                    first = result;
                    answer(node, () -> settle(outcome));
                }

                @Override
                public void refused(Refusal refusal) {
                    String leader = refusal.leader() == null
                            ? null
                            : refusal.leader().replica().node();
                    answer(node, () -> Task.this.refused(attempt, refusal.reason(), leader));
                }
            };
        }

        /**
         * Converts a result for the linearizability check. Returns null if the cluster no longer
         * remembers the write's outcome.
         */
        private @Nullable CallResult outcome(CommandResult result) {
            if (result instanceof CommandResult.Executed e
                    && e.failed() == CommandResult.Executed.NONE_FAILED) {
                return new CallResult.Written(call.expected() != null);
            }
            if (result instanceof CommandResult.Written w) {
                return call.kind() == Call.Kind.INCREMENT
                        ? new CallResult.Sum(w.value(), w.existed())
                        : new CallResult.Written(w.existed());
            }
            return result == CommandResult.Rejected.SESSION_EXPIRED
                            || result == CommandResult.Rejected.STALE
                    ? null
                    : new CallResult.Failed();
        }

        private void refused(int attempt, Reason reason, @Nullable String leader) {
            uncertain |= reason == Reason.UNKNOWN;
            if (attempt != attempts || settled) {
                return;
            }
            attempts++;
            turnTo(leader == null ? world.anyNode(random) : world.node(leader));
            world.events().after(random.exponential(BACKOFF), this::attempt);
        }

        private void settle(CallResult outcome) {
            if (!settled) {
                record(outcome, world.events().now());
                finish();
            }
        }

        private void giveUp() {
            if (settled) {
                return;
            }
            if (command != null) {
                if (uncertain) {
                    record(null, Long.MAX_VALUE);
                } else {
                    workload.refused(command);
                }
            }
            finish();
        }

        private void record(@Nullable CallResult outcome, long returned) {
            workload.record(new Operation(endpoint, call, outcome, invoked, returned));
        }

        private void finish() {
            settled = true;
            task = null;
            start();
        }
    }
}
