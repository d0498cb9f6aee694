package io.raftd.sim;

import java.util.function.Consumer;

/**
 * The kinds of faults and operator actions that the simulator injects. Each kind occurs at its own
 * random times, and each occurrence ends after a random duration.
 *
 * <p>The simulator's random numbers depend on the names and the order of these constants. If you
 * rename or reorder them, the same seed produces a different run.
 */
public enum Fault {
    /** One node is cut off from all others in both directions. */
    ISOLATE(NetworkFaults::isolate),
    /** One node either cannot send or cannot receive. */
    ONE_WAY(NetworkFaults::oneWay),
    /** The nodes split into two groups that cannot communicate. */
    PARTITION(NetworkFaults::partition),
    /** Random links are cut in one or both directions. */
    HOLES(NetworkFaults::holes),
    /** Two groups are connected only through one node. */
    BRIDGE(NetworkFaults::bridge),
    /**
     * One central node can communicate with all others. The other nodes cannot communicate with
     * each other.
     */
    STAR(NetworkFaults::star),
    /** Each node can communicate only with its two neighbours. */
    RING(NetworkFaults::ring),
    /**
     * Some links go down and come back repeatedly: either all links of one node, or a random set of
     * links.
     */
    FLAPPING(NetworkFaults::flapping),
    /** All links drop, duplicate and reorder many messages. */
    STORM(NetworkFaults::storm),
    /** Some links hold messages back, then deliver them in one burst. */
    CLOG(NetworkFaults::clog),
    /** Some links are so slow that one message may take longer than an election timeout. */
    NARROW(NetworkFaults::narrow),
    /** One direction of one link silently drops everything. */
    HALF_OPEN(NetworkFaults::halfOpen),
    /** A connection is reset, and its messages in flight are lost. */
    RESET(NetworkFaults::reset),
    /** A node wrongly concludes that a peer has crashed, as if a proxy refused connections. */
    REFUSED(NetworkFaults::refused),
    /** Some links drop only one kind of message, such as replies or non-empty AppendEntries. */
    SOME_MESSAGES(NetworkFaults::someMessages),
    /** Clients cannot reach one of the nodes. */
    CLIENTS_CUT_OFF(NetworkFaults::clientsCutOff),
    /** A node's answers to clients are lost. */
    ANSWERS_LOST(NetworkFaults::answersLost),
    /** Old messages are delivered again, possibly in a later term or after a restart. */
    REPLAY(NetworkFaults::replay),
    /** Old replies that confirmed leadership for earlier reads are delivered again. */
    LATE_CONFIRMATIONS(NetworkFaults::lateConfirmations),
    /**
     * Nodes outside the cluster send random Raft messages, but none that only a leader would send.
     */
    STRANGERS(NonMemberMessages::inject),

    KILL(ProcessFaults::kill),
    KILL_ALL(ProcessFaults::killAll),
    /** The leader is killed, and so are its successors. */
    KILL_LEADERS(ProcessFaults::killLeaders),
    POWER_LOSS(ProcessFaults::powerLoss),
    POWER_LOSS_OF_ALL(ProcessFaults::powerLossOfAll),
    /** A process crashes during one of its next file operations. */
    DEATH_AT_A_WRITE(ProcessFaults::deathAtAWrite),
    /**
     * A process crashes during bootstrap, and again while cleaning up after that crash. This fault
     * is injected at the start of the run.
     */
    DEATH_IN_BIRTH(ProcessFaults::deathInBootstrap),
    /** A process crashes during an append, and again while truncating its log. */
    DEATH_AT_A_CUT(ProcessFaults::deathAtACut),
    /** A process crashes while receiving a snapshot, and again when the transfer resumes. */
    DEATH_IN_TRANSFER(ProcessFaults::deathInTransfer),
    /** A process crashes while recovering from a power loss. */
    DEATH_IN_RECOVERY(ProcessFaults::deathInRecovery),
    /** A process is killed and started over and over. */
    RESTART_LOOP(ProcessFaults::restartLoop),
    /** A release of a lower feature level creates the cluster, and is upgraded sooner or later. */
    OLD_RELEASE(ProcessFaults::oldRelease),
    /** A process receives SIGTERM, and is restarted some time after it exits. */
    STOP(ProcessFaults::stop),
    /** A process is paused with SIGSTOP. Its input queues up until SIGCONT. */
    HALT(ProcessFaults::pause),
    /** A machine is suspended, which also stops its monotonic clock. */
    SUSPEND(ProcessFaults::suspend),
    /** A node's monotonic clock runs up to 10% too fast or too slow. */
    CLOCK_RATE(ProcessFaults::clockRate),
    WALL_CLOCK_JUMP(ProcessFaults::wallClockJump),
    /** Every node, including any stale leader, receives a burst of writes. */
    FLOOD(ProcessFaults::flood),
    /** The operator requests a leadership transfer. */
    TRANSFER(ProcessFaults::transfer),

    /** The operator takes a node out of the cluster, and brings it back with an empty disk. */
    REMOVE(ProcessFaults::remove),
    /** The operator makes a voter a learner for a while. */
    DEMOTE(ProcessFaults::demote),
    /** The operator turns the read lease on or off, or changes its duration. */
    LEASES(ProcessFaults::leases),
    /** The operator requests snapshots on random nodes, and may force one to install some. */
    SNAPSHOT(ProcessFaults::snapshot),
    /** The operator restores a backup while clients keep running. */
    RESTORE(ProcessFaults::restore),

    SLOW_DISK(DiskFaults::slow),
    STALLED_DISK(DiskFaults::stalled),
    FULL_DISK(DiskFaults::full),
    FAILING_FSYNC(DiskFaults::failingFsync),
    /** A write fails after some of its bytes have reached the disk. */
    FAILING_WRITE(DiskFaults::failingWrite),
    FAILING_READ(DiskFaults::failingRead),
    /** A bit flips in a file of a stopped node. */
    FLIP(DiskFaults::flip),
    /** A part of a file is overwritten with bytes from elsewhere. */
    MISDIRECTED(DiskFaults::misdirected),
    /** A file is truncated. */
    SHORTENED(DiskFaults::shortened),
    /** A file is deleted or duplicated, or a stray file appears. */
    FILES_CHANGED(DiskFaults::filesChanged),
    /** A node is started on another node's directory. */
    FOREIGN_DIRECTORY(DiskFaults::foreignDirectory),
    /**
     * A node loses its disk. The operator replaces the lost replica through a membership change.
     */
    WIPE(DiskFaults::wipe),
    /**
     * A node's log is damaged. The operator makes the node rebuild its log from the other nodes.
     */
    REBUILD(DiskFaults::rebuild),
    /**
     * The newest snapshot rots. The node must start from an older one, also if it crashes at that.
     */
    ROTTEN_SNAPSHOT(DiskFaults::rottenSnapshot);

    @SuppressWarnings("ImmutableEnumChecker") // the function is stateless
    private final Consumer<FaultInstance> inject;

    Fault(Consumer<FaultInstance> inject) {
        this.inject = inject;
    }

    /**
     * Returns the name from which this fault's random numbers are derived. If the name changes,
     * recorded seeds no longer reproduce their runs.
     */
    String streamName() {
        return "fault " + (this == FAILING_FSYNC ? "FAILING_FORCE" : name());
    }

    void inject(FaultInstance fault) {
        inject.accept(fault);
    }
}
