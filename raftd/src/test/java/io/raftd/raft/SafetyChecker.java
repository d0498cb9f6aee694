package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks Raft's safety properties (paper, figure 3) whenever a replica in a {@link TestCluster} has
 * handled an input. Also checks that no message depends on state that is not yet durable
 * (dissertation 3.8). The checker remembers the leaders, votes and committed entries of the whole
 * run.
 */
final class SafetyChecker {
    private final Map<Long, ReplicaId> leaders = new HashMap<>();
    private final Map<Vote, ReplicaId> votes = new HashMap<>();
    private final List<Long> committedTerms = new ArrayList<>(List.of(0L));
    private final List<Entry> applied = new ArrayList<>();
    private final Map<Long, Long> commitWhenAsked = new HashMap<>();
    private boolean voteForgotten;

    private record Vote(ReplicaId voter, long term) {}

    /**
     * Disables the cluster-wide checks. Call this if the test makes a replica forget its vote. A
     * forgotten vote can lead to conflicting commits, or to two leaders in one term.
     */
    void voteForgotten() {
        voteForgotten = true;
    }

    /** Records the commit index at the start of a read. The read must not return older state. */
    void asked(long read) {
        commitWhenAsked.put(read, committed());
    }

    /** Returns the highest commit index that any replica has reached. */
    long committed() {
        return committedTerms.size() - 1L;
    }

    void check(TestReplica replica, Ready ready) {
        Raft raft = replica.raft();
        durableIsOnDisk(raft, replica.disk.found());
        assertThat(raft.commit()).isLessThanOrEqualTo(raft.lastIndex());
        if (voteForgotten) {
            return;
        }
        assertThat(ready.events())
                .as("no replica may diverge, because none has forgotten a vote")
                .noneMatch(e -> e instanceof Event.Diverged);
        if (raft.role() instanceof Leader) {
            electionSafety(raft);
        }
        stateMachineSafety(replica, ready);
        committedStays(raft);
        ready.messages().forEach(m -> durableBeforeSent(replica, m));
        for (Ready.ReadGrant grant : ready.reads()) {
            if (grant.index() != null) {
                assertThat(grant.index())
                        .as("%s must not grant a stale read: %s", raft.self(), grant)
                        .isGreaterThanOrEqualTo(commitWhenAsked.get(grant.read()));
            }
        }
        assertThat(ready.events())
                .as(
                        "%s may report lost entries only if its disk was reset to an older copy",
                        replica.id)
                .noneMatch(e -> e instanceof Event.EntriesLost && !replica.wasPutBack());
    }

    /** Checks that the disk has the entries that the core considers durable. */
    private static void durableIsOnDisk(Raft raft, TermLog stored) {
        assertThat(raft.durableIndex()).isLessThanOrEqualTo(stored.last());
        for (long i = known(raft, raft.durableIndex() - 4); i <= raft.durableIndex(); i++) {
            assertThat(stored.term(i))
                    .as("term of entry %s on the disk", i)
                    .isEqualTo(raft.termAt(i));
        }
    }

    private void electionSafety(Raft raft) {
        ReplicaId other = leaders.putIfAbsent(raft.term(), raft.self());
        if (other == null) {
            assertThat(raft.lastIndex()).isGreaterThanOrEqualTo(committed());
            for (int i = (int) known(raft, 1); i <= committed(); i++) {
                assertThat(raft.termAt(i))
                        .as("leader %s must have the committed entry %s", raft.self(), i)
                        .isEqualTo(committedTerms.get(i));
            }
        } else {
            assertThat(raft.self()).as("leader of term %s", raft.term()).isEqualTo(other);
        }
    }

    private void stateMachineSafety(TestReplica replica, Ready ready) {
        int next = replica.applied.size() - ready.committed().size();
        for (Entry e : ready.committed()) {
            assertThat(e.index())
                    .as("index of the entry that %s applied", replica.id)
                    .isEqualTo(next + 1L);
            if (next == applied.size()) {
                applied.add(e);
            }
            assertThat(e).as("entry that %s applied", replica.id).isEqualTo(applied.get(next));
            next++;
        }
    }

    private void committedStays(Raft raft) {
        for (long i = known(raft, raft.commit() - 8); i <= raft.commit(); i++) {
            if (i < committedTerms.size()) {
                assertThat(raft.termAt(i))
                        .as("term of the committed entry %s on %s", i, raft.self())
                        .isEqualTo(committedTerms.get((int) i));
            }
        }
        for (long i = committedTerms.size(); i <= raft.commit(); i++) {
            committedTerms.add(raft.termAt(i));
        }
    }

    /**
     * Returns {@code index}, raised if necessary to the lowest index for which the log still has a
     * term.
     */
    private static long known(Raft raft, long index) {
        return Math.max(Math.max(1, raft.firstIndex() - 1), index);
    }

    private void durableBeforeSent(TestReplica replica, Message m) {
        HardState durable = replica.disk.hardState();
        assertThat(replica.disk.isRebuilding() && helpsToElect(m))
                .as("a replica that is rebuilding its log must not send %s", m)
                .isFalse();
        if (!(m instanceof Message.PreVote)) {
            assertThat(m.term()).as("%s", m).isLessThanOrEqualTo(durable.term());
        }
        if (m instanceof Message.RequestVote) {
            voted(durable, m, m.from());
        } else if (m instanceof Message.VoteReply reply && reply.reason().granted()) {
            voted(durable, m, m.to());
        } else if (m instanceof Message.AppendReply reply) {
            assertThat(reply.match())
                    .as("%s", m)
                    .isLessThanOrEqualTo(replica.disk.found().last());
        }
    }

    private static boolean helpsToElect(Message m) {
        return m instanceof Message.PreVote
                || m instanceof Message.RequestVote
                || m instanceof Message.PreVoteReply preVote && preVote.reason().granted()
                || m instanceof Message.VoteReply vote && vote.reason().granted();
    }

    private void voted(HardState durable, Message m, ReplicaId candidate) {
        assertThat(durable).as("%s", m).isEqualTo(new HardState(m.term(), candidate));
        ReplicaId other = votes.putIfAbsent(new Vote(m.from(), m.term()), candidate);
        if (other != null) {
            assertThat(candidate)
                    .as("vote of %s in term %s", m.from(), m.term())
                    .isEqualTo(other);
        }
    }
}
