package io.raftd.sim;

import static io.raftd.kv.TestCommands.unconditional;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult.Renewed;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.TransactionOp;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.sim.ProgressBounds.Moment;
import io.raftd.sim.ProgressBounds.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Puts a {@link SimLoad} on a simulated cluster, and passes each request and each lease to the
 * {@link ProgressBounds}. Beside the crowds, there are occasional and steady writers, a reader,
 * holders that renew their leases, and holders that never do. Nothing fails, so nothing may be
 * refused.
 */
final class LoadRun {
    private final SimLoad load;
    private final Scenario cluster;
    private final EventQueue events;
    private final SeededRandom random;
    private final ProgressBounds bounds;
    private final SimNode leader;
    private final List<SimForwarding> followers = new ArrayList<>();
    private long end;
    private long lastLease;
    private long lastClient;

    /** The leases that run out together have the ids 1 to this one, and end in that order. */
    private long lastOfFleet;

    private long endedOfFleet;

    /** The requests without an answer, and the leases that are still to be checked. */
    private int open;

    LoadRun(SimLoad load) {
        this.load = load;
        cluster = new Scenario(load.plan());
        events = cluster.world().events();
        random = new SeededRandom(load.seed()).fork("clients");
        bounds = new ProgressBounds(load, events, this::expiredKeys);
        leader = cluster.leader();
        for (int i = 1; i < load.nodes(); i++) {
            followers.add(new SimForwarding(events, leader, load.linkRate()));
        }
    }

    /** Returns the highest share of each bound that a request has used, in per cent. */
    Map<String, Long> run() {
        grantFleet(random.between(5, 10) * SECOND);
        slowDown();
        end = events.now() + load.duration();
        startClients();
        cluster.run(load.duration() / 2);
        Moment grown = bounds.now();
        cluster.run(load.duration() / 2);
        bounds.checkRate(grown);
        cluster.await(
                "all requests are answered",
                6 * load.duration() + bounds.lateness(),
                () -> open == 0);
        return bounds.used();
    }

    /** Grants the leases that run out together, gives them their keys, and renews them at once. */
    private void grantFleet(long ttl) {
        List<Long> ids = new ArrayList<>();
        for (int i = 0; i <= load.leasesAtOnce(); i++) {
            ids.add(grant(ttl, () -> {}));
        }
        cluster.await("the leases are granted", ttl, () -> open == 0);
        if (load.keysPerLease() > 0) {
            ids.forEach(this::putKeysOf);
            cluster.await("the keys are stored", ttl, () -> open == 0);
        }
        byte[] renewal = encode(new MvccCommand.Renew(ids));
        leader.offer(Input.Propose.urgent(renewal, answer(renewed -> {})));
        cluster.await("the leases are renewed", ttl, () -> open == 0);
        lastOfFleet = lastLease;
        expectEnd(1, lastOfFleet, ttl);
        // The leader must forget how quick its disk has been so far.
        cluster.run(SECOND);
    }

    private void putKeysOf(long lease) {
        byte[] puts = encode(unconditional(IntStream.range(0, load.keysPerLease())
                .mapToObj(i ->
                        SimTransactions.put(lease + "/" + i, "", TransactionOp.Expiry.LEASE, lease))
                .toArray(TransactionOp[]::new)));
        leader.offer(new Input.Propose(puts, answer(stored -> {})));
    }

    private long expiredKeys() {
        while (endedOfFleet < lastOfFleet && !exists(endedOfFleet + 1)) {
            endedOfFleet++;
        }
        return endedOfFleet * load.keysPerLease();
    }

    private boolean exists(long lease) {
        var store = requireNonNull(leader.process()).services().store();
        return store.reader().currentLeases().get(lease, 0) != null;
    }

    private void slowDown() {
        for (SimNode node : cluster.nodes()) {
            requireNonNull(node.process()).limitDisk(load.fsync(), load.diskRate());
        }
        cluster.world()
                .forLinks((from, to) ->
                        cluster.network().narrow(from, to, load.linkRate(), () -> {}));
    }

