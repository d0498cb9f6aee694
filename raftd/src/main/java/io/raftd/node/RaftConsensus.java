package io.raftd.node;

import io.raftd.raft.ChangeOutcome;
import io.raftd.raft.Configuration;
import io.raftd.raft.Configuration.Half;
import io.raftd.raft.PeerView;
import io.raftd.raft.Raft;
import io.raftd.raft.ReadLease;
import io.raftd.raft.ReplicaId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The core itself. */
record RaftConsensus(Raft raft) implements Consensus {
    @Override
    public ChangeOutcome change(Half next, @Nullable ReadLease lease) {
        return raft.changeMembership(next, lease, configuration().featureLevel());
    }

    @Override
    public ChangeOutcome raise(int featureLevel) {
        return raft.changeMembership(
                configuration().current(), configuration().lease(), featureLevel);
    }

    @Override
    public ReplicaId self() {
        return raft.self();
    }

    @Override
    public @Nullable ReplicaId leader() {
        return raft.leader();
    }

    @Override
    public long term() {
        return raft.term();
    }

    @Override
    public long commit() {
        return raft.commit();
    }

    @Override
    public long lastIndex() {
        return raft.lastIndex();
    }

    @Override
    public Configuration configuration() {
        return raft.configuration();
    }

    @Override
    public long configurationIndex() {
        return raft.configurationIndex();
    }

    /**
     * For {@link PeerView#active} alone, an election counts as an answer. Who has lost its log
     * would not help to elect another leader.
     */
    @Override
    public Map<ReplicaId, Long> matches() {
        Map<ReplicaId, Long> matches = new HashMap<>();
        for (PeerView peer : raft.peers()) {
            if (peer.active() && peer.answered() && !peer.rebuilding()) {
                matches.put(peer.replica(), peer.match());
            }
        }
        return matches;
    }
}
