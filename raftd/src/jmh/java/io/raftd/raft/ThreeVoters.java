package io.raftd.raft;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;

import java.util.List;
import java.util.UUID;

/**
 * The ids and the first log entry of the three-node cluster that the benchmarks use. n1 is the
 * leader.
 */
public final class ThreeVoters {
    /** The cluster id. */
    public static final UUID CLUSTER = new UUID(0x7472696f00004000L, 0x8000000000000003L);

    public static final ReplicaId N1 = new ReplicaId("n1", new UUID(1, 1));
    public static final ReplicaId N2 = new ReplicaId("n2", new UUID(2, 2));
    public static final ReplicaId N3 = new ReplicaId("n3", new UUID(3, 3));

    /** The bootstrap entry, at index 1 and term 0. */
    public static final Entry GENESIS = Entry.genesis(
            CLUSTER,
            Configuration.of(List.of(
                    new Member(N1, "127.0.0.1:7001"),
                    new Member(N2, "127.0.0.1:7002"),
                    new Member(N3, "127.0.0.1:7003"))),
            0);

    private ThreeVoters() {}
}
