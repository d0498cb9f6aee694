package io.raftd.raft;

import io.raftd.raft.Role.Candidate;
import io.raftd.raft.Role.Follower;
import io.raftd.raft.Role.PreCandidate;
import io.raftd.raft.Role.Tally;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.LeaderContact;
import io.raftd.raft.model.Event.VoteCast;
import io.raftd.raft.model.Event.VoteReceived;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.TransferCause;
import io.raftd.raft.model.VoteReason;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs this replica's election campaigns and answers the vote requests of other replicas.
 *
 * <p>A campaign starts with a pre-vote, which leaves all terms unchanged. The replica starts a real
 * election only if a quorum would vote for it. Section numbers refer to the Raft dissertation,
 * mainly 3.4, 3.6.1 and 9.6.
 */
final class Election {
    private final Raft raft;

    /** The factor by which the next election may exceed the usual timeout. */
    private int patience = 1;

    /** Set if this replica has created the cluster, and so skips its first election timeout. */
    private @Nullable Haste haste;

    /**
     * A period in which this replica knows that nobody leads. It lasts while the term is unchanged.
     *
     * @param until when it ends at the latest, in ns
     */
    private record Haste(long term, long until) {}

    Election(Raft raft) {
        this.raft = raft;
    }

    /**
     * Handles an election timeout by starting a pre-vote. A replica that must not campaign restarts
     * its timer instead.
     */
    void timeout() {
        if (haste != null && (raft.term() != haste.term || raft.now() - haste.until >= 0)) {
            haste = null;
        }
        long deadline = haste == null ? deadline() : soon();
        @Nullable String hindrance = hindrance();
        if (haste == null) {
            raft.outbox()
                    .event(new Event.ElectionTimeout(
                            raft.term(), raft.recorder().hearing(), hindrance));
        }
        if (hindrance != null) {
            raft.follow(null, hindrance);
            return;
        }
        Tally tally = new Tally(raft.now(), deadline, raft.recorder().hearing(), false);
        raft.become(new PreCandidate(tally), motive(tally.hearing));
        tally.granted.add(raft.self());
        RaftLog log = raft.log();
        forEachOtherVoter(peer -> raft.outbox()
                .send(new PreVote(
                        raft.self(), peer, raft.term() + 1, log.lastIndex(), log.lastTerm())));
        requested(raft.term() + 1, true, tally);
        countPreVotes(tally);
    }

    /**
     * Schedules an early campaign, because the leader's process is known to have exited. This
     * follower does not wait for the election timeout. It may also grant votes at once, although it
     * has recently heard from a leader (4.2.3).
     *
     * <p>The campaign starts after a short random delay. The delay gives the other followers time
     * to notice the exit, and makes a split vote unlikely.
     */
    void leaderGone(ReplicaId leader) {
        raft.recorder().gone();
        raft.become(new Follower(null, soon()), leader + " is gone");
    }

    /**
     * Schedules a campaign for this turn, because nobody leads. The other voters may still be
     * starting, and miss the request for their pre-votes. So for one election timeout, this replica
     * repeats it about once per heartbeat interval.
     */
    void hasten(Follower f) {
        haste = new Haste(raft.term(), raft.now() + raft.settings().electionTimeout());
        f.deadline = raft.now();
    }

    private String motive(LeaderContact hearing) {
        if (haste != null) {
            return "the cluster is new";
        }
        return hearing.gone()
                ? "the leader is gone"
                : "no leader was heard for an election timeout";
    }

    /** Returns a randomized deadline for an election timer that starts now, in ns (3.4). */
    long deadline() {
        Settings settings = raft.settings();
        return raft.now()
                + raft.leaderTimeout()
                + raft.randomness().applyAsLong(settings.electionTimeout());
    }

    /**
     * Returns the deadline for an election in which this replica has just voted. After one that
     * ended without a leader, the time is doubled: a vote waits for the disks of the candidate and
     * of the voter, and each may take a timeout before it counts as stalled. A longer wait would
     * only delay the recovery once a fault has ended.
     */
    private long deadlineAfterVote() {
        long wait = (deadline() - raft.now()) * patience;
        patience = 2;
        return raft.now() + wait;
    }

    void leaderKnown() {
        patience = 1;
    }

    /**
     * Postpones any campaign until {@code end}, in ns. A follower must not campaign during the read
     * lease, the period in which the leader serves reads without asking a quorum. A new
     * configuration can lengthen that period.
     */
    void postponeUntil(long end) {
        if (raft.role() instanceof PreCandidate && raft.now() - end < 0) {
            raft.follow(null, "the last leader may still hold a read lease");
        }
        if (raft.role() instanceof Follower f && f.deadline - end < 0) {
            f.deadline = end;
        }
    }

