package io.raftd.raft;

import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.Ready.ReadGrant;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of {@link Raft} instances (cores) in which the test controls the network, the disks and
 * the clock. Messages wait in one queue until the test delivers or drops them.
 *
 * <p>{@link #settle} runs all pending work without advancing time. {@link #elapse} advances time
 * and runs the work that becomes due. Work is done in turns. In each turn, one core handles an
 * input, and {@link SafetyChecker} checks the result.
 */
final class TestCluster {
    static final long MS = 1_000_000;
    static final long ELECTION_TIMEOUT = 1000;
    static final long HEARTBEAT = 100;
    static final Settings SETTINGS = Settings.of(ELECTION_TIMEOUT * MS, HEARTBEAT * MS);

    final List<Message> network = new ArrayList<>();
    final SafetyChecker safety = new SafetyChecker();
    private final Settings settings;
    private final Map<String, TestReplica> replicas = new LinkedHashMap<>();
    /** Receives the output of every turn. */
    BiConsumer<TestReplica, Ready> onTurn = (replica, ready) -> {};

    private Predicate<Message> lost = m -> false;
    private long nextRead = 1;
    private long now = -5_000_000 * MS;

    /** Returns a freshly bootstrapped cluster of nodes named n1, n2 and so on. */
    static TestCluster of(int size) {
        return new TestCluster(
                SETTINGS,
                IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toArray(String[]::new));
    }

    static TestCluster of(String... nodes) {
        return new TestCluster(SETTINGS, nodes);
    }

    /**
     * Creates one replica for each string in {@code nodes}. The format is {@code name[@term][:
     * entry terms]}. For example, {@code "n1@4: 1 3"} is in term 4, and its log holds the initial
     * configuration followed by entries of terms 1 and 3. Without an explicit term, a replica is in
     * the term of its last entry. The earlier a node is listed, the shorter its election timeout
     * is.
     */
    TestCluster(Settings settings, String... nodes) {
        this(settings, List.of(nodes), i -> bound -> bound / nodes.length * i);
    }

    TestCluster(Settings settings, List<String> nodes, RandomnessOf randomness) {
        this.settings = settings;
        List<String> names = nodes.stream().map(n -> n.split("[@:]", 2)[0]).toList();
        Configuration members = members(names);
        for (int i = 0; i < nodes.size(); i++) {
            String[] parts = nodes.get(i).split(":", 2);
            String[] terms = parts.length < 2 ? new String[0] : parts[1].trim().split(" +", -1);
            TermLog log = TermLog.of(members);
            for (String term : terms) {
                log = log.and(Long.parseLong(term));
            }
            String[] at = parts[0].split("@", 2);
            long term = at.length < 2 ? log.lastTerm() : Long.parseLong(at[1]);
            ManualDisk disk = new ManualDisk(new HardState(term, null), log);
            TestReplica replica =
                    new TestReplica(id(names.get(i)), disk, settings, randomness.of(i));
            replica.start(now);
            replicas.put(names.get(i), replica);
        }
    }

    /** Starts a replica that has an empty log and is not yet a member. */
    TestReplica join(String name) {
        TestReplica replica = new TestReplica(
                id(name),
                new ManualDisk(HardState.NONE, new TermLog(List.of())),
                settings,
                b -> b - 1);
        replica.start(now);
        replicas.put(name, replica);
        return replica;
    }

    /** Asks the leader to change the membership to these voters and learners. */
    ChangeOutcome change(String leader, List<String> voters, List<String> learners) {
        Configuration.Group next = new Configuration.Group(
                members(voters).current().voters(), members(learners).current().voters());
        ChangeOutcome[] outcome = new ChangeOutcome[1];
        turn(
                leader,
                raft -> outcome[0] =
                        raft.changeMembership(next, raft.configuration().lease(), 1));
        return outcome[0];
    }

    /** Asks the leader to set the read lease. Null disables it. */
    ChangeOutcome lease(String leader, @Nullable ReadLease lease) {
        ChangeOutcome[] outcome = new ChangeOutcome[1];
        turn(
                leader,
                raft -> outcome[0] =
                        raft.changeMembership(raft.configuration().current(), lease, 1));
        return outcome[0];
    }

    /** Returns the names of the voters in the node's current configuration. */
    List<String> voters(String node) {
        return raft(node).configuration().current().voters().stream()
                .map(m -> m.replica().node())
                .toList();
    }

    /** Takes a snapshot of the node's applied state and reports it to the core. */
    Snapshot takeSnapshot(String node) {
        Snapshot taken = at(node).takeSnapshot();
        turn(node, raft -> raft.snapshotTaken(taken, 0));
        return taken;
    }

    /** Supplies the random number source of the i-th node. */
    interface RandomnessOf {
        LongUnaryOperator of(int i);
    }

    static ReplicaId id(String name) {
        return new ReplicaId(name, new UUID(name.hashCode(), 1));
    }

    static Configuration members(List<String> names) {
        return Configuration.of(
                names.stream().sorted().map(n -> new Member(id(n), n + ":7000")).toList());
    }

    /** Returns a configuration in which all replicas are voters. */
    Configuration members() {
        return members(List.copyOf(replicas.keySet()));
    }

    /**
     * Returns a log with this cluster's initial configuration, followed by one entry per given
     * term.
     */
    TermLog log(long... terms) {
        return TermLog.of(members(), terms);
    }

    long now() {
        return now;
    }

    Iterable<TestReplica> replicas() {
        return replicas.values();
    }

    TestReplica at(String node) {
        return Objects.requireNonNull(replicas.get(node), node);
    }

    Raft raft(String node) {
        return at(node).raft();
    }

    /** Runs one turn of a node with the given input. */
    Ready turn(String node, Consumer<Raft> input) {
        return turn(at(node), input);
    }

    private Ready turn(TestReplica replica, Consumer<Raft> input) {
        Ready ready = replica.turn(now, input);
        safety.check(replica, ready);
        network.addAll(ready.messages());
        onTurn.accept(replica, ready);
        return ready;
    }

    /** Delivers a message directly, bypassing the queue. */
    Ready step(Message m) {
        return turn(m.to().node(), raft -> raft.step(m));
    }

    long propose(String node, String... commands) {
        List<byte[]> all = new ArrayList<>();
        for (String command : commands) {
            all.add(command.getBytes(StandardCharsets.US_ASCII));
        }
        long[] first = new long[1];
        turn(node, raft -> first[0] = raft.propose(all));
        return first[0];
    }

    /** Starts a linearizable read on a node and returns the id of the read. */
    long read(String node) {
        long read = nextRead++;
        safety.asked(read);
        turn(node, raft -> raft.readIndex(read));
        return read;
    }

    /** Returns the result of a read, or null if it is still pending. */
    @Nullable
    ReadGrant answer(String node, long read) {
        return at(node).reads.get(read);
    }

    /** Removes and returns the queued messages of this type. */
    <M extends Message> List<M> take(Class<M> type) {
        return take(type, m -> true);
    }

    <M extends Message> List<M> take(Class<M> type, Predicate<M> which) {
        List<M> taken = new ArrayList<>();
        for (Iterator<Message> i = network.iterator(); i.hasNext(); ) {
            Message m = i.next();
            if (type.isInstance(m) && which.test(type.cast(m))) {
                taken.add(type.cast(m));
                i.remove();
            }
        }
        return taken;
    }

    void persist(String node) {
        persist(at(node));
    }

    private void persist(TestReplica replica) {
        if (!replica.disk.isBusy()) {
            replica.disk.begin();
        }
        turn(replica, replica.disk.end());
    }

    /** Drops matching messages from now on. Replaces the previous filter. */
    void lose(Predicate<Message> which) {
        lost = which;
    }

    /** Drops all messages to and from a node from now on. Replaces the previous filter. */
    void isolate(String node) {
        lose(m -> m.from().node().equals(node) || m.to().node().equals(node));
    }

    void heal() {
        lose(m -> false);
    }

    /** Stops a node and discards its unfinished writes. */
    void crash(String node) {
        at(node).crash(0);
    }

    /** Restarts a node without its log. */
    void rebuild(String node) {
        at(node).loseLog();
        start(node);
    }

    /** Restarts a node from an older copy of its state. */
    void putBack(String node, HardState earlier, TermLog copy) {
        at(node).putBack(earlier, copy);
        start(node);
    }

    void start(String node) {
        at(node).start(now);
    }

    /** Delivers messages and completes disk requests until none are left. No time passes. */
    void settle() {
        int left = 20_000;
        while (work()) {
            assertThat(--left)
                    .as("the cluster never becomes idle. Messages in flight: %s", network)
                    .isPositive();
        }
    }

    private boolean work() {
        if (!network.isEmpty()) {
            Message m = network.remove(0);
            if (!lost.test(m) && at(m.to().node()).isUp()) {
                step(m);
            }
            return true;
        }
        for (TestReplica r : replicas.values()) {
            if (r.isUp() && !r.disk.isIdle() && !r.disk.stalled) {
                persist(r);
                return true;
            }
            if (r.isUp() && r.raft().hasMoreToApply()) {
                turn(r, raft -> {});
                return true;
            }
        }
        return false;
    }

    /**
     * Advances time, firing timers as they expire. Messages and disk requests are instantaneous.
     */
    void elapse(long ms) {
        long end = now + ms * MS;
        settle();
        for (TestReplica next = due(end); next != null; next = due(end)) {
            now = Math.max(now, next.raft().nextTick());
            turn(next, raft -> {});
            settle();
            assertThat(next.raft().nextTick())
                    .as("the next tick of %s must be in the future", next.id)
                    .isGreaterThan(now);
        }
        now = end;
    }

    /** Returns the replica whose timer expires next, or null if none expires by {@code end}. */
    private @Nullable TestReplica due(long end) {
        TestReplica first = null;
        for (TestReplica r : replicas.values()) {
            if (r.isUp()
                    && r.raft().nextTick() <= end
                    && (first == null || r.raft().nextTick() < first.raft().nextTick())) {
                first = r;
            }
        }
        return first;
    }

    /** Advances time until the node's next timer expires, and runs one turn of that node. */
    void tick(String node) {
        now = Math.max(now, raft(node).nextTick());
        turn(node, raft -> {});
    }

    /** Advances time without running any node. */
    void skip(long ms) {
        now += ms * MS;
    }

    /** Makes a node campaign immediately, and asserts that it wins. */
    void elect(String node) {
        TestReplica r = at(node);
        turn(r, raft -> raft.step(timeoutNow(r.id, r.id, raft.term())));
        settle();
        assertThat(leader()).isEqualTo(node);
    }

    /** Returns the name of the leader with the highest term, or null if there is no leader. */
    @Nullable
    String leader() {
        TestReplica newest = null;
        for (TestReplica r : replicas.values()) {
            if (r.isUp()
                    && r.raft().role() instanceof Leader
                    && (newest == null || r.raft().term() > newest.raft().term())) {
                newest = r;
            }
        }
        return newest == null ? null : newest.id.node();
    }
}