    private void startClients() {
        for (SimLoad.Crowd crowd : load.crowds()) {
            for (int i = 0; i < crowd.clients(); i++) {
                Client client = new Client(crowd.node());
                for (int write = 0; write < crowd.inFlight(); write++) {
                    events.after(random.below(SECOND), () -> keepWriting(client, crowd));
                }
            }
        }
        for (int node = 0; node < Math.min(2, load.nodes()); node++) {
            Client steady = new Client(node);
            steady.largeEnded = bounds.now();
            repeat(SECOND / 10, () -> new Write(steady, 10, () -> {}));
            repeat(10 * SECOND, () -> new Write(steady, load.largest(), () -> {}));
        }
        repeat(SECOND / 2, () -> writeOnce(10));
        repeat(3 * SECOND, () -> writeOnce((int) random.between(1, load.largest())));
        repeat(SECOND, () -> writeOnce(3 * random.pick(List.of(4000, 16_000))));
        repeat(5 * SECOND, this::changeMind);
        repeat(SECOND / 2, this::read);
        if (load.leasesPerSecond() > 0) {
            repeat(SECOND / load.leasesPerSecond(), this::grantAndDie);
        }
        repeat(5 * SECOND, this::grantAndRenew);
    }

    /** Runs an action at random times with this mean distance, until the load ends. */
    private void repeat(long mean, Runnable action) {
        events.after(random.exponential(mean), () -> {
            if (events.now() < end) {
                action.run();
                repeat(mean, action);
            }
        });
    }

    private void keepWriting(Client client, SimLoad.Crowd crowd) {
        if (events.now() < end) {
            Write write = new Write(client, crowd.valueBytes(), () -> keepWriting(client, crowd));
            if (random.withProbability(crowd.cancels())) {
                events.after(random.below(2 * SECOND), write::giveUp);
            }
        }
    }

    private void writeOnce(int bytes) {
        new Write(new Client(random.below(load.nodes())), bytes, () -> {});
    }

    /** A client gives up a large write, which must not hold up its next one. */
    private void changeMind() {
        Client client = new Client(random.below(load.nodes()));
        Write large = new Write(client, load.largest(), () -> {});
        events.after(random.below(SECOND), () -> {
            large.giveUp();
            events.after(SECOND / 4, () -> new Write(client, 10, () -> {}));
        });
    }

    private void read() {
        Moment sent = bounds.now();
        random.pick(cluster.nodes())
                .offer(new Input.Read(
                        new Query.Get(new byte[1]),
                        false,
                        answer(found -> bounds.checkBesideWrites("a read", sent)),
                        Runnable::run));
    }

    private long grant(long ttl, Runnable then) {
        byte[] grant = encode(new MvccCommand.Grant(++lastLease, ttl / MILLISECOND));
        leader.offer(new Input.Propose(grant, 0, ++lastClient, 0, answer(granted -> then.run())));
        return lastLease;
    }

    private void grantAndDie() {
        long ttl = random.between(2, 5) * SECOND;
        long lease = lastLease + 1;
        grant(ttl, () -> expectEnd(lease, lease, ttl));
    }

    /** Checks in due time that these leases, which have just been granted, are gone. */
    private void expectEnd(long first, long last, long ttl) {
        open++;
        events.after(ttl + bounds.lateness(), () -> {
            open--;
            for (long lease = first; lease <= last; lease++) {
                Violation.unless(
                        !exists(lease),
                        "Progress: the lease %d of a dead holder exists %,d ms after its ttl; %s",
                        lease,
                        bounds.lateness() / MILLISECOND,
                        load);
            }
        });
    }

    /** A holder can trust its lease only if the ttl covers a renewal's wait. */
    private void grantAndRenew() {
        long ttl = 2 * bounds.roundTrip() + random.below(5 * SECOND);
        long lease = lastLease + 1;
        grant(ttl, () -> keepRenewing(lease, ttl));
    }

