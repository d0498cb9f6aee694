package io.raftctl.member;

import io.raftctl.diagnosis.ZoneReport;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;

import java.util.List;

/** Prints the result of a membership change, or the plan of a dry run. */
record ChangeDocument(
        ChangeDescription description,
        boolean dryRun,
        MembersChanged changed,
        ZoneChange zones,
        List<String> warnings)
        implements Document {
    @Override
    public void text(TextPage page) {
        if (changed.getUnchanged()) {
            page.line("unchanged");
        } else if (dryRun) {
            description.plan(changed, zones).forEach(page::line);
        } else {
            page.line(description.result(changed));
            if (zones.changesVoters()) {
                zones.after().lines().forEach(page::line);
            }
        }
    }

    @Override
    public void json(Json json) {
        json.put("changed", !changed.getUnchanged() && !dryRun)
                .put("dryRun", dryRun)
                .put("configIndex", changed.getConfigIndex());
        quorum(json, "before", changed.getBefore(), zones.before());
        quorum(json, "after", changed.getAfter(), zones.after());
        json.array("voters", changed.getVotersList(), ChangeDocument::member)
                .array("learners", changed.getLearnersList(), ChangeDocument::member)
                .strings("checks", changed.getChecksList())
                .strings("warnings", warnings);
    }

    private static void quorum(
            Json json, String name, MembersChanged.Quorum quorum, ZoneReport zones) {
        json.object(
                name,
                () -> zones.json(json.put("voters", quorum.getVoters())
                        .put("needed", quorum.getNeeded())
                        .put("reachable", quorum.getReachable())
                        .put("canLose", quorum.getCanLose())));
    }

    private static void member(Json json, MemberInfo member) {
        json.put("id", member.getNode())
                .put("address", member.getAddress())
                .put("diskId", MemberArguments.diskId(member.getDisk()));
    }
}