    /** Returns a random deadline between 0.25 and 1.25 heartbeat intervals from now. */
    private long soon() {
        long heartbeat = raft.settings().heartbeat();
        return raft.now() + heartbeat / 4 + raft.randomness().applyAsLong(heartbeat);
    }

    /** Restarts the election timer after a vote, to give the candidate time to win. */
    private void await(ReplicaId candidate) {
        if (raft.role() instanceof Follower f) {
            f.deadline = deadlineAfterVote();
        } else {
            raft.become(new Follower(null, deadlineAfterVote()), "voted for " + candidate);
        }
    }

    /** Returns the reason why this replica must not campaign, or null if it may. */
    private @Nullable String hindrance() {
        if (isDiskStalled()) {
            return "the disk has not answered for an election timeout";
        }
        if (raft.isRebuilding()) {
            return "its log is being rebuilt";
        }
        return mayLead() ? null : "not a voter";
    }

    /**
     * Returns whether this replica is a voter in the current or the last committed configuration. A
     * removed voter may thus campaign until its removal is committed. That voter might hold the
     * only copy of the new configuration. It might then be the only replica that can win an
     * election (4.2.2).
     *
     * <p>A leader appends a configuration only after committing the previous one. So every
     * configuration before the newest is committed, even if the local commit index has not reached
     * it.
     */
    private boolean mayLead() {
        long committed = Math.max(raft.commit(), raft.configurationIndex() - 1);
        return raft.configuration().isVoter(raft.self())
                || raft.configurations().at(committed).configuration().isVoter(raft.self());
    }

    private boolean mayVote() {
        return raft.configurations().hasListed(raft.self());
    }

    private void forEachOtherVoter(Consumer<ReplicaId> action) {
        for (Member m : raft.configuration().members()) {
            if (!m.replica().equals(raft.self()) && raft.configuration().isVoter(m.replica())) {
                action.accept(m.replica());
            }
        }
    }

    private void countPreVotes(Tally tally) {
        if (Majority.reached(raft.configuration(), tally.granted::contains)) {
            campaign(tally, TransferCause.OTHER);
        }
    }

    /** Starts an election without a pre-vote, as the target of a leadership transfer (3.10). */
    void takeOver(TransferCause cause) {
        raft.priorities().campaigns(raft.self(), raft.term() + 1, cause);
        campaign(new Tally(raft.now(), raft.now(), raft.recorder().hearing(), true), cause);
    }

    /** Increments the term, votes for this replica, and requests the other votes. */
    private void campaign(Tally preVotes, TransferCause cause) {
        if (!preVotes.transfer && raft.hearsLeader()) {
            throw new IllegalStateException(
                    "this replica must not campaign, because it has recently heard from a leader");
        }
        raft.setTerm(raft.term() + 1, raft.self());
        Tally tally = new Tally(
                preVotes.since, deadlineAfterVote(), raft.recorder().hearing(), preVotes.transfer);
        tally.refused.putAll(preVotes.refused);
        raft.become(
                new Candidate(tally),
                tally.transfer ? "the leader hands over" : "a quorum would vote for it");
        RaftLog log = raft.log();
        forEachOtherVoter(peer -> raft.outbox()
                .send(new RequestVote(
                        raft.self(),
                        peer,
                        raft.term(),
                        log.lastIndex(),
                        log.lastTerm(),
                        tally.transfer,
                        cause)));
        requested(raft.term(), false, tally);
    }

    private void requested(long term, boolean preVote, Tally tally) {
        RaftLog log = raft.log();
        raft.outbox()
                .event(new Event.VotesRequested(
                        term,
                        preVote,
                        log.lastIndex(),
                        log.lastTerm(),
                        tally.transfer,
                        tally.hearing));
    }

    /** Counts the candidate's vote for itself. Call this only after that vote is durable. */
    void countOwnVote(Candidate candidate) {
        candidate.tally().granted.add(raft.self());
        countVotes(candidate.tally());
    }

    private void countVotes(Tally tally) {
        if (Majority.reached(raft.configuration(), tally.granted::contains)) {
            raft.lead(tally);
        }
    }

    /** Counts a pre-vote reply. Returns false if it belongs to another campaign. */
    boolean count(Tally tally, PreVoteReply m) {
        if (m.campaign() != raft.term() + 1) {
            return false;
        }
        raft.outbox().event(new VoteReceived(m.campaign(), m.from(), true, m.reason()));
        if (m.reason().granted()) {
            tally.granted.add(m.from());
            countPreVotes(tally);
        } else if (m.reason() != VoteReason.STALE_TERM) {
            tally.refused.put(m.from(), m.reason());
        }
        return true;
    }

