package io.raftctl.members;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.diagnosis.ZoneReport;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;

import java.util.List;

/**
 * Prints the result of a membership change, or the plan of a dry run.
 *
 * @param unchecked the ids of the new nodes that have not answered a dry run
 */
record ChangeDocument(
        ChangeDescription description,
        boolean dryRun,
        MembersChanged changed,
        ZoneChange zones,
        List<MemberStep> steps,
        List<String> unchecked,
        List<String> warnings)
        implements Document {
    @Override
    public void text(TextPage page) {
        if (changed.getUnchanged()) {
            page.line("unchanged");
        } else if (dryRun) {
            description.plan(changed, zones, steps).forEach(page::line);
            unchecked.forEach(
                    id -> page.line(id + " was not checked, because it does not answer yet"));
        } else {
            page.line(description.result(changed));
            if (zones.changesVoters()) {
                zones.after().lines().forEach(page::line);
            }
            if (description.summarizes()) {
                steps.forEach(step -> page.line(step.text()));
            }
        }
    }

    @Override
    public void json(Json json) {
        json.change(dryRun, !changed.getUnchanged()).put("configIndex", changed.getConfigIndex());
        quorum(json, "before", changed.getBefore(), zones.before());
        quorum(json, "after", changed.getAfter(), zones.after());
        json.array("voters", changed.getVotersList(), this::member)
                .array("learners", changed.getLearnersList(), this::member)
                .strings("checks", changed.getChecksList())
                .strings("warnings", warnings)
                .array("steps", steps, MemberStep::json)
                .strings("unchecked", unchecked);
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

    private void member(Json json, MemberInfo member) {
        json.put("id", member.getNode())
                .put("address", member.getAddress())
                .put(
                        "diskId",
                        unchecked.contains(member.getNode())
                                ? null
                                : MemberArguments.diskId(member.getDisk()));
    }
}
