package io.raftd.raft.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster, and the settings that are replicated with them.
 *
 * <p>While the set of voters changes, the configuration is joint (Raft dissertation 4.3). It then
 * has an old and a new half, and every decision needs a majority in each half.
 *
 * @param current the members, or the new members if the configuration is joint
 * @param old the previous members if the configuration is joint, otherwise null
 * @param removed the replicas that were removed, oldest first. They can never rejoin.
 * @param lease the read lease, which lets the leader serve reads without asking a quorum. It is
 *     null if a quorum must confirm every read
 * @param featureLevel a version number that determines which kinds of entry the log may contain. A
 *     node must support this level to read the log. The level never decreases.
 */
public record Configuration(
        Group current,
        @Nullable Group old,
        List<ReplicaId> removed,
        @Nullable ReadLease lease,
        int featureLevel) {
    /** The feature level of the oldest stored data. */
    public static final int FIRST_LEVEL = 1;

    /**
     * The lowest feature level at which a leader takes writes. It first migrates a cluster that is
     * below it. The previous release supports this level too, so that costs no way back.
     */
    public static final int BASE_LEVEL = 5;

    /** The highest feature level that this version of raftd supports. */
    public static final int NEWEST_LEVEL = 5;

    /** The feature level from which a {@link Group} can hold what the autopilot remembers. */
    public static final int AUTOPILOT_LEVEL = 4;

    /** The maximum length of {@link #removed}. The length must fit into one byte when encoded. */
    public static final int MAX_REMOVED = 255;

    public Configuration {
        removed = List.copyOf(removed);
        if (featureLevel < FIRST_LEVEL) {
            throw new IllegalArgumentException(
                    "feature level " + featureLevel + " is below the minimum of " + FIRST_LEVEL);
        }
    }

    /** Creates a configuration at the first feature level. */
    public Configuration(
            Group current,
            @Nullable Group old,
            List<ReplicaId> removed,
            @Nullable ReadLease lease) {
        this(current, old, removed, lease, FIRST_LEVEL);
    }

    /** Creates a configuration with no removed replicas and no read lease. */
    public Configuration(Group current, @Nullable Group old) {
        this(current, old, List.of(), null);
    }

    /**
     * A set of voters and learners, in their given order. A joint configuration has two. Consensus
     * ignores the last two components, which are the autopilot's memory.
     *
     * @param staging the learners that the autopilot has admitted and is to make voters
     * @param repairs how often it has repaired each node, for the nodes that it has
     */
    public record Group(
            List<Member> voters,
            List<Member> learners,
            List<ReplicaId> staging,
            List<Repairs> repairs) {
        public Group {
            voters = List.copyOf(voters);
            learners = List.copyOf(learners);
            staging = List.copyOf(staging);
            repairs = List.copyOf(repairs);
        }

        public Group(List<Member> voters, List<Member> learners) {
            this(voters, learners, List.of(), List.of());
        }

        /** Returns a group of these members, with what the autopilot remembers of them. */
        public Group of(List<Member> nextVoters, List<Member> nextLearners) {
            Set<String> nodes = new TreeSet<>();
            nextVoters.forEach(m -> nodes.add(m.replica().node()));
            nextLearners.forEach(m -> nodes.add(m.replica().node()));
            return new Group(
                    nextVoters,
                    nextLearners,
                    staging.stream().filter(r -> find(nextLearners, r) != null).toList(),
                    repairs.stream().filter(r -> nodes.contains(r.node())).toList());
        }

        public Group withStaging(ReplicaId learner, boolean isStaging) {
            List<ReplicaId> next = new ArrayList<>(staging);
            next.remove(learner);
            if (isStaging) {
                next.add(learner);
            }
            return new Group(voters, learners, next, repairs);
        }

        public Group with(Repairs ofNode) {
            List<Repairs> next = new ArrayList<>(repairs);
            next.removeIf(r -> r.node().equals(ofNode.node()));
            next.add(ofNode);
            return new Group(voters, learners, staging, next);
        }

        public Repairs repairsOf(String node) {
            return repairs.stream()
                    .filter(r -> r.node().equals(node))
                    .findFirst()
                    .orElse(new Repairs(node, 0, 0));
        }
    }

    /** Returns a configuration of only these voters. */
    public static Configuration of(List<Member> voters) {
        return new Configuration(new Group(voters, List.of()), null);
    }

    /**
     * Returns the configuration that starts a membership change, with {@code next} as the new
     * members. If the set of voters changes, the result is joint. Otherwise the result is already
     * the final configuration, and it lists the departing members as removed.
     */
    public Configuration towards(Group next, @Nullable ReadLease nextLease) {
        return replicas(next.voters).equals(replicas(current.voters))
                ? new Configuration(next, null, removedBy(current, next), nextLease, featureLevel)
                : new Configuration(next, current, removed, nextLease, featureLevel);
    }

    /**
     * Returns the configuration that ends the joint phase. The result lists the departing members
     * as removed.
     */
    public Configuration left() {
        return old == null
                ? this
                : new Configuration(current, null, removedBy(old, current), lease, featureLevel);
    }

    /** Returns a copy with the given feature level. */
    public Configuration atLevel(int level) {
        return new Configuration(current, old, removed, lease, level);
    }

    private List<ReplicaId> removedBy(Group before, Group after) {
        List<ReplicaId> all = new ArrayList<>(removed);
        List<Member> left = new ArrayList<>(before.voters);
        left.addAll(before.learners);
        for (Member m : left) {
            if (find(after.voters, m.replica()) == null
                    && find(after.learners, m.replica()) == null) {
                all.add(m.replica());
            }
        }
        while (all.size() > MAX_REMOVED) {
            all.remove(firstToForget(all, after));
        }
        return all;
    }

    /**
     * The list also tells which node ids an operator has removed. So the earlier disks of a node go
     * first, and one node that keeps losing its disk does not push those ids out.
     */
    private static int firstToForget(List<ReplicaId> removed, Group members) {
        Set<String> later = new TreeSet<>();
        members.voters.forEach(m -> later.add(m.replica().node()));
        members.learners.forEach(m -> later.add(m.replica().node()));
        int first = 0;
        for (int i = removed.size() - 1; i >= 0; i--) {
            // The newest entries stay, because their nodes may not know of their removal yet.
            if (!later.add(removed.get(i).node()) && i < MAX_REMOVED / 2) {
                first = i;
            }
        }
        return first;
    }

    private static Set<ReplicaId> replicas(List<Member> members) {
        Set<ReplicaId> all = new TreeSet<>();
        members.forEach(m -> all.add(m.replica()));
        return all;
    }

    /** Returns the ids of the removed replicas, without those that a member has again. */
    public Set<String> removedIds() {
        Set<String> ids = new TreeSet<>();
        removed.forEach(replica -> ids.add(replica.node()));
        members().forEach(m -> ids.remove(m.replica().node()));
        return ids;
    }

    public boolean isJoint() {
        return old != null;
    }

    /** Returns the members of both halves without duplicates, voters first. */
    public List<Member> members() {
        List<Member> all = new ArrayList<>();
        addAbsent(all, current.voters);
        if (old != null) {
            addAbsent(all, old.voters);
            addAbsent(all, old.learners);
        }
        addAbsent(all, current.learners);
        return all;
    }

    private static void addAbsent(List<Member> all, List<Member> some) {
        for (Member m : some) {
            if (find(all, m.replica()) == null) {
                all.add(m);
            }
        }
    }

    public @Nullable Member member(ReplicaId replica) {
        return find(members(), replica);
    }

    public boolean isVoter(ReplicaId replica) {
        return find(current.voters, replica) != null
                || (old != null && find(old.voters, replica) != null);
    }

    /**
     * Returns whether the replica is a voter in {@link #current}, and thus keeps its vote when a
     * joint phase ends.
     */
    public boolean isLastingVoter(ReplicaId replica) {
        return find(current.voters, replica) != null;
    }

    private static @Nullable Member find(List<Member> members, ReplicaId replica) {
        for (Member m : members) {
            if (m.replica().equals(replica)) {
                return m;
            }
        }
        return null;
    }
}
