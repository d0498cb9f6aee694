package io.raftctl.diagnosis;

import static io.raftctl.diagnosis.Traits.Role.FAULT;
import static io.raftctl.diagnosis.Traits.Role.OUTCOME;
import static io.raftctl.diagnosis.Traits.Role.SYMPTOM;
import static io.raftctl.diagnosis.Traits.error;
import static io.raftctl.diagnosis.Traits.note;
import static io.raftctl.diagnosis.Traits.warning;

import io.raftd.client.view.Reason;
import io.raftd.client.view.Reason.Code;
import io.raftd.text.Step;
import java.util.Arrays;

/**
 * The table of all kinds of finding, with their {@link Traits}. A kind can be explained only by one
 * above it. Scripts depend on the names, so they must never change.
 */
public enum FindingCode {
    /** Replicas differ at the same log index. */
    DIVERGED(error().as(FAULT).from(Code.DIVERGED, ProblemAdvice::diverged)),
    /** One term has two leaders, which violates Raft's safety. */
    TWO_LEADERS(error()),
    /** No node answers. Only the dashboard shows this, because the verbs fail instead. */
    NO_ANSWER(error()),
    NOT_FORMED(
            error().from(Code.NOT_FORMED, ProblemAdvice::notFormed).next("status", "-o", "wide")),

    DIRECTORY_LOST(error().as(FAULT).from(Code.DIRECTORY_LOST, ProblemAdvice::lostData)),
    /** A node has a member's node id but not that member's data directory. */
    LOST_DISK(warning().as(FAULT)),
    DAMAGED(warning().as(FAULT).from(Code.DAMAGED, ProblemAdvice::damaged)),
    /** A member's actual address differs from its configured address. */
    MOVED(warning().as(FAULT)),
    /** A replica that was removed still runs. */
    REMOVED_ANSWERS(warning()),
    UNREACHABLE(warning()
            .as(FAULT)
            .from(Code.UNREACHABLE, ProblemAdvice::unreachable)
            .dueTo(LOST_DISK, MOVED, REMOVED_ANSWERS)),
    /** The members form sides that cannot reach each other. */
    NETWORK_SPLIT(warning().as(FAULT)),
    /** Several links are broken, but do not divide the members. */
    BROKEN_LINKS(warning().as(FAULT)),
    /** A node has no connection to one of its peers. */
    NO_CONNECTION(warning().as(FAULT).from(Code.NO_CONNECTION)),
    /** A node raises an alarm, such as NO_SPACE. */
    ALARM(error().as(FAULT).from(Code.ALARM)),
    DISK_STALLED(error().as(FAULT).from(Code.DISK_STALLED)),
    FILES_LOST(error().as(FAULT).from(Code.FILES_LOST, ProblemAdvice::lostData)),
    REBUILDING(warning().as(FAULT).from(Code.REBUILDING, ProblemAdvice::behind)),
    LOW_DISK(warning()
            .from(Code.LOW_DISK, ProblemAdvice::lowDisk)
            .lasting()
            .next(reason -> Step.run("log", "stats", "--node", String.valueOf(reason.node())))
            .dueTo(ALARM)),
    SLOW_DISK(warning().as(FAULT).dueTo(DISK_STALLED)),

    /** The leader does not hear from a member. */
    CUT_OFF(warning().as(SYMPTOM).from(Code.CUT_OFF, ProblemAdvice::cutOff)),
    /** A lagging member makes no progress. */
    STALLED(warning().as(SYMPTOM).from(Code.STALLED, ProblemAdvice::stalled)),
    TRANSFER_STALLED(warning().as(SYMPTOM)),
    /** A node works on one large entry, or has no time for a read. */
    BUSY(warning().as(SYMPTOM).from(Code.BUSY, ProblemAdvice::busy)),
    LAGGING(warning().as(SYMPTOM).from(Code.LAGGING, ProblemAdvice::behind)),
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
     * A node's state could not be compared, because no other node had a digest for the same index.
     */
    NOT_COMPARED(note().as(SYMPTOM)),
    JOURNAL_UNREAD(note().as(SYMPTOM)),

    NO_QUORUM(error().as(OUTCOME).from(Code.NO_QUORUM, ProblemAdvice::noLeader)),
    NO_LEADER(error().as(OUTCOME).from(Code.NO_LEADER, ProblemAdvice::noLeader)),
    /** The disk is full on the leader or on too many followers. */
    WRITES_REFUSED(error().as(OUTCOME)
            .from(Code.WRITES_REFUSED, ProblemAdvice::writesRefused)
            .next("log", "stats")),
    /** There is a leader, but too few voters store its entries. */
    WRITES_STALLED(error().as(OUTCOME)
            .from(Code.WRITES_STALLED, ProblemAdvice::askDoctor)
            .next("status", "-o", "wide")),
    /** A leader exists but does not serve linearizable reads. */
    NOT_SERVING(error().as(OUTCOME).from(Code.NOT_SERVING, ProblemAdvice::notServing)),
    /** The cluster loses its quorum if one more voter fails. */
    NO_SPARE(warning().as(OUTCOME).dueTo(LOW_DISK)),
    /** A membership change is stuck in its joint configuration. */
    STAYS_JOINT(warning().as(OUTCOME)),
    /** The term rose between polls, so elections are in progress. */
    TERM_RISES(warning().as(OUTCOME)),

