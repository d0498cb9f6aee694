package io.raftctl.diagnosis;

import static io.raftctl.diagnosis.FindingDefinition.Role.FAULT;
import static io.raftctl.diagnosis.FindingDefinition.Role.OUTCOME;
import static io.raftctl.diagnosis.FindingDefinition.Role.SYMPTOM;
import static io.raftctl.diagnosis.FindingDefinition.error;
import static io.raftctl.diagnosis.FindingDefinition.note;
import static io.raftctl.diagnosis.FindingDefinition.warning;

import io.raftd.client.view.Reason;
import io.raftd.client.view.Reason.Code;
import java.util.Arrays;

/**
 * The table of all kinds of finding, that is, of the problems and notes that raftctl can report.
 * Each row gives the severity, and says how the kind relates to others. A finding that another one
 * <i>explains</i> is reported under that one, and not on its own.
 *
 * <p>{@code as} sets the kind's role: a FAULT of a node explains the SYMPTOMs of that node, and
 * both explain an OUTCOME for the whole cluster. {@code dueTo} names further kinds that explain
 * this one. {@code from} names the problem of the client library that this kind stands for, and
 * {@code lasting} marks a problem that does not end by itself.
 *
 * <p>The order matters, because a finding can be explained only by a kind that is listed earlier.
 * Scripts depend on the names, so they must never change.
 */
public enum FindingCode {
    /** Two replicas have different contents at the same log index. */
    DIVERGED(error().as(FAULT).from(Code.DIVERGED, ReasonFinding::diverged)),
    /** One term has two leaders, which violates Raft's safety. */
    TWO_LEADERS(error()),
    /**
     * No node answers. Only displays that keep polling, such as the dashboard, report this as a
     * finding. A command that polls once fails with an error instead.
     */
    NO_ANSWER(error()),
    NOT_FORMED(error().from(Code.NOT_FORMED, ReasonFinding::notFormed)),

    DIRECTORY_LOST(error().as(FAULT).from(Code.DIRECTORY_LOST, ReasonFinding::lostData)),
    /** A member has come back with an empty data directory, so it has lost its log and vote. */
    LOST_DISK(warning().as(FAULT)),
    DAMAGED(warning().as(FAULT).from(Code.DAMAGED, ReasonFinding::damaged)),
    /** A member runs at another address than the Raft configuration has for it. */
    MOVED(warning().as(FAULT)),
    /** A node that was removed from the cluster still runs. */
    REMOVED_ANSWERS(warning()),
    UNREACHABLE(warning()
            .as(FAULT)
            .from(Code.UNREACHABLE, ReasonFinding::unreachable)
            .dueTo(LOST_DISK, MOVED, REMOVED_ANSWERS)),
    /** The members form sides that cannot reach each other. */
    NETWORK_SPLIT(warning().as(FAULT)),
    /** Several connections between members are broken, but others still join them all. */
    BROKEN_LINKS(warning().as(FAULT)),
    /** A node has no connection to one of its peers. */
    NO_CONNECTION(warning().as(FAULT).from(Code.NO_CONNECTION)),
    /** A node reports a full disk, or an alarm that this release of raftctl does not know. */
    ALARM(error().as(FAULT).from(Code.ALARM)),
    DISK_STALLED(error().as(FAULT).from(Code.DISK_STALLED)),
    FILES_LOST(error().as(FAULT).from(Code.FILES_LOST, ReasonFinding::lostData)),
    REBUILDING(warning().as(FAULT).from(Code.REBUILDING, ReasonFinding::rebuilding)),
    LOW_DISK(warning().from(Code.LOW_DISK, ReasonFinding::lowDisk).lasting().dueTo(ALARM)),
    SLOW_DISK(warning().as(FAULT).dueTo(DISK_STALLED)),

    /** The leader does not hear from a member. */
    CUT_OFF(warning().as(SYMPTOM).from(Code.CUT_OFF, ReasonFinding::cutOff)),
    /** A lagging member makes no progress. */
    STALLED(warning().as(SYMPTOM).from(Code.STALLED, ReasonFinding::stalled)),
    TRANSFER_STALLED(warning().as(SYMPTOM)),
    /**
     * A node takes seconds to apply one large entry, or the leader is too busy to answer a read in
     * time.
     */
    BUSY(warning().as(SYMPTOM).from(Code.BUSY, ReasonFinding::busy)),
    LAGGING(warning().as(SYMPTOM).from(Code.LAGGING, ReasonFinding::lagging)),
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
     * A node's state machine could not be compared with the others, because no other node had a
     * hash of its state at the same log index.
     */
    NOT_COMPARED(note().as(SYMPTOM)),
    JOURNAL_UNREAD(note().as(SYMPTOM)),

