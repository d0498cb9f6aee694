package io.raftctl.storage.entries;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.HostPort;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says what a configuration entry changes, such as "add n4 as a learner". */
final class ConfigurationChange {
    private ConfigurationChange() {}

    static String first(Configuration first) {
        return "new cluster of " + names(first.current().voters());
    }

    /** Lists the members instead if the change is unknown. */
    static String of(@Nullable Configuration before, Configuration next) {
        List<String> parts = new ArrayList<>();
        Group now = next.current();
        if (next.old() != null) {
            parts.add(String.join(", ", changes(next.old(), now, false)) + " (joint)");
        } else if (before != null) {
            Group old = before.old();
            parts.addAll(changes(old == null ? before.current() : old, now, old != null));
        }
        if (before != null && before.featureLevel() != next.featureLevel()) {
            parts.add("raise the feature level to " + next.featureLevel());
        }
        if (before != null && !Objects.equals(before.lease(), next.lease())) {
            parts.add(
                    next.lease() == null
                            ? "turn the read lease off"
                            : "set the read lease to "
                                    + Phrases.duration(next.lease().durationMs()));
        }
        return parts.isEmpty()
                ? "voters " + names(now.voters())
                        + (now.learners().isEmpty() ? "" : "; learners " + names(now.learners()))
                        + (before == null ? " (change unknown)" : "")
                : String.join(", ", parts);
    }

    /** {@code done} says that the entry ends the joint phase of these changes. */
    private static List<String> changes(Group from, Group to, boolean done) {
        Map<ReplicaId, Member> before = members(from);
        Map<ReplicaId, Member> after = members(to);
        Set<ReplicaId> all = new LinkedHashSet<>(after.keySet());
        all.addAll(before.keySet());
        List<String> changes = new ArrayList<>();
        for (ReplicaId replica : all) {
            boolean twoDisks =
                    all.stream().filter(r -> r.node().equals(replica.node())).count() > 1;
            String name = twoDisks ? replica.toString() : replica.node();
            Member was = before.get(replica);
            Member is = after.get(replica);
            if (is == null) {
                changes.add(done ? name + " is removed" : "remove " + name);
                continue;
            }
            String role = to.voters().contains(is) ? "a voter" : "a learner";
            if (was == null) {
                changes.add(done ? name + " is " + role : "add " + name + " as " + role);
            } else if (from.voters().contains(was) != to.voters().contains(is)) {
                changes.add(name + (done ? " is " : " becomes ") + role);
            }
            if (was != null && !HostPort.same(was.address(), is.address())) {
                changes.add(name + " moves to " + is.address());
            }
        }
        return changes;
    }

    private static Map<ReplicaId, Member> members(Group group) {
        Map<ReplicaId, Member> members = new LinkedHashMap<>();
        group.voters().forEach(member -> members.put(member.replica(), member));
        group.learners().forEach(member -> members.put(member.replica(), member));
        return members;
    }

    private static String names(List<Member> members) {
        return members.stream()
                .map(member -> member.replica().node())
                .collect(Collectors.joining(" "));
    }
}