    KEEPS_FAILING(warning().from(Code.KEEPS_FAILING, ProblemAdvice::keepsFailing)),
    /** The autopilot cannot take a step until a person acts. */
    AUTOPILOT_BLOCKED(warning()),
    /** The nodes of a --bootstrap list could found a second cluster beside this one. */
    STALE_BOOTSTRAP(warning()),
    /** The leader changed often in the last ten minutes. */
    UNSTABLE_LEADERSHIP(warning()),
    /** The cluster loses its quorum if one particular host fails. */
    HOST_HOLDS_QUORUM(warning()),
    OTHER_CLUSTER(warning().from(Code.OTHER_CLUSTER, ProblemAdvice::otherCluster)),
    /** A node has this cluster's id but is not in the configuration. */
    NO_MEMBER(warning()),
    CLOCK_OFFSET(warning()),
    BACKUP_OVERDUE(
            warning().from(Code.BACKUP_OVERDUE, ProblemAdvice::backupOverdue).lasting()),
    CERTIFICATE_EXPIRES(warning().from(Code.CERTIFICATE_EXPIRES).lasting()),
    CERTIFICATE_UNUSABLE(warning().from(Code.CERTIFICATE_UNUSABLE).lasting()),
    ACCEPTS_PLAIN(warning().from(Code.ACCEPTS_PLAIN).lasting()),
    ACCEPTS_ANONYMOUS(warning().from(Code.ACCEPTS_ANONYMOUS).lasting()),
    CERTIFICATE_CONSTRAINT(warning().from(Code.CERTIFICATE_CONSTRAINT).lasting()),
    RELOAD_FAILED(warning().from(Code.RELOAD_FAILED).lasting()),
    RULE_MATCHES_NOTHING(warning().from(Code.RULE_MATCHES_NOTHING).lasting()),
    SNAPSHOT_DAMAGED(warning().from(Code.SNAPSHOT_DAMAGED).lasting().next("status", "-o", "wide")),
    /**
     * The state machine's data is near its size limit, or the heap cannot hold a second copy of the
     * data.
     */
    STATE_SIZE(warning()
            .from(Code.STATE_SIZE, ProblemAdvice::stateSize)
            .lasting()
            .next("status", "-o", "wide")),
    /** Clients use most of a node's connections, or of its memory for requests or watches. */
    POOL_NEARLY_FULL(warning()),
    HISTORY_SHORT(warning()
            .from(Code.HISTORY_SHORT, ProblemAdvice::historyShort)
            .lasting()
            .next("status", "-o", "wide")),
    /** For want of room, no node keeps its log for as long as --keep-log asks. */
    REACH_SHORT(warning().dueTo(LOW_DISK)),
    /** A node cannot archive, because its folders are on different file systems. */
    ARCHIVE_APART(warning()),
    STORAGE_FAULT(warning()
            .dueTo(DIRECTORY_LOST, DAMAGED, ALARM, DISK_STALLED, FILES_LOST, LOW_DISK, SLOW_DISK)),
    VERSIONS_DIFFER(warning()),
    /** Injected faults are in effect on a node. */
    FAULTS_INJECTED(warning().dueTo(NETWORK_SPLIT)),
    /** Part of a node's event journal is unreadable. */
    JOURNAL_FLAWED(warning()),
    /** The cluster was upgraded, and its feature level waits to be raised. */
    FEATURE_LEVEL(note()),
    /** Authentication is on, but the nodes do not use TLS. */
    PLAIN_PASSWORDS(note()),
    /** A member's --join lists no other member, so it could not rejoin on an empty disk. */
    STALE_JOIN(note()),
    EVEN_VOTERS(note()),
    SINGLE_VOTER(note()),
    SHARED_HOST(note()),
    /** A node is waiting to be added to the cluster. */
    WAITING(note()),
    /** A node waits for the other nodes in its bootstrap list. */
    FORMING(note()),
    /** A node has recovered from a recent disk fault. */
    STORAGE_RECOVERED(note()),
    /** Several writes in the last ten minutes were slow for the same reason. */
    SLOW_WRITES(note()),
    /** Fault injection is enabled, so any client can inject faults. */
    FAULT_INJECTION(note());

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes a row once it is in the table
    final Traits traits;

    FindingCode(Traits traits) {
        this.traits = traits;
    }

    public static FindingCode of(Reason reason) {
        return Arrays.stream(values())
                .filter(kind -> kind.traits.reason == reason.code())
                .findFirst()
                .orElseThrow();
    }

    public Severity severity() {
        return traits.severity;
    }

    /** Returns whether the problem neither ends by itself nor stops the cluster. */
    public boolean isLasting() {
        return traits.lasting;
    }

    /** Returns whether replicas have, or may develop, conflicting histories. */
    public boolean isDivergence() {
        return this == DIVERGED || this == TWO_LEADERS;
    }
}
