package io.raftctl.cluster.diagnosis;

import static io.raftctl.cluster.diagnosis.FindingDefinition.Role.FAULT;
import static io.raftctl.cluster.diagnosis.FindingDefinition.Role.OUTCOME;
import static io.raftctl.cluster.diagnosis.FindingDefinition.Role.SYMPTOM;
import static io.raftctl.cluster.diagnosis.FindingDefinition.error;
import static io.raftctl.cluster.diagnosis.FindingDefinition.note;
import static io.raftctl.cluster.diagnosis.FindingDefinition.warning;

/**
 * The kinds of finding, that is, of the problems and notes that raftctl can report. Each constant
 * gives its severity, and says how it relates to other kinds. If one finding <i>explains</i>
 * another, the second is printed as a consequence of the first, and not as a separate problem.
 *
 * <p>{@code as} sets the kind's role. A FAULT of a node, such as a dead disk, explains each SYMPTOM
 * of that node, such as lag. On a voter, both explain an OUTCOME for the whole cluster, such as a
 * lost quorum. {@code dueTo} names further kinds that explain this one. {@code lasting} marks a
 * problem that does not end by itself.
 *
 * <p>The order of the constants matters, because a finding can be explained only by a kind that is
 * listed earlier. Users' scripts depend on the names, so the names must never change.
 */
public enum FindingCode {
    /** Two replicas have different contents at the same log index. */
    DIVERGED(error().as(FAULT)),
    /** One term has two leaders, which violates Raft's safety. */
    TWO_LEADERS(error()),
    /**
     * No node answers raftctl. Only displays that ask the nodes repeatedly, such as the dashboard,
     * report this as a finding. A command that asks once fails with an error instead.
     */
    NO_ANSWER(error()),
    NOT_FORMED(error()),

    DIRECTORY_LOST(error().as(FAULT)),
    /** A member has come back with an empty data directory, so it has lost its log and vote. */
    LOST_DISK(warning().as(FAULT)),
    DAMAGED(warning().as(FAULT)),
    /** A member's address differs from the one in the Raft configuration. */
    MOVED(warning().as(FAULT)),
    /** A node that was removed from the cluster still runs. */
    REMOVED_ANSWERS(warning()),
    UNREACHABLE(warning().as(FAULT).dueTo(LOST_DISK, MOVED, REMOVED_ANSWERS)),
    /** The network is partitioned: the members form groups that cannot reach each other. */
    NETWORK_SPLIT(warning().as(FAULT)),
    /** Several pairs of members cannot connect, but those failures do not partition the cluster. */
    BROKEN_LINKS(warning().as(FAULT)),
    /** A node has no connection to one of its peers. */
    NO_CONNECTION(warning().as(FAULT)),
    /**
     * A node reports that its disk is full, or it reports a problem whose name this release of
     * raftctl does not know.
     */
    ALARM(error().as(FAULT)),
    DISK_STALLED(error().as(FAULT)),
    FILES_LOST(error().as(FAULT)),
    REBUILDING(warning().as(FAULT)),
    LOW_DISK(warning().lasting().dueTo(ALARM)),
    SLOW_DISK(warning().as(FAULT).dueTo(DISK_STALLED)),
    /** A node's election timeout is too short for the heartbeats of another node. */
    TIMERS_CONFLICT(warning().lasting()),

