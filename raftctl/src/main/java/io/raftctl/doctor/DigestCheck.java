package io.raftctl.doctor;

import io.raftctl.diagnosis.Answer;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftctl.view.StateDigests;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A check of {@code raftctl doctor} that compares the data of the replicas. Each replica reports a
 * digest (a checksum) of its state machine at some log index. Digests for the same index must be
 * equal.
 *
 * <p>Each node reports only its latest digests, so the digests in one status poll may be for
 * different indexes. The check therefore compares digests across all polls. The comparison is valid
 * because the state at an index never changes.
 */
final class DigestCheck implements DoctorCheck {
    /** The reported digests, by log index and then by replica. */
    private static final class DigestTable {
        final TreeMap<Long, Map<String, Long>> digests = new TreeMap<>();
        final Map<String, String> names = new LinkedHashMap<>();

        /** The replicas with a periodic digest. The others share an index only while idle. */
        final Set<String> periodic = new HashSet<>();

        void add(Answer member) {
            String replica = member.name() + "/" + member.node().diskId();
            names.put(replica, member.name());
            StateDigests.of(member.status())
                    .forEach((index, digest) -> digests.computeIfAbsent(
                                    index, at -> new LinkedHashMap<>())
                            .put(replica, digest));
            if (member.status().getDigestIndex() > 0) {
                periodic.add(replica);
            }
        }

        /**
         * Returns the replicas that cannot be compared, because no other replica reported a digest
         * for the same index.
         */
        Set<String> uncompared() {
            Set<String> uncompared = new TreeSet<>(periodic);
            for (Map<String, Long> at : digests.values()) {
                if (at.size() > 1) {
                    uncompared.removeAll(at.keySet());
                }
            }
            return periodic.size() > 1 ? uncompared : Set.of();
        }
    }

    /**
     * Returns whether the polls suffice to compare each replica with at least one other replica.
     */
    static boolean isComplete(List<TimedView> polls) {
        return table(polls).uncompared().isEmpty();
    }

    private static DigestTable table(List<TimedView> polls) {
        DigestTable table = new DigestTable();
        polls.forEach(poll -> Answer.own(poll.view()).forEach(table::add));
        return table;
    }

    @Override
    public List<Finding> examine(ClusterFacts facts) {
        DigestTable table = table(facts.polls());
        List<Finding> findings = new ArrayList<>();
        Set<String> reported = new HashSet<>();
        // The index that most replicas share shows best which of them is wrong.
        var widestFirst = new ArrayList<>(table.digests.entrySet());
        widestFirst.sort(Comparator.comparingInt(row -> -row.getValue().size()));
        for (var row : widestFirst) {
            Map<String, Long> at = row.getValue();
            if (new HashSet<>(at.values()).size() > 1 && reported.addAll(at.keySet())) {
                findings.add(diverged(table, row.getKey(), at));
            }
        }
        Map<String, Long> newest = new HashMap<>();
        table.digests.forEach((index, at) -> at.keySet().forEach(each -> newest.put(each, index)));
        for (String replica : table.uncompared()) {
            String node = table.names.getOrDefault(replica, replica);
            long index = newest.getOrDefault(replica, 0L);
            findings.add(Finding.of(
                            FindingCode.NOT_COMPARED,
                            node,
                            "the data of " + node + " could not be compared with the others",
                            Step.run("log", "compare"))
                    .groupedBy(index)
                    .explained("No other node reported a checksum for index " + index + ".")
                    .with("digestIndex", index));
        }
        return findings;
    }

    /** A replica that most others contradict can take their state, unless its log differs too. */
    private static List<Step> cure(DigestTable table, Map<String, Long> at, List<String> nodes) {
        List<Step> steps = new ArrayList<>(List.of(Step.run("log", "compare", nodes)));
        boolean decided = at.values().stream()
                .anyMatch(digest -> 2 * Collections.frequency(at.values(), digest) > at.size());
        at.forEach((replica, digest) -> {
            if (decided && 2 * Collections.frequency(at.values(), digest) < at.size()) {
                steps.add(Step.note("if the logs agree:")
                        .command(
                                "snapshot",
                                "install",
                                table.names.getOrDefault(replica, replica),
                                "--force"));
            }
        });
        return steps;
    }

    private static Finding diverged(DigestTable table, long index, Map<String, Long> at) {
        List<String> nodes = at.keySet().stream()
                .map(replica -> table.names.getOrDefault(replica, replica))
                .toList();
        List<String> digests = new ArrayList<>();
        at.forEach((replica, digest) -> digests.add(
                table.names.get(replica) + String.format(Locale.ROOT, " %016x", digest)));
        return Finding.of(
                        FindingCode.DIVERGED,
                        nodes,
                        Phrases.and(nodes) + " do not agree on the data at index " + index,
                        Step.run("log", "compare", nodes))
                .advising(cure(table, at, nodes))
                .with("digestIndex", index)
                .with("stateDigests", digests);
    }
}
