package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reports members that run different versions of raftd. Such a mix indicates an unfinished upgrade,
 * and so does a feature level that waits to be raised.
 */
final class VersionCheck implements Rule {
    @Override
    public List<Finding> examine(ClusterView view) {
        Map<String, List<String>> byVersion = view.versions();
        if (byVersion.size() < 2) {
            return FeatureLevelStatus.of(view).awaitsOperator() ? List.of(reversible()) : List.of();
        }
        List<String> words = new ArrayList<>();
        byVersion.forEach(
                (version, nodes) -> words.add(version + " on " + String.join(",", nodes)));
        return List.of(Finding.of(
                        FindingCode.VERSIONS_DIFFER,
                        List.of(),
                        "the members run different versions of raftd",
                        Step.run("status", "-o", "wide"))
                .first(Step.of("finish the upgrade, one node at a time"))
                .explained(String.join("; ", words))
                .with("versions", words));
    }

    private static Finding reversible() {
        List<String> raise = List.of("feature-level", "raise");
        return Finding.of(
                        FindingCode.FEATURE_LEVEL,
                        List.of(),
                        "all members support a higher feature level than the cluster uses",
                        Step.run(raise))
                .advising(List.of(Step.note("once you are sure that you will not downgrade:")
                        .command(raise)))
                .explained(
                        "Until you raise the feature level, you can go back to the older release.");
    }
}