    /** The leader does not hear from a member. */
    CUT_OFF(warning().as(SYMPTOM)),
    /** A lagging member makes no progress. */
    STALLED(warning().as(SYMPTOM)),
    TRANSFER_STALLED(warning().as(SYMPTOM)),
    /**
     * A node takes seconds to apply one large entry, or the leader is too busy to answer a read in
     * time.
     */
    BUSY(warning().as(SYMPTOM)),
    LAGGING(warning().as(SYMPTOM)),
    /** A node still acts as the leader of an older term. */
    OLD_LEADER(warning().as(SYMPTOM)),
    /** A member's term differs from the leader's. */
    OTHER_TERM(warning().as(SYMPTOM)),
    /** A leader exists, but a member knows of no leader. */
    KNOWS_NO_LEADER(warning().as(SYMPTOM)),
    /** A member's configuration differs from the leader's. */
    OTHER_CONFIGURATION(warning().as(SYMPTOM)),
    /** A member is slow to answer the leader. */
    LATE_CONTACT(warning().as(SYMPTOM)),
    /** A node is slow to apply committed entries. */
    SLOW_APPLY(warning().as(SYMPTOM)),
    /** A learner is far behind but catching up. */
    LEARNER_BEHIND(note().as(SYMPTOM)),
    /**
     * A node's state machine could not be checked for divergence. The check compares hashes that
     * nodes have computed at the same log index, and no other node had one for that index.
     */
    NOT_COMPARED(note().as(SYMPTOM)),
    JOURNAL_UNREAD(note().as(SYMPTOM)),

    NO_QUORUM(error().as(OUTCOME)),
    NO_LEADER(error().as(OUTCOME)),
    /**
     * The cluster refuses writes, because the disk is full or unusable on the leader or on too many
     * followers.
     */
    WRITES_REFUSED(error().as(OUTCOME)),
    /** There is a leader, but too few voters store its entries. */
    WRITES_STALLED(error().as(OUTCOME)),
    /** A leader exists but does not serve linearizable reads. */
    NOT_SERVING(error().as(OUTCOME)),
    /** The cluster loses its quorum if one more voter fails. */
    NO_SPARE(warning().as(OUTCOME).dueTo(LOW_DISK)),
    /** A membership change is stuck in its joint configuration. */
    STAYS_JOINT(warning().as(OUTCOME)),
    /**
     * The term has risen between two of raftctl's requests for status, so elections are in
     * progress.
     */
    TERM_RISES(warning().as(OUTCOME).dueTo(TIMERS_CONFLICT)),

