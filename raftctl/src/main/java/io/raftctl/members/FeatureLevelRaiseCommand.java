package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.diagnosis.FeatureLevelStatus;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.protocol.wire.Status;
import io.raftd.raft.model.Configuration;

/** {@code raftctl feature-level raise} takes an upgraded cluster to the newest feature level. */
final class FeatureLevelRaiseCommand extends Verb {
    private static final int NEWEST = Configuration.NEWEST_LEVEL;

    private static final String FINAL =
            "Afterwards, no node can run a release that does not support this level.";

    private final ChangeOptions options = new ChangeOptions(syntax);

    FeatureLevelRaiseCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Raise the feature level, which cannot be undone
                A new release does not use its new data formats until you run this command, so you
                can still downgrade before then. Every member must support the level. %s Run this
                command after an upgrade, when 'raftctl status' suggests it.
                $ raftctl feature-level raise --dry-run
                $ raftctl feature-level raise
                """.formatted(FINAL));
    }

    @Override
    protected void run() {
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
    }

    /** Returns the newest level, or the members' own if they all run an older release. */
    private static int target(ClusterView view) {
        Status status = FeatureLevelStatus.of(view).node();
        return status == null || status.getHeldBackByCount() > 0
                ? NEWEST
                : Math.min(status.getMaxFeatureLevel(), NEWEST);
    }

    private void print(MembersChanged result, int level, boolean dryRun) {
        String done = dryRun
                ? "The feature level would rise to " + level
                : "The feature level is " + level;
        globals()
                .output()
                .print(
                        result.getUnchanged() ? "unchanged" : done,
                        json -> json.change(dryRun, !result.getUnchanged())
                                .put("featureLevel", level)
                                .put("configIndex", result.getConfigIndex()));
    }
}
