package io.raftctl.cluster.timeline;

import static java.util.Objects.requireNonNull;

import io.raftctl.cluster.timeline.LeaderChange.Cause;
import io.raftctl.cluster.timeline.OutageFactor.Kind;
import io.raftctl.cluster.timeline.WonElection.Contact;
import io.raftd.names.EventType;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides why an election took place, and puts that into words. The evidence is the nodes'
 * <i>journals</i>, the lists of events, such as votes and restarts, that each node records. The
 * <i>former</i> leader is the one that led before the election.
 */
final class ElectionCause {
    private final WonElection election;
    private final @Nullable BetweenElections between;
    private final JournalCoverage coverage;
    private final String former;

    /**
     * The last contact with a leader that the winner, or a node that voted for it, had before the
     * election: which leader that was, and how long it had been silent since. If several nodes have
     * recorded a contact, the first one that names a leader is used. It is null if the journals
     * record none.
     */
    private final @Nullable Contact contact;

    /**
     * The cause of the election in two wordings.
     *
     * @param brief a few words that can stand alone, such as "n1 was stopped"
     * @param clause a clause to append to "n2 won term 5", such as "after n1 was stopped"
     */
    record Words(String brief, String clause) {
        static Words after(String brief, String detail) {
            return new Words(brief, "after " + brief + detail);
        }
    }

    /**
     * Prepares to explain an election. {@code between} describes the time since the previous
     * election, and is null if the former leader is unknown.
     */
    ElectionCause(
            WonElection election, @Nullable BetweenElections between, JournalCoverage coverage) {
        this.election = election;
        this.between = between;
        this.coverage = coverage;
        former = between == null ? "the previous leader" : between.former.leader();
        List<Contact> contacts = election.contacts();
        contact = contacts.stream()
                .filter(each -> each.leader() != null)
                .findFirst()
                .orElse(contacts.isEmpty() ? null : contacts.getFirst());
    }

    /**
     * Returns the cause of the election. What the former leader recorded before the voting, such as
     * a stop or a lost quorum, takes precedence. Otherwise the cause is what the voters noticed,
     * such as the leader's silence.
     */
    Cause cause() {
        NodeEvent resigned = recorded(EventType.STEPPED_DOWN);
        String reason = resigned == null ? null : resigned.reason();
        if ("removed".equals(reason)) {
            return Cause.LEADER_REMOVED;
        } else if (election.isTransfer()) {
            return recorded(EventType.STOPPING) == null ? Cause.TRANSFER : Cause.LEADER_STOPPED;
        } else if ("quorum_lost".equals(reason) && preceded(EventType.STEPPED_DOWN)) {
            return Cause.QUORUM_LOST;
        } else if (preceded(EventType.STOPPING)
                || between != null && between.loss.wasStoppingAlready()) {
            return Cause.LEADER_STOPPED;
        } else if (preceded(EventType.STARTED)) {
            return afterStart();
        } else if (followsAFailedTransfer()) {
            return Cause.NEWER_TERM;
        } else if (contact != null && contact.leader() != null) {
            return contact.source().isLeaderGone() ? Cause.LEADER_GONE : Cause.LEADER_SILENT;
        } else if ("newer_term".equals(reason)
                && preceded(EventType.STEPPED_DOWN)
                && !election.leader().equals(rival())) {
            return Cause.NEWER_TERM;
        } else if (LongStream.range(1, election.term()).allMatch(coverage::nobodyLed)) {
            return Cause.FIRST_ELECTION;
        }
        return contact == null ? Cause.UNKNOWN : afterStart();
    }

    /**
     * Returns whether, before this election, the former leader stepped down to hand over to a
     * successor of its choice. Call this only if this election was an ordinary one, and not the
     * result of a transfer of leadership. True then means that the transfer failed, because the
     * successor's own election did not succeed.
     */
    private boolean followsAFailedTransfer() {
        NodeEvent resigned = recorded(EventType.STEPPED_DOWN);
        return resigned != null
                && "handed_over".equals(resigned.reason())
                && preceded(EventType.STEPPED_DOWN);
    }

