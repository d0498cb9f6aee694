package io.raftctl.recover;

import io.raftctl.offline.InputFile;
import io.raftctl.output.Json;
import io.raftctl.output.JsonFields;
import io.raftctl.recover.Survivor.LogExtent;
import io.raftctl.recover.Survivor.MemberInfo;
import io.raftctl.recover.Survivor.Membership;
import io.raftctl.recover.Survivor.Parent;
import io.raftctl.recover.Survivor.Position;
import io.raftctl.recover.Survivor.Replica;
import io.raftctl.recover.Survivor.Vote;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link Survivor}, the summary of a stopped node's data directory, to and from a JSON
 * document called a survey. {@code raftctl recover survey} prints surveys, and {@code raftctl
 * recover plan} reads them.
 */
final class SurveyFile {
    private static final String KIND = "survey";

    private SurveyFile() {}

    static String of(Survivor s) {
        return ChecksummedJson.encode(KIND, json -> {
            json.put("clusterId", s.replica().cluster());
            parent(json, s.replica().parent());
            MemberInfo member = s.member();
            json.put("node", s.node())
                    .put("diskId", s.replica().disk())
                    .put("address", member == null ? null : member.address())
                    .put("dataDir", s.dataDir())
                    .put("removed", s.replica().removed())
                    .put("rebuilding", s.replica().rebuilding())
                    .put("term", s.vote().term())
                    .put("votedFor", s.vote().votedFor())
                    .put("firstIndex", s.log().firstIndex());
            lastEntry(json, s.last());
            Position snapshot = s.log().snapshot();
            json.put("snapshotIndex", s.log().snapshotIndex())
                    .put("snapshotTerm", snapshot == null ? null : snapshot.term())
                    .time("snapshotTime", snapshot == null ? null : snapshot.timeMs());
            membership(json, s.membership());
            json.put("damaged", !s.isIntact()).strings("damage", s.damage());
        });
    }

    static void lastEntry(Json json, Position last) {
        json.put("lastIndex", last.index())
                .put("lastTerm", last.term())
                .time("lastTime", last.index() == 0 ? null : last.timeMs());
    }

    /**
     * Reads a position from three keys that start with {@code prefix}, such as {@code lastIndex},
     * {@code lastTerm} and {@code lastTime}.
     */
    static Position position(JsonFields fields, String prefix) {
        return new Position(
                fields.number(prefix + "Index"),
                fields.number(prefix + "Term"),
                time(fields.stringOrNull(prefix + "Time")));
    }

    static void parent(Json json, @Nullable Parent parent) {
        if (parent == null) {
            json.nothing("parent");
        } else {
            json.object(
                    "parent",
                    () -> json.put("clusterId", parent.cluster())
                            .put("index", parent.index())
                            .put("term", parent.term()));
        }
    }

    private static void membership(Json json, Membership membership) {
        json.put("configIndex", membership.index())
                .put("joint", membership.oldVoters() != null)
                .array("voters", membership.voters(), SurveyFile::member)
                .array("learners", membership.learners(), SurveyFile::member);
        if (membership.oldVoters() == null) {
            json.nothing("oldVoters");
        } else {
            json.array("oldVoters", membership.oldVoters(), SurveyFile::member);
        }
    }

    /** Writes a cluster member. {@link PlanFile} uses the same JSON form. */
    static void member(Json json, MemberInfo member) {
        json.put("id", member.id()).put("address", member.address()).put("diskId", member.disk());
    }

    /** Reads a survey, or fails as described at {@link ChecksummedJson#decode}. */
    static Survivor read(InputFile file) {
        return ChecksummedJson.decode(KIND, file, SurveyFile::survivor);
    }

    private static Survivor survivor(JsonFields survey) {
        Position snapshot =
                survey.numberOrNull("snapshotIndex") == null ? null : position(survey, "snapshot");
        List<JsonFields> oldVoters = survey.objectsOrNull("oldVoters");
        return new Survivor(
                new Replica(
                        survey.string("clusterId"),
                        parent(survey.memberOrNull("parent")),
                        survey.string("node"),
                        survey.string("diskId"),
                        survey.bool("removed"),
                        survey.bool("rebuilding")),
                survey.string("dataDir"),
                new Vote(survey.numberOrNull("term"), survey.stringOrNull("votedFor")),
                new LogExtent(survey.number("firstIndex"), position(survey, "last"), snapshot),
                new Membership(
                        survey.number("configIndex"),
                        members(survey.objects("voters")),
                        members(survey.objects("learners")),
                        oldVoters == null ? null : members(oldVoters)),
                survey.strings("damage"));
    }

    private static @Nullable Parent parent(@Nullable JsonFields parent) {
        return parent == null
                ? null
                : new Parent(
                        parent.string("clusterId"), parent.number("index"), parent.number("term"));
    }

    static List<MemberInfo> members(List<JsonFields> members) {
        return members.stream()
                .map(member -> new MemberInfo(
                        member.string("id"), member.string("address"), member.string("diskId")))
                .toList();
    }

    /** Parses a time written by {@link Json#time} into epoch milliseconds. Returns 0 for null. */
    private static long time(@Nullable String text) {
        try {
            return text == null ? 0 : Instant.parse(text).toEpochMilli();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("'" + text + "' is not a time", e);
        }
    }
}
