package io.raftd.raft.model;

import io.raftd.raft.model.Event.LeaderContact;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a leader won its election. This record is used only for diagnostics.
 *
 * <p>The leader stores the record in the {@link EntryType#NOOP} entry that opens its term. Even a
 * node that was down or partitioned can therefore learn about the election from the log.
 *
 * <pre>
 *   result  = version(1 byte) transfer(1 byte, 0 or 1) election ms(8 bytes) replica replicas(votes)
 *             count(1 byte) refusal* heard(1 byte, 0 or 1) [replica] silent ms(8 bytes)
 *             gone(1 byte, 0 or 1)
 *   refusal = replica reason(1 byte, see {@link VoteReason})
 * </pre>
 *
 * Replicas are encoded as in {@link ConfigurationCodec}.
 *
 * @param votes the votes that the winner had counted, including its own
 * @param refusals the refusals received before the win. If a voter refused the pre-vote and did not
 *     answer the real vote request, its refusal of the pre-vote is included.
 * @param hearing the winner's last contact with a leader before it campaigned
 * @param transfer whether the election was part of a leadership transfer
 * @param electionMs the time from the campaign's first request to the win
 */
public record ElectionResult(
        ReplicaId leader,
        List<ReplicaId> votes,
        List<Refusal> refusals,
        LeaderContact hearing,
        boolean transfer,
        long electionMs) {
    private static final int VERSION = 1;

    /** A voter that refused to vote for the winner, and the reason. */
    public record Refusal(ReplicaId voter, VoteReason reason) {}

    public byte[] encode() {
        Binary.Writer w = new Binary.Writer();
        w.unsignedByte(VERSION, "version").flag(transfer).number(electionMs);
        w.replica(leader).replicas(votes, "votes");
        w.unsignedByte(refusals.size(), "refusals");
        for (Refusal r : refusals) {
            w.replica(r.voter).unsignedByte(r.reason.code(), "reason");
        }
        w.flag(hearing.leader() != null);
        if (hearing.leader() != null) {
            w.replica(hearing.leader());
        }
        return w.number(hearing.silentMs()).flag(hearing.gone()).bytes();
    }

    /**
     * Returns the result stored in a {@link EntryType#NOOP} entry. If the payload is empty or has
     * an unknown format, returns null instead of throwing, because diagnostics must not stop a
     * node.
     */
    public static @Nullable ElectionResult of(Entry noop) {
        try {
            return noop.payloadLength() == 0 ? null : decode(noop.payload());
        } catch (IllegalArgumentException unknown) {
            return null;
        }
    }

    private static ElectionResult decode(byte[] payload) {
        Binary.Reader r = new Binary.Reader(payload, "election result");
        int version = r.unsignedByte();
        if (version != VERSION) {
            throw new IllegalArgumentException("unsupported election result version " + version);
        }
        boolean transfer = r.flag();
        long electionMs = r.number();
        ReplicaId leader = r.replica();
        List<ReplicaId> votes = r.replicas();
        List<Refusal> refusals = new ArrayList<>();
        for (int n = r.unsignedByte(); n > 0; n--) {
            refusals.add(new Refusal(r.replica(), VoteReason.of(r.unsignedByte())));
        }
        @Nullable ReplicaId heard = r.flag() ? r.replica() : null;
        LeaderContact hearing = new LeaderContact(heard, r.number(), r.flag());
        r.end();
        return new ElectionResult(leader, votes, refusals, hearing, transfer, electionMs);
    }
}