    /** Counts a vote reply. Returns false if it belongs to another term. */
    boolean count(Tally tally, VoteReply m) {
        if (m.term() != raft.term()) {
            return false;
        }
        raft.outbox().event(new VoteReceived(raft.term(), m.from(), false, m.reason()));
        if (m.reason().granted()) {
            tally.granted.add(m.from());
            countVotes(tally);
        } else {
            tally.refused.put(m.from(), m.reason());
        }
        return true;
    }

    /** Answers a pre-vote request. The answer is not binding and changes neither term nor vote. */
    void answer(PreVote m) {
        VoteReason reason = preVote(m);
        LeaderContact hearing = raft.recorder().hearing();
        raft.outbox().event(new VoteCast(m.term(), m.from(), true, false, reason, hearing));
        raft.outbox().send(new PreVoteReply(raft.self(), m.from(), raft.term(), m.term(), reason));
        if (reason.granted() && raft.role() instanceof PreCandidate && goesFirst(m)) {
            raft.become(new Follower(null, soon()), m.from() + " campaigns with priority");
        }
    }

    /**
     * Breaks the tie when two replicas request pre-votes at the same time and could split the vote.
     * Returns whether the sender has priority. The newer log has priority. If the logs are equal,
     * the higher replica id has priority. If the sender has priority, this replica postpones its
     * own campaign. The delay is short, so that this replica can soon try again if the sender fails
     * to win.
     *
     * @param m a pre-vote request that this replica has granted
     */
    private boolean goesFirst(PreVote m) {
        RaftLog log = raft.log();
        boolean newer = m.lastTerm() > log.lastTerm() || m.lastIndex() > log.lastIndex();
        return newer || m.from().compareTo(raft.self()) > 0;
    }

    private VoteReason preVote(PreVote m) {
        if (m.term() <= raft.term()) {
            return VoteReason.STALE_TERM;
        }
        if (raft.hearsLeader()) {
            return VoteReason.LEADER_ALIVE;
        }
        if (raft.isRebuilding()) {
            return VoteReason.REBUILDING;
        }
        if (!mayVote()) {
            return VoteReason.NOT_A_MEMBER;
        }
        if (isDiskStalled()) {
            return VoteReason.DISK_STALLED;
        }
        return raft.log().isUpToDate(m.lastIndex(), m.lastTerm())
                ? VoteReason.GRANTED
                : VoteReason.LOG_BEHIND;
    }

    void answer(RequestVote m) {
        LeaderContact hearing = raft.recorder().hearing();
        VoteReason reason = vote(m);
        if (reason.granted() && raft.vote() == null) {
            raft.setTerm(m.term(), m.from());
            await(m.from());
        }
        raft.outbox().event(new VoteCast(m.term(), m.from(), false, m.transfer(), reason, hearing));
        raft.outbox().send(new VoteReply(raft.self(), m.from(), raft.term(), reason));
    }

    /**
     * Decides on a vote request by these rules:
     *
     * <ul>
     *   <li>A replica votes once per term, for the first candidate with an up-to-date log (3.6.1).
     *   <li>A replica refuses if it has recently heard from a leader (4.2.3), except in a
     *       leadership transfer.
     *   <li>A replica refuses if it has lost its log, even if it voted for this candidate before.
     *   <li>A replica adopts a candidate's higher term only if the candidate is a member or has an
     *       up-to-date log.
     * </ul>
     */
    private VoteReason vote(RequestVote m) {
        if (m.term() < raft.term()) {
            return VoteReason.STALE_TERM;
        }
        if (raft.isRebuilding()) {
            return VoteReason.REBUILDING;
        }
        if (m.term() == raft.term() && m.from().equals(raft.vote())) {
            return VoteReason.GRANTED;
        }
        if (!m.transfer() && raft.hearsLeader()) {
            return VoteReason.LEADER_ALIVE;
        }
        boolean upToDate = raft.log().isUpToDate(m.lastIndex(), m.lastTerm());
        if (m.term() > raft.term() && (upToDate || raft.isMember(m.from()))) {
            raft.adopt(m.term(), m.from(), " campaigns in a newer term");
        }
        if (!mayVote()) {
            return VoteReason.NOT_A_MEMBER;
        }
        if (!upToDate) {
            return VoteReason.LOG_BEHIND;
        }
        return raft.vote() == null ? VoteReason.GRANTED : VoteReason.ALREADY_VOTED;
    }

    private boolean isDiskStalled() {
        return raft.outbox().diskLag(raft.now()) > raft.settings().electionTimeout();
    }
}