    /**
     * Returns the cause of an election that followed the start of a node's process. That is
     * QUORUM_LOST if the cluster had too few voters until that start, because the start then only
     * ended an outage. Otherwise it is RESTART.
     */
    private Cause afterStart() {
        return between != null && between.lackedQuorum() ? Cause.QUORUM_LOST : Cause.RESTART;
    }

    Words words() {
        if (between != null && between.lackedQuorum()) {
            String back = between.comeback();
            return new Words(
                    back, "after the quorum was lost (" + between.faults() + ") and " + back);
        }
        return switch (cause()) {
            case FIRST_ELECTION ->
                new Words("first election", "in the first election of the cluster");
            case LEADER_GONE, LEADER_SILENT -> silence(requireNonNull(contact));
            case QUORUM_LOST -> quorumLost(requireNonNull(between));
            case TRANSFER -> Words.after(former + " handed over" + motive(election.leader()), "");
            case LEADER_REMOVED ->
                Words.after(
                        former + " left the voters",
                        election.isTransfer() ? " and handed over" : "");
            case LEADER_STOPPED -> Words.after(former + stop(), "");
            case RESTART ->
                preceded(EventType.STARTED) ? restart() : noLeader(requireNonNull(contact));
            case NEWER_TERM ->
                Words.after(
                        former
                                + (followsAFailedTransfer()
                                        ? "'s transfer failed" + motive(rival())
                                        : " saw a newer term on " + rival()),
                        "");
            case UNKNOWN -> new Words("unknown", "for an unknown reason");
        };
    }

    /** Returns the last event of this type that the former leader recorded in its term, or null. */
    private @Nullable NodeEvent recorded(EventType type) {
        return between == null ? null : between.former.events().ofLeader(type);
    }

    private boolean preceded(EventType type) {
        return between != null && between.beforeVoting(type) != null;
    }

    private @Nullable String rival() {
        return requireNonNull(recorded(EventType.STEPPED_DOWN)).to();
    }

    private String motive(@Nullable String target) {
        NodeEvent transfer = recorded(EventType.TRANSFER_STARTED);
        return transfer != null && Objects.equals(target, transfer.target())
                ? EventText.transferMotive(transfer)
                : "";
    }

    private String stop() {
        return election.isTransfer()
                ? " handed over before it stopped"
                : " was stopped" + (preceded(EventType.STARTED) ? " and started again" : "");
    }

    private Words quorumLost(BetweenElections after) {
        if (after.othersHadQuorum()) {
            boolean paused = after.loss.fate() == Kind.PAUSED;
            return Words.after(former + (paused ? " was paused" : " was cut off"), "");
        }
        boolean named = !after.former.events().silentVoters().isEmpty();
        return Words.after(former + " lost its quorum", named ? " (" + after.silence() + ")" : "");
    }

    private Words restart() {
        String silence = contact != null
                        && contact.node().equals(election.leader())
                        && former.equals(contact.leader())
                ? " and was silent for " + Phrases.duration(contact.silentMs())
                : "";
        return Words.after(former + " was restarted", silence);
    }

    private Words silence(Contact last) {
        String brief = last.leader() + " stopped answering";
        String time = Phrases.duration(last.silentMs());
        boolean gone = last.source().isLeaderGone();
        if (!last.node().equals(election.leader())) {
            String noticed = gone
                    ? " saw that " + last.leader() + " was down"
                    : " heard nothing from " + last.leader() + " for " + time;
            return new Words(brief, "after " + last.node() + noticed);
        }
        String fate = gone ? " went down and refused connections" : " was silent for " + time;
        boolean back = former.equals(last.leader()) && recorded(EventType.STARTED) != null;
        String remark = back ? " (it was started again later)" : "";
        return new Words(brief, "after " + last.leader() + fate + remark);
    }

    private Words noLeader(Contact last) {
        boolean started = coverage.startedBefore(last.node(), last.source().seq());
        return new Words(
                last.node() + (started ? " started and" : "") + " found no leader",
                "after " + last.node() + " heard from no leader for "
                        + Phrases.duration(last.silentMs()) + (started ? " since its start" : ""));
    }
}
