package io.raftctl.member;

import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftd.client.view.Quorum;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;

/**
 * Prints the result of a membership change or of a dry run. Shows the quorum before and after the
 * change.
 */
record ChangeDocument(ChangeDescription description, boolean dryRun, MembersChanged changed)
        implements Document {
    @Override
    public void text(TextPage page) {
        if (changed.getUnchanged()) {
            page.line("unchanged");
            return;
        }
        page.line(dryRun ? "would " + description.toDo() : description.done());
        page.line("before: " + words(changed.getBefore()));
        page.line("after:  " + words(changed.getAfter()));
    }

    /** Formats how many voters are reachable, how many are needed, and how many may fail. */
    static String words(MembersChanged.Quorum wire) {
        Quorum quorum = new Quorum(wire.getVoters(), wire.getReachable());
        return quorum + ", can lose " + quorum.canLose();
    }

    @Override
    public void json(Json json) {
        json.put("changed", !changed.getUnchanged() && !dryRun)
                .put("dryRun", dryRun)
                .put("configIndex", changed.getConfigIndex());
        quorum(json, "before", changed.getBefore());
        quorum(json, "after", changed.getAfter());
        json.array("voters", changed.getVotersList(), ChangeDocument::member)
                .array("learners", changed.getLearnersList(), ChangeDocument::member)
                .strings("checks", changed.getChecksList());
    }

    private static void quorum(Json json, String name, MembersChanged.Quorum quorum) {
        json.object(
                name,
                () -> json.put("voters", quorum.getVoters())
                        .put("needed", quorum.getNeeded())
                        .put("reachable", quorum.getReachable())
                        .put("canLose", quorum.getCanLose()));
    }

    private static void member(Json json, MemberInfo member) {
        json.put("id", member.getNode())
                .put("address", member.getAddress())
                .put("diskId", MemberArguments.diskId(member.getDisk()));
    }
}
