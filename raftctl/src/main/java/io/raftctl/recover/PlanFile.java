package io.raftctl.recover;

import io.raftctl.output.Json;
import io.raftctl.output.JsonFields;
import io.raftctl.recover.RecoverApply.Heir;
import io.raftctl.recover.RecoverApply.Order;
import io.raftctl.recover.Survivor.Place;
import io.raftctl.recover.Survivor.Seat;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A verdict as the document that {@code plan} writes and {@code apply} reads.
 *
 * @param others the other members
 * @param mayHaveLost see {@link RecoveryPlan#mayHaveLost}
 */
record PlanFile(Order order, List<Seat> others, boolean mayHaveLost) {
    private static final String KIND = "plan";

    /** {@code cluster}: the id of the new one. */
    static String of(RecoveryPlan verdict, String cluster) {
        return ChecksummedJson.seal(KIND, json -> members(json, verdict, cluster));
    }

    /** What a plan says, but for its kind. */
    static void members(Json json, RecoveryPlan verdict, String cluster) {
        Survivor chosen = verdict.chosen();
        Seat seat = Objects.requireNonNull(chosen.seat());
        json.put("clusterId", cluster)
                .object(
                        "parent",
                        () -> json.put("clusterId", chosen.cluster())
                                .put("index", chosen.last().index())
                                .put("term", chosen.last().term()))
                .object("chosen", () -> SurveyFile.seat(json, seat))
                .array("survivors", verdict.ranked(), (entry, s) -> survivor(entry, verdict, s))
                .put("configIndex", chosen.roster().index())
                .array(
                        "halves",
                        verdict.halves(),
                        (entry, half) -> entry.put("voters", half.voters())
                                .put("needed", half.needed())
                                .put("sound", half.sound()))
                .array("missing", verdict.missing(), SurveyFile::seat)
                .array("others", verdict.others(), SurveyFile::seat)
                .put("mayHaveLost", verdict.mayHaveLost());
    }

    private static void survivor(Json json, RecoveryPlan verdict, Survivor survivor) {
        Place snapshot = survivor.snapshot();
        json.put("id", survivor.node())
                .put("diskId", survivor.disk())
                .put("dataDir", survivor.dataDir())
                .put("lastIndex", survivor.last().index())
                .put("lastTerm", survivor.last().term())
                .time(
                        "lastTime",
                        survivor.last().index() == 0 ? null : survivor.last().timeMs())
                .put("snapshotIndex", snapshot == null ? null : snapshot.index())
                .put("voter", verdict.isVoter(survivor))
                .put("state", RecoveryPlan.state(survivor));
    }

    /** The plan in a file; see {@link ChecksummedJson#open}. */
    static PlanFile read(Path file) {
        JsonFields plan = ChecksummedJson.open(KIND, file);
        try {
            return plan(plan);
        } catch (IllegalArgumentException e) {
            throw ChecksummedJson.unknown(file, e);
        }
    }

    private static PlanFile plan(JsonFields plan) {
        JsonFields parent = plan.member("parent");
        JsonFields chosen = plan.member("chosen");
        String disk = chosen.string("diskId");
        List<Heir> heirs = plan.objects("survivors").stream()
                .map(s -> new Heir(
                        s.string("id"),
                        s.string("diskId"),
                        new Place(
                                s.number("lastIndex"),
                                s.number("lastTerm"),
                                SurveyFile.time(s.stringOrNull("lastTime"))),
                        s.string("state").equals(RecoveryPlan.DAMAGED)))
                .toList();
        Order order = new Order(
                parent.string("clusterId"),
                plan.string("clusterId"),
                heirs.stream()
                        .filter(heir -> heir.disk().equals(disk))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("nobody is chosen")),
                chosen.string("address"),
                heirs.stream().filter(heir -> !heir.disk().equals(disk)).toList());
        return new PlanFile(
                order, SurveyFile.seats(plan.objects("others")), plan.bool("mayHaveLost"));
    }
}
