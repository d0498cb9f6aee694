package io.raftctl.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A check of {@code raftctl doctor} that reports members that run different versions of raftd. Such
 * a mix indicates an unfinished upgrade.
 */
final class VersionCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        Map<String, List<String>> byVersion = facts.now().versions();
        if (byVersion.size() < 2) {
            return List.of();
        }
        List<String> words = new ArrayList<>();
        byVersion.forEach(
                (version, nodes) -> words.add(version + " on " + String.join(",", nodes)));
        return List.of(Finding.of(
                        FindingCode.VERSIONS_DIFFER,
                        List.of(),
                        "the members run different versions of raftd",
                        "status -o wide")
                .first("finish the upgrade, one node at a time")
                .explained(String.join("; ", words))
                .with("versions", words));
    }
}
