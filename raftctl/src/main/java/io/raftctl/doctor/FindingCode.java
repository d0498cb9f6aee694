package io.raftctl.doctor;

import static io.raftctl.doctor.Severity.ERROR;
import static io.raftctl.doctor.Severity.NOTE;
import static io.raftctl.doctor.Severity.WARNING;

/**
 * The kinds of finding that {@code raftctl doctor} reports. Scripts depend on these names, so they
 * must never change.
 */
enum FindingCode {
    /** Replicas differ at the same log index. */
    DIVERGED(ERROR),
    /** One term has two leaders, which violates Raft's safety. */
    TWO_LEADERS(ERROR),
    NOT_FORMED(ERROR),
    NO_QUORUM(ERROR),
    NO_LEADER(ERROR),
    /** The disk is full on the leader or on too many followers. */
    WRITES_REFUSED(ERROR),
    /** There is a leader, but too few voters store its entries. */
    WRITES_STALLED(ERROR),
    /** A leader exists but does not serve linearizable reads. */
    NOT_SERVING(ERROR),
    /** A node raises an alarm, such as NO_SPACE. */
    ALARM(ERROR),
    DISK_STALLED(ERROR),
    DIRECTORY_LOST(ERROR),
    FILES_LOST(ERROR),

    UNREACHABLE(WARNING),
    /** A member's actual address differs from its configured address. */
    MOVED(WARNING),
    /** The leader does not hear from a member. */
    CUT_OFF(WARNING),
    LAGGING(WARNING),
    REBUILDING(WARNING),
    DAMAGED(WARNING),
    KEEPS_FAILING(WARNING),
    /** The autopilot cannot take a step until a person acts. */
    AUTOPILOT_BLOCKED(WARNING),
    /** The nodes of a --bootstrap list could found a second cluster beside this one. */
    STALE_BOOTSTRAP(WARNING),
    /** A node still acts as the leader of an older term. */
    OLD_LEADER(WARNING),
    /** A member's term differs from the leader's. */
    OTHER_TERM(WARNING),
    /** A leader exists, but a member knows of no leader. */
    KNOWS_NO_LEADER(WARNING),
    /** The term rose between polls, so elections are in progress. */
    TERM_RISES(WARNING),
    /** The leader changed often in the last ten minutes. */
    UNSTABLE_LEADERSHIP(WARNING),
    /** A member's configuration differs from the leader's. */
    OTHER_CONFIGURATION(WARNING),
    /** A membership change is stuck in its joint configuration. */
    STAYS_JOINT(WARNING),
    /** The cluster loses its quorum if one more voter fails. */
    NO_SPARE(WARNING),
    /** The cluster loses its quorum if one particular host fails. */
    HOST_HOLDS_QUORUM(WARNING),
    /** A node has a member's node id but not that member's data directory. */
    LOST_DISK(WARNING),
    OTHER_CLUSTER(WARNING),
    /** A replica that was removed still runs. */
    REMOVED_ANSWERS(WARNING),
    /** A node has this cluster's id but is not in the configuration. */
    NO_MEMBER(WARNING),
    CLOCK_OFFSET(WARNING),
    LOW_DISK(WARNING),
    BACKUP_OVERDUE(WARNING),
    CERTIFICATE_EXPIRES(WARNING),
    CERTIFICATE_UNUSABLE(WARNING),
    ACCEPTS_PLAIN(WARNING),
    ACCEPTS_ANONYMOUS(WARNING),
    CERTIFICATE_CONSTRAINT(WARNING),
    RELOAD_FAILED(WARNING),
    RULE_MATCHES_NOTHING(WARNING),
    SNAPSHOT_DAMAGED(WARNING),
    /**
     * The state machine's data is near its size limit, or the heap cannot hold a second copy of the
     * data.
     */
    STATE_SIZE(WARNING),
    /** Clients use most of a node's connections, or of its memory for requests or watches. */
    POOL_NEARLY_FULL(WARNING),
    HISTORY_SHORT(WARNING),
    /** For want of room, no node keeps its log for as long as --keep-log asks. */
    REACH_SHORT(WARNING),
    SLOW_DISK(WARNING),
    STORAGE_FAULT(WARNING),
    /** A lagging member makes no progress. */
    STALLED(WARNING),
    TRANSFER_STALLED(WARNING),
    /** A member is slow to answer the leader. */
    LATE_CONTACT(WARNING),
    /** A node is slow to apply committed entries. */
    SLOW_APPLY(WARNING),
    /** A node has no connection to one of its peers. */
    NO_CONNECTION(WARNING),
    VERSIONS_DIFFER(WARNING),
    /** Injected faults are in effect on a node. */
    FAULTS_INJECTED(WARNING),
    /** Part of a node's event journal is unreadable. */
    JOURNAL_FLAWED(WARNING),

    /** The cluster was upgraded, and its feature level waits to be raised. */
    FEATURE_LEVEL(NOTE),
    /** Authentication is on, but the nodes do not use TLS. */
    PLAIN_PASSWORDS(NOTE),
    EVEN_VOTERS(NOTE),
    SINGLE_VOTER(NOTE),
    SHARED_HOST(NOTE),
    /** A learner is far behind but catching up. */
    LEARNER_BEHIND(NOTE),
    /** A node is waiting to be added to the cluster. */
    WAITING(NOTE),
    /** A node waits for the other nodes in its bootstrap list. */
    FORMING(NOTE),
    /**
     * A node's state could not be compared, because no other node had a digest for the same index.
     */
    NOT_COMPARED(NOTE),
    /** A node has recovered from a recent disk fault. */
    STORAGE_RECOVERED(NOTE),
    JOURNAL_UNREAD(NOTE),
    /** Several writes in the last ten minutes were slow for the same reason. */
    SLOW_WRITES(NOTE),
    /** Fault injection is enabled, so any client can inject faults. */
    FAULT_INJECTION(NOTE);

    private final Severity severity;

    FindingCode(Severity severity) {
        this.severity = severity;
    }

    Severity severity() {
        return severity;
    }

    /** Returns whether replicas have, or may develop, conflicting histories. */
    boolean isDivergence() {
        return this == DIVERGED || this == TWO_LEADERS;
    }
}
