package io.raftd.node;

import io.raftd.node.port.DiskCapacity;
import io.raftd.quorum.Voters;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The limit that the members' disks set on the size of the state, as a snapshot stores it.
 *
 * @param node the member whose disk sets it
 */
record DiskLimit(long bytes, String node) {
    static final DiskLimit NONE = new DiskLimit(DiskCapacity.UNLIMITED, "");

    private static final Comparator<DiskLimit> BY_SIZE = Comparator.comparingLong(DiskLimit::bytes);

    /**
     * Returns the limit at which every member's disk is large enough, and a quorum also has the
     * space beside other programs' files. So those programs cannot stop the cluster from a
     * minority. Nor can a disk that the state has outgrown, because refusing writes cannot save it.
     */
    static DiskLimit of(
            Configuration members, Function<ReplicaId, DiskCapacity> disks, long stateBytes) {
        List<DiskLimit> limits = new ArrayList<>(List.of(NONE));
        for (Member member : members.members()) {
            long alone = disks.apply(member.replica()).alone();
            if (stateBytes - alone <= alone / 8) {
                limits.add(new DiskLimit(alone, member.replica().node()));
            }
        }
        List<Member> voters = members.current().voters();
        voters.stream()
                .map(Member::replica)
                .map(voter -> new DiskLimit(disks.apply(voter).shared(), voter.node()))
                .sorted(BY_SIZE.reversed())
                .skip(Voters.majority(voters.size()) - 1)
                .findFirst()
                .ifPresent(limits::add);
        return limits.stream().min(BY_SIZE).orElseThrow();
    }
}
