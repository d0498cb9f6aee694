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

    static List<ReplicaId> replicas(List<Member> members) {
        return members.stream().map(Member::replica).toList();
    }
}
