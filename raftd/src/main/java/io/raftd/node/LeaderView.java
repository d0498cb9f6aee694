package io.raftd.node;

import io.raftd.quorum.Fitness;
import io.raftd.quorum.Voters;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of the members at one moment.
 *
 * @param members the fitness of the leader and of its peers
 * @param reaches whether the first member has a connection to the second
 */
record LeaderView(
        ReplicaId self,
        Configuration configuration,
        Map<ReplicaId, Fitness> members,
        BiPredicate<ReplicaId, ReplicaId> reaches) {
    LeaderView of(Configuration other) {
        return new LeaderView(self, other, members, reaches);
    }

    Fitness fitness(Member member) {
        return members.getOrDefault(member.replica(), Fitness.SILENT);
    }

    Voters<ReplicaId> voters() {
        Configuration.Group old =
                Objects.requireNonNullElse(configuration.old(), configuration.current());
        Set<ReplicaId> fit = new HashSet<>(members.keySet());
        fit.removeIf(replica -> members.get(replica) != Fitness.FIT);
        return new Voters<>(
                replicas(configuration.current().voters()),
                replicas(old.voters()),
                fit,
                reaches,
                self);
    }

    /**
     * Returns how other voters would be weaker than the present ones, or null if they would not.
     */
    @Nullable
    String harm(Voters<ReplicaId> after) {
        return Stream.of(
                        harm(voters(), after),
                        harm(afterThisLeader(voters(), false), afterThisLeader(after, false)),
                        harm(afterThisLeader(voters(), true), afterThisLeader(after, true)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable String harm(Voters<ReplicaId> before, Voters<ReplicaId> after) {
        int had = before.canLoseExactly();
        int has = after.canLoseExactly();
        if (has < had) {
            return " would reduce the cluster's failure tolerance from " + had + " to " + has;
        }
        return before.canElect() && !after.canElect()
                ? " could prevent the voters from electing a new leader"
                : null;
    }

    /**
     * In an election, a voter that this leader misses counts for those who still reach it. Nobody
     * reports whether two such voters are {@code linked}.
     */
    private Voters<ReplicaId> afterThisLeader(Voters<ReplicaId> voters, boolean linked) {
        Set<ReplicaId> silent = configuration.current().voters().stream()
                .filter(m -> fitness(m) == Fitness.SILENT)
                .map(Member::replica)
                .collect(Collectors.toSet());
        Set<ReplicaId> fit = new HashSet<>(voters.fit());
        fit.addAll(silent);
        return new Voters<>(
                voters.current(),
                voters.old(),
                fit,
                (from, to) -> silent.contains(from)
                        ? (linked || !silent.contains(to)) && !to.equals(self)
                        : voters.reaches().test(from, to),
                null);
    }

    static List<ReplicaId> replicas(List<Member> members) {
        return members.stream().map(Member::replica).toList();
    }
}
