package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.node.port.StorageSpace;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event.RoleName;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Proposes the state machine's own commands while this node is the leader: those that end overdue
 * leases, and those that trim the history. It proposes them in <i>rounds</i>. A round has the
 * commands of one kind that are due, and the next begins when those are applied. Clients' writes
 * wait behind a round, so it ends only as many leases as have {@link #KEYS_PER_ROUND}. Times are in
 * ns, unless their names say otherwise.
 *
 * <p>Before all that, a leader <i>migrates</i> a state that is new or that an older release has
 * stored: it raises the cluster to {@link Configuration#BASE_LEVEL}, and the state machine's first
 * trim does the rest. Both steps are entries of the log, so all replicas take them at the same
 * index, and after a crash the next leader goes on.
 *
 * <p>The cluster's slowness must not cost a lease. A <i>stall</i> is a time in which holders cannot
 * renew or get no answer: the leader is paused, refuses writes, or takes long for a command. After
 * a stall, no lease ends until the holders have had a {@link #GRACE} to renew.
 *
 * <p>In a cluster that stays slow, one grace follows the other. So the leader counts the time for
 * which some lease has been overdue, and ends all overdue leases after {@link #LONGEST_GRACE}. If
 * those are too many for one round, the further rounds get no new grace.
 */
final class Maintenance {
    private static final long STALL = 1_000_000_000L;
    private static final long GRACE = 2_000_000_000L;
    private static final long LONGEST_GRACE = 3 * GRACE;

    private static final int KEYS_PER_ROUND = 32_768;

    /** On slow disks, a round gets one key for so much of the time that it takes anyway. */
    private static final long TIME_PER_KEY = 10_000;

    private final Raft raft;
    private final MemberHealth health;
    private final AppliedState machine;
    private final StateLimit limit;
    private final StorageSpace space;
    private final Round expiries = new Round();
    private final Round trims = new Round();
    private long lastTurn;

    /** Whether an entry has been applied during a migration, so that its next step may be due. */
    private boolean migrationMoved;

    /** When the leader began to wait for its round of expiries, or for its first entry. */
    private long awaitsSince;

    /** The time until the grace after the last stall ends. */
    private long graceLeft;

    /** The time for which some lease has been overdue, without the stalls. */
    private long graceGiven;

    /**
     * The cluster time of a round of expiries whose effect is still to be seen, if there is one.
     */
    private long roundAtMs = Long.MAX_VALUE;

    /**
     * Counts the pending commands of a round. One that is refused is not retried, because the state
     * machine asks for it again, on this leader or on the next.
     */
    private static final class Round implements Reply<Result> {
        private int pending;

        void propose(List<byte[]> commands, PendingRequests requests) {
            for (byte[] command : commands) {
                pending++;
                requests.propose(Input.Propose.urgent(command, this));
            }
        }

        @Override
        public void done(Result result) {
            pending--;
        }

        @Override
        public void refused(Refusal refusal) {
            pending--;
        }
    }

    Maintenance(
            Raft raft,
            AppliedState machine,
            StateLimit limit,
            StorageSpace space,
            MemberHealth health,
            long now) {
        this.health = health;
        this.space = space;
        this.raft = raft;
        this.machine = machine;
        this.limit = limit;
        lastTurn = now;
        awaitsSince = now;
    }

    /** Adds the commands that are due. Call this in each turn, before the core's timers fire. */
    void addTo(PendingRequests requests, long now) {
        long passed = Math.min(now - lastTurn, graceLeft);
        lastTurn = now;
        migrationMoved = false;
        if (raft.roleName() != RoleName.LEADER) {
            graceLeft = 0;
            graceGiven = 0;
            awaitsSince = now;
            return;
        }
        long nowMs = raft.clusterTimeMs();
        if (trims.pending == 0 && !limit.isNewLeader() && !requests.refusesWrites()) {
            raiseLevelIfLow();
            trims.propose(machine.state().maintenance(nowMs, limit.maxBytes()), requests);
        }
        boolean awaits =
                expiries.pending > 0 || limit.isNewLeader() || machine.state().needsMigration();
        if (now - raft.nextTick() > STALL
                || requests.refusesWrites()
                || awaits && now - awaitsSince > STALL) {
            graceLeft = GRACE;
            return;
        }
        graceLeft -= passed;
        graceGiven += passed;
        if (awaits) {
            return;
        }
        if (!machine.state().hasLeaseOverdueAt(Math.min(nowMs, roundAtMs))) {
            graceGiven = 0;
        }
        roundAtMs = Long.MAX_VALUE;
        if (graceLeft == 0 || graceGiven >= LONGEST_GRACE) {
            awaitsSince = now;
            roundAtMs = nowMs;
            long keys = Math.max(KEYS_PER_ROUND, health.leastHorizon() / TIME_PER_KEY);
            expiries.propose(machine.state().expiries(nowMs, keys), requests);
        }
    }

    /**
     * A higher level rewrites the file {@code identity}, so the disk needs space outside the log.
     * The core declines the change during another one or a leadership transfer. A later turn then
     * repeats it.
     */
    private void raiseLevelIfLow() {
        Configuration c = raft.configuration();
        if (c.featureLevel() < Configuration.BASE_LEVEL
                && machine.state().needsMigration()
                && space.reserve(raft.undurableBytes(), space.preallocatedBytes() + Entry.HEADER)) {
            raft.changeMembership(c.current(), c.lease(), Configuration.BASE_LEVEL);
        }
    }

    /** Returns whether {@link #addTo} may have work to do right away. */
    boolean isDue() {
        return migrationMoved;
    }

    void applied(Entry entry) {
        migrationMoved = machine.state().needsMigration();
        // A late answer, such as that to a grant, has taken that time from its client.
        if (TimeUnit.MILLISECONDS.toNanos(raft.clusterTimeMs() - entry.clusterTimeMs()) > STALL) {
            graceLeft = GRACE;
        }
    }
}
