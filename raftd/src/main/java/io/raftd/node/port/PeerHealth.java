package io.raftd.node.port;

import io.raftd.raft.model.Member;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What a node tells its peers of its own faults, so that a leader knows on whom it can count.
 *
 * @param fsyncTime how long an fsync takes on its disk, in ns, or 0 if that is unknown
 * @param unreached the disk ids of the members to which it has no connection
 * @param connections see {@link Transport#connections}
 */
public record PeerHealth(
        boolean diskStalled,
        long fsyncTime,
        DiskCapacity capacity,
        Set<UUID> unreached,
        List<Member> connections) {
    public static final PeerHealth SOUND =
            new PeerHealth(false, 0, DiskCapacity.UNKNOWN, Set.of(), List.of());

    public static PeerHealth of(
            boolean diskStalled,
            long fsyncTime,
            DiskCapacity capacity,
            Collection<Member> unreached,
            List<Member> connections) {
        return new PeerHealth(
                diskStalled,
                fsyncTime,
                capacity,
                unreached.stream()
                        .map(member -> member.replica().disk())
                        .collect(Collectors.toSet()),
                connections);
    }
}