    private void keepRenewing(long lease, long ttl) {
        Moment sent = bounds.now();
        Reply<Result> reply = answer(result -> {
            bounds.checkBesideWrites("a renewal", sent);
            Violation.unless(
                    !((Renewed) result).leases().isEmpty(),
                    "Progress: a live holder has lost the lease %d; %s",
                    lease,
                    load);
            if (events.now() < end) {
                long pause = Math.max(0, sent.time() + ttl / 3 - events.now());
                events.after(pause, () -> keepRenewing(lease, ttl));
            }
        });
        byte[] renewal = encode(new MvccCommand.Renew(List.of(lease)));
        leader.offer(Input.Propose.urgent(renewal, reply));
    }

    private static byte[] encode(Command command) {
        return CommandCodec.encode(new Proposal(SessionStamp.NONE, command));
    }

    /** Returns a reply that accepts no refusal. It calls {@code then} after the node's turn. */
    private <T> Reply<T> answer(Consumer<T> then) {
        open++;
        return new Reply<>() {
            @Override
            public void done(T value) {
                events.after(0, () -> {
                    open--;
                    then.accept(value);
                });
            }

            @Override
            public void refused(Refusal refusal) {
                throw new Violation("Progress: a request was refused: " + refusal + "; " + load);
            }
        };
    }

    /** One connection to a node. */
    private final class Client {
        final long id = ++lastClient;
        final int node;

        /** The number of writes that the client waits for. */
        int waiting;

        /** How many of those are not small. */
        int large;

        /** When the last of these was answered. It is null unless the client never pauses. */
        @Nullable
        Moment largeEnded;

        Client(int node) {
            this.node = node;
        }
    }

    /** A put, which is sent when it is created. */
    private final class Write implements Reply<Result> {
        private final Client client;
        private final Runnable next;
        private final Sent sent;
        private final boolean alone;
        private @Nullable Moment givenUp;
        private boolean answered;

        /** {@code next} runs when the client no longer waits for this write. */
        Write(Client client, int bytes, Runnable next) {
            this.client = client;
            this.next = next;
            alone = client.waiting == 0;
            client.waiting++;
            open++;
            byte[] command = encode(unconditional(new TransactionOp.Put(
                    ("k" + client.id % 4).getBytes(UTF_8),
                    new byte[bytes],
                    TransactionOp.Expiry.NEVER,
                    0,
                    false)));
            sent = bounds.sent(command.length);
            client.large += isSmall() ? 0 : 1;
            if (client.node == 0) {
                leader.offer(new Input.Propose(command, 0, client.id, 0, this));
            } else {
                followers.get(client.node - 1).forward(client.id, command, this);
            }
        }

        private boolean isSmall() {
            return sent.bytes() <= ProgressBounds.SMALL;
        }

        void giveUp() {
            if (!answered) {
                givenUp = bounds.now();
                stopWaiting();
            }
        }

        private void stopWaiting() {
            client.waiting--;
            if (!isSmall()) {
                client.large--;
                client.largeEnded = client.largeEnded == null ? null : bounds.now();
            }
            bounds.left(sent);
            events.after(MILLISECOND, next);
        }

        @Override
        public boolean isAbandoned() {
            return givenUp != null;
        }

        @Override
        public void done(Result result) {
            end();
            bounds.finished(sent);
        }

        @Override
        public void refused(Refusal refusal) {
            Violation.unless(isAbandoned(), "Progress: a write was refused: %s; %s", refusal, load);
            end();
        }

        private void end() {
            answered = true;
            open--;
            if (givenUp != null) {
                bounds.checkAbandoned(givenUp);
                return;
            }
            if (alone && isSmall()) {
                bounds.checkSmall(sent);
            } else if (isSmall() && client.largeEnded != null && client.large == 0) {
                bounds.checkSteady(sent, client.largeEnded);
            } else if (alone && client.node == 0) {
                bounds.checkShare(sent);
            }
            bounds.checkOrder(sent, client.node != 0);
            stopWaiting();
        }
    }
}
