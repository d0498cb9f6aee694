package io.raftd.sim;

import static io.raftd.kv.TestCommands.unconditional;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.raftd.keys.LockKeys;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Executed;
import io.raftd.kv.command.CommandResult.Renewed;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand.Fenced;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.Renew;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A simulated client that takes a lock again and again. Sometimes the client releases the lock
 * normally. At other times it stalls for longer than the lock's time to live (ttl), and then writes
 * as if it still held the lock.
 */
record SimLockHolder(Simulator world, int endpoint, SeededRandom random, LockInvariants locks) {
    /** The longest ttl, in election timeouts. */
    static final int LONGEST_TTL = 5;

    void start() {
        new Claim().step();
    }

    /**
     * Sends a request once. If the request is lost or refused, the client's next step sends it
     * again.
     */
    private <T, A> void send(
            SimNode node,
            Function<Reply<T>, Input> request,
            Function<T, A> serve,
            Consumer<A> answered) {
        Reply<T> reply = new Reply<>() {
            @Override
            public void done(T value) {
                A answer = serve.apply(value);
                world.network().send(node.endpoint(), endpoint, () -> answered.accept(answer));
            }

            @Override
            public void refused(Refusal refusal) {}
        };
        world.network()
                .send(
                        endpoint,
                        node.endpoint(),
                        () -> node.offer(request.apply(node.atEndOfTurn(reply))));
    }

    private void propose(SessionStamp stamp, Command command, Consumer<CommandResult> answered) {
        byte[] encoded = CommandCodec.encode(new Proposal(stamp, command));
        SimNode leader = random.withProbability(0.9) ? world.leader() : null;
        send(
                leader == null ? world.anyNode(random) : leader,
                reply -> command instanceof Renew
                        ? Input.Propose.urgent(encoded, reply)
                        : new Input.Propose(encoded, reply),
                (StateMachine.Result result) -> (CommandResult) result,
                answered);
    }

    /** One attempt to hold the lock, with its own lease and session. */
    private final class Claim {
        private final UUID session = random.uuid();
        private final long ttl =
                random.between(1, LONGEST_TTL) * world.settings().electionTimeout();
        private final long begun = world.events().now();
        private long lease;
        private long token;
        private boolean holding;
        private boolean lost;

        void step() {
            if (!world.wantsWork()) {
                return;
            }
            if (lost) {
                start();
            } else if (holding && random.withProbability(0.3)) {
                leave();
            } else {
                advance();
                world.events().after(random.between(ttl / 8, ttl / 2), this::step);
            }
        }

        private void advance() {
            if (lease == 0) {
                grant();
                return;
            }
            renew();
            if (token == 0) {
                enqueue();
            } else if (holding) {
                writeFenced();
            } else {
                readQueue();
            }
        }

        private void grant() {
            propose(new SessionStamp(session, 1, 1, 0), new Grant(0, ttl / MILLISECOND), result -> {
                lease = ((Written) result).value();
                trustFrom(begun);
            });
        }

        private void renew() {
            long sent = world.events().now();
            propose(SessionStamp.NONE, new Renew(List.of(lease)), result -> {
                if (((Renewed) result).leases().isEmpty()) {
                    lost = true;
                } else {
                    trustFrom(sent);
                }
            });
        }

        /**
         * Records until when the client may rely on its lease. The client assumes that the leader's
         * clock runs as fast as the simulation allows, and adds no further safety margin.
         */
        private void trustFrom(long sent) {
            SimPlan plan = world.plan();
            double error = plan.faults().contains(Fault.CLOCK_RATE) ? SimPlan.MAX_RATE_ERROR : 0;
            locks.trusted(lease, sent + (long) (ttl / (1 + plan.clocks().drift() + error)));
        }

        private String key() {
            return LockKeys.key(LockInvariants.LOCK, lease);
        }

        private void enqueue() {
            propose(
                    new SessionStamp(session, 2, 1, 0),
                    unconditional(SimTransactions.put(key(), "", Expiry.LEASE, lease)),
                    result -> {
                        if (result.cached() instanceof Executed executed) {
                            token = executed.revision();
                        }
                    });
        }

        private void readQueue() {
            SimNode node = world.anyNode(random);
            send(
                    node,
                    reply -> new Input.Read(StoreReader.QUERY, false, reply, Runnable::run),
                    (StateMachine.Answer confirmed) -> requireNonNull(node.process())
                            .scan(LockKeys.queue(LockInvariants.LOCK)),
                    this::sawQueue);
        }

        private void sawQueue(List<Item> queue) {
            if (!holding && queue.stream().noneMatch(item -> item.createRevision() < token)) {
                holding = locks.acquire(lease, token);
            }
        }

        private void writeFenced() {
            Command put = new Command.Put(
                    LockInvariants.GUARDED.getBytes(UTF_8), Long.toString(token).getBytes(UTF_8));
            if (world.wantsWork()) {
                propose(
                        SessionStamp.NONE,
                        new Fenced(key().getBytes(UTF_8), token, put),
                        result -> {});
            }
        }

        private void leave() {
            if (random.withProbability(0.5)) {
                locks.released(lease);
                propose(SessionStamp.NONE, new Revoke(lease, new byte[0]), result -> {});
            } else {
                world.events().after(random.between(ttl, 2 * ttl), this::writeFenced);
            }
            start();
        }
    }
}
