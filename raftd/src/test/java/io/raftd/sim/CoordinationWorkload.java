package io.raftd.sim;

import static io.raftd.sim.SimPlan.SECOND;

import io.raftd.history.Call;
import io.raftd.raft.model.Entry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs six additional simulated clients if the simulation's plan asks for them. Two clients run
 * transactions, two compete for a lock, and two watch keys. Their requests raise the cluster's
 * feature level to 2. The clients start at a random time, so that the level rises while faults are
 * active and the cluster already has data.
 */
final class CoordinationWorkload {
    static final int CLIENTS = 6;

    /** The keys that transactions write. */
    static final List<String> KEYS = List.of("t0", "t1", "t2");

    private final Simulator world;
    private final SeededRandom random;
    private final boolean enabled;
    private final long historyBytes;
    private final LockInvariants locks;
    private final CommittedChanges committed;
    private final SimHistory history;
    private final List<SimClient> clients = new ArrayList<>();
    private final List<SimWatcher> watchers = new ArrayList<>();
    private @Nullable HeavyClients heavy;
    private long stalledUntil;
    private long firstStalled;
    private int nextValue;

    CoordinationWorkload(Simulator world, SeededRandom random) {
        this.world = world;
        this.random = random;
        enabled = world.plan().coordination();
        boolean scripted = world.plan().duration() == 0;
        historyBytes = scripted ? Integer.MAX_VALUE : random.pick(List.of(2000, 20_000, 20_000));
        locks = new LockInvariants(world.events());
        committed = new CommittedChanges(locks::changed);
        history = new SimHistory(world, random.fork("history"), committed);
    }

    SimHistory history() {
        return history;
    }

    /** Returns a limit for the store's history that a random run can reach. */
    long historyBytes() {
        return historyBytes;
    }

    /** Adds the heavy clients to a run that has not started yet. */
    HeavyClients addHeavyClients() {
        history.enlarge();
        heavy = new HeavyClients(
                world, world.network().endpoints() - 1, random.fork("heavy"), committed);
        return heavy;
    }

    long watchedChanges() {
        return watchers.stream().mapToLong(SimWatcher::changes).sum();
    }

    /** Lets no node finish an entry for a while, as if that were very large. */
    void stallApplying(long duration) {
        stallApplying(duration, 0);
    }

    void stallApplying(long duration, long fromIndex) {
        stalledUntil = world.events().now() + duration;
        firstStalled = fromIndex;
    }

    boolean isStalled(Entry entry) {
        return world.events().now() < stalledUntil && entry.index() >= firstStalled;
    }

    void applied(Entry entry) {
        if (enabled) {
            committed.applied(entry);
        }
    }

    void start() {
        if (enabled) {
            world.events()
                    .after(random.between(0, world.plan().duration() / 2), this::startClients);
        }
    }

    private void startClients() {
        int endpoint = world.network().endpoints() - CLIENTS;
        long think = Math.max(world.plan().think(), world.plan().duration() / 200);
        for (String watched : List.of("", "t")) {
            SeededRandom own = random.fork("clients from " + endpoint);
            clients.add(new SimClient(
                    world, endpoint++, own.fork("transactions"), this::nextCall, think));
            watchers.add(new SimWatcher(world, endpoint++, own.fork("watch"), watched, committed));
            new SimLockHolder(world, endpoint++, own.fork("lock"), locks).start();
        }
        clients.forEach(SimClient::start);
        watchers.forEach(SimWatcher::step);
        new SimPastReader(world, random.fork("past"), committed).step();
        if (heavy != null) {
            heavy.start();
        }
    }

    private Call nextCall() {
        List<String> others = new ArrayList<>(KEYS);
        String key = others.remove(random.below(KEYS.size()));
        return switch (random.below(6)) {
            case 0 -> Call.get(key);
            case 1, 2 -> Call.scan("t", 0);
            default ->
                Call.transaction(
                        key,
                        committed.value(random.pick(KEYS)),
                        random.withProbability(0.2) ? null : "w" + nextValue++,
                        others.subList(random.below(2), 2));
        };
    }

    /** Checks that the lock gets a new holder after the last fault. */
    void awaitProgress() {
        long token = locks.holderToken();
        if (enabled) {
            world.await(
                    "the lock has a new holder",
                    100 * world.longestTimeout(),
                    () -> locks.holderToken() > token);
        }
    }

    /**
     * Checks that the leases expire on time once the clients have stopped, and that the watchers
     * catch up.
     */
    void awaitEnd() {
        if (!enabled) {
            return;
        }
        world.await(
                "the transactions have their answers",
                20 * SECOND,
                () -> clients.stream().allMatch(SimClient::isIdle));
        if (heavy != null) {
            heavy.awaitEnd();
        }
        world.run(world.settings().electionTimeout());
        world.await(
                "all leases have expired",
                SimLockHolder.LONGEST_TTL * world.longestTimeout(),
                () -> committed.totals().leases() == 0);
        world.await(
                "the watchers are up to date",
                100 * world.longestTimeout(),
                () -> watchers.stream().allMatch(SimWatcher::isUpToDate));
    }
}
