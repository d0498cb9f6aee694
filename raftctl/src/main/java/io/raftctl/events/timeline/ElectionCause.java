package io.raftctl.events.timeline;

import static java.util.Objects.requireNonNull;

import io.raftctl.events.timeline.LeaderChange.Cause;
import io.raftctl.events.timeline.OutageFactor.Kind;
import io.raftctl.events.timeline.WonElection.Contact;
import io.raftd.names.EventType;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Decides why an election took place, and puts that into words. */
final class ElectionCause {
    private final WonElection election;
    private final @Nullable BetweenElections succession;
    private final JournalCoverage coverage;
    private final String former;

    /** The first of the election's contacts that names a leader, or else any, or null. */
    private final @Nullable Contact contact;

    /**
     * The cause in words.
     *
     * @param brief such as "n1 was stopped"
     * @param clause for the election's sentence, such as "after n1 was stopped"
     */
    record Words(String brief, String clause) {
        static Words after(String brief, String detail) {
            return new Words(brief, "after " + brief + detail);
        }
    }

    /** Prepares the decision. {@code succession} is null if the former leader is unknown. */
    ElectionCause(
            WonElection election, @Nullable BetweenElections succession, JournalCoverage coverage) {
        this.election = election;
        this.succession = succession;
        this.coverage = coverage;
        former = succession == null ? "the previous leader" : succession.former.leader();
        List<Contact> contacts = election.contacts();
        contact = contacts.stream()
                .filter(each -> each.leader() != null)
                .findFirst()
                .orElse(contacts.isEmpty() ? null : contacts.get(0));
    }

    /** Returns what the former leader did before the voting, or else what the voters noticed. */
    Cause cause() {
        NodeEvent resigned = recorded(EventType.STEPPED_DOWN);
        String reason = resigned == null ? null : resigned.reason();
        if ("removed".equals(reason)) {
            return Cause.LEADER_REMOVED;
        } else if (election.isTransfer()) {
            return recorded(EventType.STOPPING) == null ? Cause.TRANSFER : Cause.LEADER_STOPPED;
        } else if ("quorum_lost".equals(reason) && preceded(EventType.STEPPED_DOWN)) {
            return Cause.QUORUM_LOST;
        } else if (preceded(EventType.STOPPING)) {
            return Cause.LEADER_STOPPED;
        } else if (preceded(EventType.STARTED)) {
            return afterStart();
        } else if (followsAFailedHandover()) {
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

    /** Returns whether the former leader gave way to a successor that then did not win. */
    private boolean followsAFailedHandover() {
        NodeEvent resigned = recorded(EventType.STEPPED_DOWN);
        return resigned != null
                && "handed_over".equals(resigned.reason())
                && preceded(EventType.STEPPED_DOWN);
    }

    /** Returns the cause if a node has just started. A start that ends an outage is no cause. */
    private Cause afterStart() {
        return succession != null && succession.lackedQuorum() ? Cause.QUORUM_LOST : Cause.RESTART;
    }

    Words words() {
        if (succession != null && succession.lackedQuorum()) {
            String back = succession.comeback();
            return new Words(
                    back, "after the quorum was lost (" + succession.faults() + ") and " + back);
        }
        return switch (cause()) {
            case FIRST_ELECTION ->
                new Words("first election", "in the first election of the cluster");
            case LEADER_GONE, LEADER_SILENT -> silence(requireNonNull(contact));
            case QUORUM_LOST -> quorumLost(requireNonNull(succession));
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
                                + (followsAFailedHandover()
                                        ? "'s handover failed" + motive(rival())
                                        : " saw a newer term on " + rival()),
                        "");
            case UNKNOWN -> new Words("unknown", "for an unknown reason");
        };
    }

    /** Returns the last event of this type that the former leader recorded in its term, or null. */
    private @Nullable NodeEvent recorded(EventType type) {
        return succession == null ? null : succession.former.events().ofLeader(type);
    }

    private boolean preceded(EventType type) {
        return succession != null && succession.beforeVoting(type) != null;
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
        List<String> silent = after.former.events().silentVoters();
        return Words.after(
                former + " lost its quorum",
                silent.isEmpty() ? "" : " (" + EventText.wereSilent(silent) + ")");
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