    NO_QUORUM(error().as(OUTCOME).from(Code.NO_QUORUM, ReasonFinding::noQuorum)),
    NO_LEADER(error().as(OUTCOME).from(Code.NO_LEADER, ReasonFinding::noLeader)),
    /** The disk is full on the leader or on too many followers. */
    WRITES_REFUSED(error().as(OUTCOME).from(Code.WRITES_REFUSED, ReasonFinding::writesRefused)),
    /** There is a leader, but too few voters store its entries. */
    WRITES_STALLED(error().as(OUTCOME).from(Code.WRITES_STALLED, ReasonFinding::writesStalled)),
    /** A leader exists but does not serve linearizable reads. */
    NOT_SERVING(error().as(OUTCOME).from(Code.NOT_SERVING, ReasonFinding::notServing)),
    /** The cluster loses its quorum if one more voter fails. */
    NO_SPARE(warning().as(OUTCOME).dueTo(LOW_DISK)),
    /** A membership change is stuck in its joint configuration. */
    STAYS_JOINT(warning().as(OUTCOME)),
    /** The term rose between polls, so elections are in progress. */
    TERM_RISES(warning().as(OUTCOME)),

    KEEPS_FAILING(warning().from(Code.KEEPS_FAILING, ReasonFinding::keepsFailing)),
    /** The autopilot, with which the leader adds and repairs members, needs a person to act. */
    AUTOPILOT_BLOCKED(warning()),
    /**
     * If the nodes named in a {@code --bootstrap} option (the list of a cluster's initial members)
     * all lost their disks, they would form a second cluster, while the other voters still have a
     * quorum in this one.
     */
    STALE_BOOTSTRAP(warning()),
    /** The leader changed often in the last ten minutes. */
    UNSTABLE_LEADERSHIP(warning()),
    /** The cluster loses its quorum if one particular host fails. */
    HOST_HOLDS_QUORUM(warning()),
    OTHER_CLUSTER(warning().from(Code.OTHER_CLUSTER, ReasonFinding::otherCluster)),
    /** A node has this cluster's id but is not in the configuration. */
    NO_MEMBER(warning()),
    CLOCK_OFFSET(warning()),
    BACKUP_OVERDUE(
            warning().from(Code.BACKUP_OVERDUE, ReasonFinding::backupOverdue).lasting()),
    CERTIFICATE_EXPIRES(warning().from(Code.CERTIFICATE_EXPIRES).lasting()),
    CERTIFICATE_UNUSABLE(warning().from(Code.CERTIFICATE_UNUSABLE).lasting()),
    ACCEPTS_PLAIN(warning().from(Code.ACCEPTS_PLAIN).lasting()),
    ACCEPTS_ANONYMOUS(warning().from(Code.ACCEPTS_ANONYMOUS).lasting()),
    CERTIFICATE_CONSTRAINT(warning().from(Code.CERTIFICATE_CONSTRAINT).lasting()),
    RELOAD_FAILED(warning().from(Code.RELOAD_FAILED).lasting()),
    RULE_MATCHES_NOTHING(warning().from(Code.RULE_MATCHES_NOTHING).lasting()),
    SNAPSHOT_DAMAGED(warning()
            .from(Code.SNAPSHOT_DAMAGED, ReasonFinding::snapshotDamaged)
            .lasting()),
    /**
     * The state machine's data is near its size limit, or the heap cannot hold a second copy of the
     * data.
     */
    STATE_SIZE(warning().from(Code.STATE_SIZE, ReasonFinding::stateSize).lasting()),
    /** Clients use most of a node's connections, or of its memory for requests or watches. */
    POOL_NEARLY_FULL(warning()),
    HISTORY_SHORT(
            warning().from(Code.HISTORY_SHORT, ReasonFinding::historyShort).lasting()),
    /** No node has the disk space to keep old log entries for as long as --keep-log asks. */
    REACH_SHORT(warning().dueTo(LOW_DISK)),
    /**
     * A node cannot move old log files into its archive folder, because that is on another file
     * system. It deletes them instead.
     */
    ARCHIVE_APART(warning()),
    STORAGE_FAULT(warning()
            .dueTo(DIRECTORY_LOST, DAMAGED, ALARM, DISK_STALLED, FILES_LOST, LOW_DISK, SLOW_DISK)),
    VERSIONS_DIFFER(warning()),
    /** A node drops messages or delays its disk on purpose, as a test has told it to. */
    FAULTS_INJECTED(warning().dueTo(NETWORK_SPLIT)),
    /** Part of the file in which a node records its events, such as elections, is unreadable. */
    JOURNAL_FLAWED(warning()),
    /** The nodes were upgraded, but the cluster has not been told to use the newer data formats. */
    FEATURE_LEVEL(note()),
    /** Authentication is on, but the nodes do not use TLS. */
    PLAIN_PASSWORDS(note()),
    /**
     * A member's option {@code --join}, the addresses at which it asks to be added, lists no other
     * member. So it could not rejoin if it lost its disk.
     */
    STALE_JOIN(note()),
    EVEN_VOTERS(note()),
    SINGLE_VOTER(note()),
    SHARED_HOST(note()),
    /** A node is waiting to be added to the cluster. */
    WAITING(note()),
    /** A node waits for the other initial members in its {@code --bootstrap} list. */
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

    /** Returns the kind that stands for a problem which the client library has reported. */
    public static FindingCode of(Reason reason) {
        return Arrays.stream(values())
                .filter(kind -> kind.definition.reason == reason.code())
                .findFirst()
                .orElseThrow();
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
    public boolean isDivergence() {
        return this == DIVERGED || this == TWO_LEADERS;
    }
}
