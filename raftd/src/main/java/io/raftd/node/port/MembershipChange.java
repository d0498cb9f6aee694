package io.raftd.node.port;

import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.Repairs;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A change to the cluster's configuration, requested by an operator or the autopilot. Each change
 * describes the desired end state, so repeating it is harmless.
 */
public sealed interface MembershipChange {
    /**
     * Identifies a member.
     *
     * @param disk the id of the member's data directory, which distinguishes two members with the
     *     same node id. Two such members exist while a learner waits to replace a voter that has
     *     lost its disk. If {@code disk} is null, the kind of change determines which of the two is
     *     meant.
     */
    record Name(String node, @Nullable UUID disk) {
        @Override
        public String toString() {
            return disk == null ? node : node + "/" + disk.toString().substring(0, 8);
        }
    }

    /** A voter and its address. */
    record Seat(Name name, String address) {}

    /**
     * Adds a learner, which receives the log but does not count towards a quorum.
     *
     * @param inPlace whether the learner will replace a voter that has the same node id and has
     *     lost its disk
     * @param featureLevel the highest feature level that the learner supports, or 0 if unknown.
     * @param takesAddress whether it will replace the silent voter that has its address
     */
    record AddLearner(Member member, boolean inPlace, int featureLevel, boolean takesAddress)
            implements MembershipChange {}

    /**
     * Adds a learner as the autopilot does: with the checks of {@link AddLearner}, and in one step
     * with what the autopilot must remember.
     *
     * @param staging whether the learner is to become a voter
     * @param superseded a learner with the same node id that leaves in the same step, or null
     * @param repairs the node's repairs with this one, or null if the node is new
     */
    record Admit(
            AddLearner learner,
            boolean staging,
            @Nullable Member superseded,
            @Nullable Repairs repairs)
            implements MembershipChange {}

    /** Counts a repair. Its commit proves that the cluster works without the damaged node. */
    record CountRepair(Repairs repairs) implements MembershipChange {}

    /** Promotes a learner to voter. */
    record Promote(Name name) implements MembershipChange {}

    /** Demotes a voter to learner. */
    record Demote(Name name) implements MembershipChange {}

    /** Removes a member permanently. */
    record Remove(Name name) implements MembershipChange {}

    /** Removes a voter permanently and promotes a learner, in one step. */
    record Replace(Name old, Name successor) implements MembershipChange {}

    /**
     * Changes a member's address.
     *
     * @param answers whether the caller has verified that the member answers at the new address
     */
    record Update(Name name, String address, boolean answers) implements MembershipChange {}

    /**
     * Replaces the whole membership. The listed members become voters at the given addresses, and
     * all other members are removed.
     */
    record Reconfigure(List<Seat> voters) implements MembershipChange {
        public Reconfigure {
            voters = List.copyOf(voters);
        }
    }

    /**
     * Sets the read lease, which lets the leader answer reads without asking a quorum. Null turns
     * the read lease off, so that a quorum must confirm each read.
     */
    record SetLease(@Nullable ReadLease lease) implements MembershipChange {}

    /** Raises the feature level to at least {@code level}. */
    record RaiseLevel(int level) implements MembershipChange {}
}
