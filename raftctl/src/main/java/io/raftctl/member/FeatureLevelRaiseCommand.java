package io.raftctl.member;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.FeatureLevelStatus;
import io.raftd.client.view.ClusterView;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.protocol.wire.Status;
import io.raftd.raft.model.Configuration;

import java.util.concurrent.Callable;

/** {@code raftctl feature-level raise} takes an upgraded cluster to the newest feature level. */
final class FeatureLevelRaiseCommand extends Verb implements Callable<Integer> {
    /** A node that supports less does not know this command. */
    private static final int OLDEST = 3;

    private static final int NEWEST = Configuration.NEWEST_LEVEL;

    private static final String FINAL = "Releases that do not support it can never join again.";

    private final ChangeOptions options = new ChangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Raise the feature level, which cannot be undone",
                "Level 3 lets the history grow beyond 64 MiB, and gives leases an owner. Level 4"
                        + " brings users, exact imports, the autopilot, a longer history and"
                        + " callers' names in the log. Level 5 makes the history's files smaller."
                        + " Every member must support it. " + FINAL,
                "Run this to finish an upgrade. A new cluster rises by itself when a feature"
                        + " needs it.");
        options.describe(syntax);
        syntax.examples("raftctl feature-level raise --dry-run", "raftctl feature-level raise");
    }

    @Override
    public Integer call() {
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            int level = target(changes.view());
            ChangeMembers.Builder change = ChangeMembers.newBuilder().setRaiseLevel(level);
            MembersChanged result = changes.plan(change);
            if (!result.getUnchanged() && !changes.isDryRun()) {
                globals().confirmation().ask("Raise the feature level to " + level + "?", FINAL);
                result = changes.request(change);
            }
            print(result, level, changes.isDryRun());
        }
        return 0;
    }

    /** Returns the newest level, or the members' own if they all run an older release. */
    private static int target(ClusterView view) {
        Status status = FeatureLevelStatus.of(view).node();
        return status == null || status.getHeldBackByCount() > 0
                ? NEWEST
                : Math.max(OLDEST, Math.min(status.getMaxFeatureLevel(), NEWEST));
    }

    private void print(MembersChanged result, int level, boolean dryRun) {
        String done = dryRun
                ? "The feature level would rise to " + level
                : "The feature level is " + level;
        globals()
                .output()
                .print(
                        result.getUnchanged() ? "unchanged" : done,
                        json -> json.put("changed", !result.getUnchanged() && !dryRun)
                                .put("dryRun", dryRun)
                                .put("featureLevel", level)
                                .put("configIndex", result.getConfigIndex()));
    }
}
