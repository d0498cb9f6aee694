package io.raftd.sim;

import java.util.function.Consumer;

/**
 * The kinds of faults and operator actions that the simulator injects. Each kind occurs at its own
 * random times, and each occurrence ends after a random duration.
 *
 * <p>Random streams depend on the names and the order of the constants. Changing either changes the
 * run that a seed produces.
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
    /** All nodes can communicate only with one central node. */
    STAR(NetworkFaults::star),
    /** Each node can communicate only with its two neighbours. */
    RING(NetworkFaults::ring),
    /** One node's links, or random links, go down and up repeatedly. */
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
    /** Some links drop certain messages only, such as replies or appends with entries. */
    SOME_MESSAGES(NetworkFaults::someMessages),
    /** Clients cannot reach one of the nodes. */
    CLIENTS_CUT_OFF(NetworkFaults::clientsCutOff),
    /** A node's answers to clients are lost. */
    ANSWERS_LOST(NetworkFaults::answersLost),
    /** Old messages are delivered again, possibly in a later term or after a restart. */
    REPLAY(NetworkFaults::replay),
    /** Old replies are delivered again: those that confirmed leadership for earlier reads. */
    LATE_CONFIRMATIONS(NetworkFaults::lateConfirmations),
    /** Non-members send random messages, except those that only a leader sends. */
    STRANGERS(NonMemberMessages::inject),

    KILL(ProcessFaults::kill),
    KILL_ALL(ProcessFaults::killAll),
    /** The leader is killed, and so are its successors. */
    KILL_LEADERS(ProcessFaults::killLeaders),
    POWER_LOSS(ProcessFaults::powerLoss),
    POWER_LOSS_OF_ALL(ProcessFaults::powerLossOfAll),
    /** A process crashes during one of its next file operations. */
    DEATH_AT_A_WRITE(ProcessFaults::deathAtAWrite),
    /** A process crashes during bootstrap, and again during cleanup. Injected at time 0. */
    DEATH_IN_BIRTH(ProcessFaults::deathInBootstrap),
    /** A process crashes during an append, and again while truncating its log. */
    DEATH_AT_A_CUT(ProcessFaults::deathAtACut),
    /** A process crashes while receiving a snapshot, and again when the transfer resumes. */
    DEATH_IN_TRANSFER(ProcessFaults::deathInTransfer),
    /** A process crashes while recovering from a power loss. */
    DEATH_IN_RECOVERY(ProcessFaults::deathInRecovery),
    /** A process is killed and started over and over. */
    RESTART_LOOP(ProcessFaults::restartLoop),
    /** The operator temporarily downgrades one node or all nodes to the first release. */
    DOWNGRADE(ProcessFaults::downgrade),
    /** A process receives SIGTERM, and is restarted some time after it exits. */
    STOP(ProcessFaults::stop),
    /** A process is paused with SIGSTOP. Its input queues up until SIGCONT. */
    HALT(ProcessFaults::pause),
    /** A machine is suspended, which also stops its monotonic clock. */
    SUSPEND(ProcessFaults::suspend),
    /** A monotonic clock runs up to a tenth faster or slower. */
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
    /** The operator requests snapshots on random nodes. */
    SNAPSHOT(ProcessFaults::snapshot),
    /** The operator restores a backup while clients keep running. */
    RESTORE(ProcessFaults::restore),

    SLOW_DISK(DiskFaults::slow),
    STALLED_DISK(DiskFaults::stalled),
    FULL_DISK(DiskFaults::full),
    FAILING_FSYNC(DiskFaults::failingFsync),
    /** A write gets some of its bytes to the disk, and fails. */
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
    /** A node loses its disk, and the operator replaces the member. */
    WIPE(DiskFaults::wipe),
    /**
     * A node's log is damaged. The operator makes the node rebuild its log from the other nodes.
     */
    REBUILD(DiskFaults::rebuild);

    @SuppressWarnings("ImmutableEnumChecker") // the function is stateless
    private final Consumer<FaultInstance> inject;

    Fault(Consumer<FaultInstance> inject) {
        this.inject = inject;
    }

    /** Returns the key of this fault's random stream. Recorded seeds depend on the exact text. */
    String streamName() {
        return "fault " + (this == FAILING_FSYNC ? "FAILING_FORCE" : name());
    }

    void inject(FaultInstance fault) {
        inject.accept(fault);
    }
}
