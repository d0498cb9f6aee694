package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Cause;
import io.raftd.names.EventType;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * Determines why an election took place. The evidence comes from the event journals of the winner,
 * the former leader and the voters. Any of these journals may be missing.
 *
 * <p>{@link #find} tries one rule after another. Each rule returns null if it does not apply.
 */
final class CauseFinder {
    private static final String HANDED_OVER = " handed over";
    private static final String STOPPED_ANSWERING = " stopped answering";

    private final NavigableMap<Long, TermEvents> terms;
    private final JournalCoverage coverage;
    private final @Nullable TermEvents before;
    private final @Nullable String former;
    private final TermEvents term;
    private final String winner;

    /** The winner's vote request, or null if that event is missing. */
    private final @Nullable NodeEvent campaign;

    /**
     * The event in which the winner reports its election, or null if that event is missing. The
     * report is replicated in the Raft log, so it can come from any node's journal.
     */
    private final @Nullable NodeEvent result;

    /**
     * A node's last contact with a leader, as recorded in an event of that node: an election
     * timeout, a vote request or a vote.
     *
     * @param seq the position of that event in the node's journal
     * @param leader the last leader that the node heard from. Null if the node has heard from no
     *     leader since it started, or since it was the leader itself.
     * @param gone whether that leader's process was known to have exited
     */
    private record LeaderContact(
            String node,
            long seq,
            @Nullable String leader,
            @Nullable Long silentMs,
            boolean gone) {
        static LeaderContact of(NodeEvent e) {
            return new LeaderContact(
                    e.node(), e.seq(), e.leader(), e.silentMs(), e.isLeaderGone());
        }
    }

    /**
     * Creates a finder for the election that {@code winner} won in {@code term}.
     *
     * @param before the latest earlier term with a known leader, or null if there is none
     */
    CauseFinder(
            NavigableMap<Long, TermEvents> terms,
            JournalCoverage coverage,
            @Nullable TermEvents before,
            TermEvents term,
            String winner) {
        this.terms = terms;
        this.coverage = coverage;
        this.before = before;
        this.former = before == null ? null : before.leader();
        this.term = term;
        this.winner = winner;
        this.campaign =
                term.last(e -> e.is(EventType.VOTE_REQUESTED) && e.node().equals(winner));
        this.result = term.result();
    }

    /**
     * Returns true if the event happened before this election.
     *
     * <p>If the campaign's start time is known, the event's timestamp is compared with that time.
     * Otherwise the event must precede every known vote for the winner. It is not enough that the
     * event precedes one of the votes, because a paused node may vote after the election is over.
     * If the event and a vote come from the same node, their sequence numbers are compared instead
     * of their timestamps.
     */
    private boolean precedes(@Nullable NodeEvent e) {
        if (e == null) {
            return false;
        }
        Long campaignStartMs = campaignStartMs();
        if (campaignStartMs != null) {
            return e.timeMs() <= campaignStartMs;
        }
        List<NodeEvent> granted =
                term.votes(winner).stream().filter(vote -> vote.isGranted()).toList();
        return !granted.isEmpty()
                && granted.stream()
                        .allMatch(vote -> vote.node().equals(e.node())
                                ? vote.seq() > e.seq()
                                : vote.timeMs() >= e.timeMs());
    }

    /** Returns the campaign's start time according to the winner's clock, or null if unknown. */
    private @Nullable Long campaignStartMs() {
        if (campaign != null) {
            return campaign.timeMs();
        }
        Long electedMs = result == null ? null : result.number("electedMs");
        Long electionMs = result == null ? null : result.electionMs();
        return electedMs == null || electionMs == null ? null : (Long) (electedMs - electionMs);
    }

    ElectionCause find() {
        ElectionCause found = transfer();
        found = found != null ? found : formerLeaderStopped();
        found = found != null ? found : silence();
        found = found != null ? found : metNewerTerm();
        found = found != null ? found : firstElection();
        found = found != null ? found : noLeaderKnown();
        found = found != null ? found : fromFormerLeaderAlone();
        return found != null
                ? found
                : new ElectionCause(Cause.UNKNOWN, "unknown", "for an unknown reason");
    }

    /**
     * Returns the last event of this type that the former leader recorded during its term, or null.
     */
    private @Nullable NodeEvent former(EventType type) {
        return before == null ? null : before.ofLeader(type);
    }

    private @Nullable ElectionCause transfer() {
        NodeEvent resigned = former(EventType.STEPPED_DOWN);
        boolean removed = resigned != null && "removed".equals(resigned.reason());
        NodeEvent handover = former(EventType.TRANSFER_STARTED);
        boolean toWinner = handover != null
                && winner.equals(handover.target())
                && former(EventType.TRANSFER_FAILED) == null;
        boolean asked = campaign != null && campaign.isTransfer()
                || result != null && result.isTransfer()
                || !term.all(e -> e.is(EventType.VOTE)
                                && winner.equals(e.candidate())
                                && e.isTransfer())
                        .isEmpty();
        boolean reported = campaign != null || result != null && result.silentMs() != null;
        if (!asked && (reported || !toWinner)) {
            return removed
                    ? new ElectionCause(Cause.LEADER_REMOVED, former + " left the voters")
                    : null;
        }
        String who = former == null ? "the previous leader" : former;
        if (removed) {
            return new ElectionCause(
                    Cause.LEADER_REMOVED,
                    who + " left the voters",
                    "after " + who + " left the voters and handed over");
        }
        if (former(EventType.STOPPING) != null) {
            return new ElectionCause(Cause.LEADER_STOPPED, who + " handed over before it stopped");
        }
        String motive = handover != null && toWinner ? motive(handover) : "";
        return new ElectionCause(Cause.TRANSFER, who + HANDED_OVER + motive);
    }

    /** Returns a phrase for why a leader handed over by itself, or an empty string. */
    private static String motive(NodeEvent handover) {
        if (handover.flag("priority")) {
            return " (priority)";
        }
        if (handover.flag("diskStalled")) {
            return " (disk stalled)";
        }
        return handover.flag("diskFull") ? " (disk full)" : "";
    }

    private ElectionCause quorumLost() {
        List<String> silent = before == null ? List.of() : before.silentVoters();
        List<String> votes = result == null ? List.of() : result.votes();
        List<String> back = silent.stream().filter(votes::contains).sorted().toList();
        // The silent nodes are the voters that had stopped answering the former leader. Say that
        // they "came back" only if the former leader also voted for the winner. Otherwise they may
        // have been up all along, while the former leader was cut off.
        boolean reunited = former != null && votes.contains(former) && !back.isEmpty();
        String lost = former + " lost its quorum";
        return new ElectionCause(
                Cause.QUORUM_LOST,
                reunited ? Phrases.and(back) + " came back" : lost,
                "after " + lost
                        + (silent.isEmpty() ? "" : " (" + EventText.wereSilent(silent) + ")"));
    }

    private @Nullable ElectionCause formerLeaderStopped() {
        NodeEvent resigned = former(EventType.STEPPED_DOWN);
        if (resigned != null && "quorum_lost".equals(resigned.reason()) && precedes(resigned)) {
            return quorumLost();
        }
        boolean earlier = precedes(former(EventType.STARTED));
        if (precedes(former(EventType.STOPPING))) {
            return new ElectionCause(
                    Cause.LEADER_STOPPED,
                    former + " was stopped" + (earlier ? " and started again" : ""));
        }
        return earlier
                ? new ElectionCause(
                        Cause.RESTART,
                        former + " was restarted",
                        "after " + former + " was restarted" + heard(former))
                : null;
    }

    /**
     * Returns a phrase that says how long the winner had heard nothing from this leader. Returns an
     * empty string if the duration is unknown.
     */
    private String heard(@Nullable String leader) {
        LeaderContact winnerContact = winnerContact();
        if (winnerContact == null || leader == null || !leader.equals(winnerContact.leader)) {
            return "";
        }
        return winnerContact.silentMs == null
                ? ""
                : " and was silent for " + Phrases.duration(winnerContact.silentMs);
    }

    private @Nullable LeaderContact winnerContact() {
        if (campaign != null && campaign.silentMs() != null) {
            return LeaderContact.of(campaign);
        }
        if (result != null && result.silentMs() != null) {
            return new LeaderContact(
                    winner,
                    Long.MAX_VALUE,
                    result.heard(),
                    result.silentMs(),
                    result.isLeaderGone());
        }
        long from = before == null ? 0 : before.number;
        NodeEvent last = null;
        for (TermEvents t : terms.subMap(from, true, term.number, false).values()) {
            NodeEvent timeout = t.last(e -> e.is(EventType.ELECTION_TIMEOUT)
                    && e.node().equals(winner)
                    && (campaign == null || e.seq() < campaign.seq()));
            last = timeout == null ? last : timeout;
        }
        return last == null ? null : LeaderContact.of(last);
    }

    private @Nullable ElectionCause silence() {
        LeaderContact winnerContact = winnerContact();
        if (winnerContact != null
                && winnerContact.leader != null
                && winnerContact.silentMs != null) {
            String again = sinceRestarted(winnerContact.leader);
            return winnerContact.gone
                    ? new ElectionCause(
                            Cause.LEADER_GONE,
                            winnerContact.leader + STOPPED_ANSWERING,
                            "after " + winnerContact.leader + " went down and refused connections"
                                    + again)
                    : new ElectionCause(
                            Cause.LEADER_SILENT,
                            winnerContact.leader + STOPPED_ANSWERING,
                            "after " + winnerContact.leader + " was silent for "
                                    + Phrases.duration(winnerContact.silentMs) + again);
        }
        for (NodeEvent vote : term.votes(winner)) {
            String heard = vote.leader();
            Long ms = vote.silentMs();
            if (vote.isGranted() && heard != null && vote.isLeaderGone()) {
                return new ElectionCause(
                        Cause.LEADER_GONE,
                        heard + STOPPED_ANSWERING,
                        "after " + vote.voter() + " saw that " + heard + " was down");
            }
            if (vote.isGranted() && heard != null && ms != null) {
                return new ElectionCause(
                        Cause.LEADER_SILENT,
                        heard + STOPPED_ANSWERING,
                        "after " + vote.voter() + " heard nothing from " + heard + " for "
                                + Phrases.duration(ms));
            }
        }
        return null;
    }

    /**
     * Returns a remark if {@code leader} is the former leader and its journal records a restart.
     * Otherwise returns an empty string.
     */
    private String sinceRestarted(String leader) {
        boolean again = leader.equals(former) && former(EventType.STARTED) != null;
        return again ? " (it was started again later)" : "";
    }

    private @Nullable ElectionCause metNewerTerm() {
        NodeEvent resigned = former(EventType.STEPPED_DOWN);
        if (resigned == null
                || !"newer_term".equals(resigned.reason())
                || winner.equals(resigned.to())
                || !precedes(resigned)) {
            return null;
        }
        return new ElectionCause(
                Cause.NEWER_TERM, former + " saw a newer term on " + resigned.to());
    }

    /**
     * Applies the last rule, which uses only the former leader's journal. The former leader learned
     * of the winner only after the election. Its earlier events may therefore have happened before
     * or after the election, so the explanation says "around the time when".
     */
    private @Nullable ElectionCause fromFormerLeaderAlone() {
        NodeEvent met = term.last(e -> e.is(EventType.LEADER_CHANGED)
                && e.node().equals(former)
                && winner.equals(e.leader()));
        if (met == null) {
            return null;
        }
        String about = "around the time when ";
        NodeEvent started = former(EventType.STARTED);
        if (started != null && started.seq() < met.seq()) {
            String restarted = former + " was restarted";
            return new ElectionCause(Cause.RESTART, restarted, about + restarted);
        }
        NodeEvent resigned = former(EventType.STEPPED_DOWN);
        String lost = former + " lost its quorum or was frozen";
        return resigned != null && "quorum_lost".equals(resigned.reason())
                ? new ElectionCause(Cause.UNKNOWN, lost, about + lost)
                : null;
    }

    /** Applies if no earlier term had a leader. */
    private @Nullable ElectionCause firstElection() {
        for (long number = 1; number < term.number; number++) {
            if (!coverage.nobodyLed(number)) {
                return null;
            }
        }
        return new ElectionCause(
                Cause.FIRST_ELECTION, "first election", "in the first election of the cluster");
    }

    /** Applies if the winner, or a node that voted for the winner, knew of no leader. */
    private @Nullable ElectionCause noLeaderKnown() {
        LeaderContact winnerContact = winnerContact();
        if (winnerContact != null) {
            return noLeaderKnown(winnerContact);
        }
        for (NodeEvent vote : term.votes(winner)) {
            if (vote.isGranted() && vote.silentMs() != null) {
                return noLeaderKnown(LeaderContact.of(vote));
            }
        }
        return null;
    }

    private @Nullable ElectionCause noLeaderKnown(LeaderContact reported) {
        Long silentMs = reported.silentMs;
        if (silentMs == null) {
            return null;
        }
        boolean sinceStart = coverage.startedBefore(reported.node, reported.seq);
        return new ElectionCause(
                Cause.RESTART,
                reported.node + (sinceStart ? " started and" : "") + " found no leader",
                "after " + reported.node + " heard from no leader for " + Phrases.duration(silentMs)
                        + (sinceStart ? " since its start" : ""));
    }
}
