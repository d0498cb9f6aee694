package io.raftctl.recover;

import io.raftctl.offline.InputFile;
import io.raftctl.output.Json;
import io.raftctl.output.JsonFields;
import io.raftctl.recover.RecoverApply.Instructions;
import io.raftctl.recover.RecoverApply.SurveyedNode;
import io.raftctl.recover.Survivor.MemberInfo;
import io.raftctl.recover.Survivor.Parent;
import io.raftctl.recover.Survivor.Position;

import java.util.List;
import java.util.Objects;

/**
 * The plan for recovering from a loss of quorum. {@code raftctl recover plan} writes this file, and
 * {@code raftctl recover apply} reads it. The plan chooses the surviving node from which a new
 * cluster starts.
 *
 * @param others all members of the old cluster except the chosen node
 * @param mayHaveLost whether acknowledged writes may be lost
 */
record PlanFile(Instructions instructions, List<MemberInfo> others, boolean mayHaveLost) {
    private static final String KIND = "plan";

    /** Returns the text of the file. {@code cluster} is the id of the new cluster. */
    static String of(RecoveryPlan plan, String cluster) {
        return ChecksummedJson.encode(KIND, json -> fields(json, plan, cluster));
    }

    /** Writes all JSON fields of a plan except its kind and checksum. */
    static void fields(Json json, RecoveryPlan plan, String cluster) {
        Survivor chosen = plan.chosen();
        MemberInfo member = Objects.requireNonNull(chosen.member());
        json.put("clusterId", cluster);
        Position last = chosen.last();
        SurveyFile.parent(json, new Parent(chosen.replica().cluster(), last.index(), last.term()));
        json.object("chosen", () -> SurveyFile.member(json, member))
                .array("survivors", plan.ranked(), (entry, s) -> survivor(entry, plan, s))
                .put("configIndex", chosen.membership().index())
                .array(
                        "halves",
                        plan.halves(),
                        (entry, half) -> entry.put("voters", half.voters())
                                .put("needed", half.needed())
                                .put("sound", half.intact()))
                .array("missing", plan.missing(), SurveyFile::member)
                .array("others", plan.others(), SurveyFile::member)
                .put("mayHaveLost", plan.mayHaveLost());
    }

    private static void survivor(Json json, RecoveryPlan plan, Survivor survivor) {
        json.put("id", survivor.node())
                .put("diskId", survivor.replica().disk())
                .put("dataDir", survivor.dataDir());
        SurveyFile.lastEntry(json, survivor.last());
        json.put("snapshotIndex", survivor.log().snapshotIndex())
                .put("voter", plan.isVoter(survivor))
                .put("state", state(survivor));
    }

    /** The file's word for an intact survivor is "sound". */
    private static String state(Survivor survivor) {
        String state = RecoveryPlan.state(survivor);
        return state.equals(RecoveryPlan.INTACT) ? "sound" : state;
    }

    /** Reads a plan, or fails as described at {@link ChecksummedJson#decode}. */
    static PlanFile read(InputFile file) {
        return ChecksummedJson.decode(KIND, file, PlanFile::plan);
    }

    private static PlanFile plan(JsonFields plan) {
        JsonFields parent = plan.member("parent");
        JsonFields chosen = plan.member("chosen");
        String disk = chosen.string("diskId");
        List<SurveyedNode> survivors = plan.objects("survivors").stream()
                .map(s -> new SurveyedNode(
                        s.string("id"),
                        s.string("diskId"),
                        SurveyFile.position(s, "last"),
                        s.string("state").equals(RecoveryPlan.DAMAGED)))
                .toList();
        Instructions instructions = new Instructions(
                parent.string("clusterId"),
                plan.string("clusterId"),
                survivors.stream()
                        .filter(survivor -> survivor.disk().equals(disk))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("it chooses no survivor")),
                chosen.string("address"),
                survivors.stream()
                        .filter(survivor -> !survivor.disk().equals(disk))
                        .toList());
        return new PlanFile(
                instructions, SurveyFile.members(plan.objects("others")), plan.bool("mayHaveLost"));
    }
}