    KEEPS_FAILING(warning()),
    /**
     * The autopilot, the leader's feature that adds and repairs members automatically, cannot go on
     * until an operator acts.
     */
    AUTOPILOT_BLOCKED(warning()),
    /**
     * A {@code --bootstrap} option, which lists the nodes that found a new cluster, is dangerously
     * out of date. If all the nodes in that list lost their disks, they would found a second
     * cluster, while the remaining voters would still have a quorum in the existing one.
     */
    STALE_BOOTSTRAP(warning()),
    /** The leader changed often in the last ten minutes. */
    UNSTABLE_LEADERSHIP(warning()),
    /** A node has ended several times without a clean stop. */
    REPEATED_CRASHES(warning().as(SYMPTOM)),
    /** The process of a node has stood still several times. */
    REPEATED_PAUSES(warning().as(SYMPTOM)),
    /** A follower keeps falling silent or behind, and recovers each time. */
    UNSTEADY_CONTACT(warning().as(SYMPTOM)),
    /** A node's configuration file has changed in a setting that a reload cannot apply. */
    RESTART_PENDING(warning()),
    /** A member's certificate does not name the member's address. */
    CERTIFICATE_LACKS_ADDRESS(warning()),
    /** The cluster loses its quorum if one particular host fails. */
    HOST_HOLDS_QUORUM(warning()),
    OTHER_CLUSTER(warning()),
    /** A node has this cluster's id but is not in the configuration. */
    NO_MEMBER(warning()),
    CLOCK_OFFSET(warning()),
    BACKUP_OVERDUE(warning().lasting()),
    CERTIFICATE_EXPIRES(warning().withStep().lasting()),
    CERTIFICATE_UNUSABLE(warning().withStep().lasting()),
    ACCEPTS_PLAIN(warning().withStep().lasting()),
    ACCEPTS_ANONYMOUS(warning().withStep().lasting()),
    RELOAD_FAILED(warning().withStep().lasting()),
    RULE_MATCHES_NOTHING(warning().withStep().lasting()),
    SNAPSHOT_DAMAGED(warning().lasting()),
    /**
     * The state machine's data is near the maximum size that the cluster allows, or a node has too
     * little memory, for example for a second copy of that data.
     */
    STATE_SIZE(warning().lasting()),
    /**
     * Clients use most of the connections that a node allows, or most of the memory that it sets
     * aside for requests or for watches (subscriptions to changes of keys).
     */
    POOL_NEARLY_FULL(warning()),
    HISTORY_SHORT(warning().lasting()),
    /**
     * A node deletes its old log files instead of archiving them. It cannot move them into its
     * archive folder, because that folder is on a different file system from the log.
     */
    ARCHIVE_APART(warning()),
    STORAGE_FAULT(warning()
            .dueTo(DIRECTORY_LOST, DAMAGED, ALARM, DISK_STALLED, FILES_LOST, LOW_DISK, SLOW_DISK)),
    VERSIONS_DIFFER(warning()),
    /** Members differ in a setting in which they must agree. */
    SETTINGS_CONFLICT(warning()),
    /**
     * A node drops messages or delays its disk operations on purpose, because such faults were
     * injected for a test.
     */
    FAULTS_INJECTED(warning().dueTo(NETWORK_SPLIT)),
    /**
     * Part of a node's journal, the file in which it records events such as elections, is
     * unreadable.
     */
    JOURNAL_FLAWED(warning()),
    /**
     * No node's archive has space for as long a past as the option {@code --keep-log} asks. A busy
     * cluster stays like this for good, and is sound. A disk that runs short is {@link #LOW_DISK}.
     */
    REACH_SHORT(note().dueTo(LOW_DISK)),
    /** The nodes were upgraded, but the cluster has not been told to use the newer data formats. */
    FEATURE_LEVEL(note()),
    /** Authentication is on, but the nodes do not use TLS. */
    PLAIN_PASSWORDS(note()),
    /**
     * A member's option {@code --join}, which lists the addresses at which a node asks to be added,
     * has the address of no other member. So the member could not rejoin by itself if it lost its
     * disk.
     */
    STALE_JOIN(note()),
    /** Members differ in a setting in which they should agree. */
    SETTINGS_DIFFER(note()),
    EVEN_VOTERS(note()),
    SINGLE_VOTER(note()),
    SHARED_HOST(note()),
    /** The cluster loses its quorum if one particular zone fails. */
    ZONE_HOLDS_QUORUM(note()),
    /** A voter reports no zone, although others do. */
    ZONE_UNSET(note()),
    /** A node's data is on a file system that may lose it, such as tmpfs. */
    RISKY_FILE_SYSTEM(note()),
    /** A node is waiting to be added to the cluster. */
    WAITING(note()),
    /**
     * A node waits to found a cluster with the other nodes that its option {@code --bootstrap}
     * lists.
     */
    FORMING(note()),
    /** A node has recovered from a recent disk fault. */
    STORAGE_RECOVERED(note()),
    /** Several writes in the last ten minutes were slow at the same stage, such as the fsync. */
    SLOW_WRITES(note()),
    /** Fault injection is enabled, so any client can inject faults. */
    FAULT_INJECTION(note());

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes a row once it is in the table
    final FindingDefinition definition;

    FindingCode(FindingDefinition definition) {
        this.definition = definition;
    }

    public Severity severity() {
        return definition.severity;
    }

    /**
     * Returns whether the problem neither ends by itself nor stops the cluster, so that there is no
     * point in waiting for it to end.
     */
    public boolean isLasting() {
        return definition.lasting;
    }

    /** Returns whether replicas have, or may develop, conflicting histories. */
    boolean isDivergence() {
        return this == DIVERGED || this == TWO_LEADERS;
    }
}
