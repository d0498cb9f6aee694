package io.raftctl.members;

import io.raftctl.cli.output.Json;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One difference between the members before and after a change.
 *
 * @param member the member as it is after the change, or as it was if it is removed
 */
record MemberStep(Action action, MemberInfo member) {
    /** What happens to a member. A new voter is first added as a learner, and then promoted. */
    enum Action {
        MOVE,
        ADD,
        REPLACE,
        PROMOTE,
        DEMOTE,
        REMOVE
    }

    /** Returns the voters, and then the learners. */
    static List<MemberInfo> members(MembersChanged result) {
        return Stream.concat(result.getVotersList().stream(), result.getLearnersList().stream())
                .toList();
    }

    /** Returns the steps that lead from some members to others, by action and then by id. */
    static List<MemberStep> between(List<MemberInfo> before, List<MemberInfo> after) {
        List<MemberInfo> gone = new ArrayList<>(before);
        gone.removeIf(old -> after.stream().anyMatch(member -> isSame(old, member)));
        List<MemberStep> steps = new ArrayList<>();
        for (MemberInfo member : after) {
            MemberInfo was = before.stream()
                    .filter(old -> isSame(old, member))
                    .findFirst()
                    .orElse(null);
            MemberInfo oldDisk = gone.stream()
                    .filter(old -> old.getNode().equals(member.getNode()))
                    .findFirst()
                    .orElse(null);
            if (oldDisk != null && (was == null || member.getVoter() && !was.getVoter())) {
                gone.remove(oldDisk);
                was = oldDisk;
                steps.add(new MemberStep(Action.REPLACE, member));
            }
            if (was == null) {
                steps.add(new MemberStep(Action.ADD, member));
            } else if (!MemberArguments.isAt(
                    was.getAddress(), Endpoint.parse(member.getAddress()))) {
                steps.add(new MemberStep(Action.MOVE, member));
            }
            if (member.getVoter() != (was != null && was.getVoter())) {
                steps.add(
                        new MemberStep(member.getVoter() ? Action.PROMOTE : Action.DEMOTE, member));
            }
        }
        gone.forEach(old -> steps.add(new MemberStep(Action.REMOVE, old)));
        steps.sort(Comparator.comparing(MemberStep::action).thenComparing(MemberStep::id));
        return steps;
    }

    private static boolean isSame(MemberInfo one, MemberInfo other) {
        return one.getNode().equals(other.getNode()) && one.getDisk().equals(other.getDisk());
    }

    String id() {
        return member.getNode();
    }

    String text() {
        String address = member.getAddress();
        return id()
                + switch (action) {
                    case MOVE -> " moves to " + address;
                    case ADD -> " is added as a learner, at " + address;
                    case REPLACE -> " rejoins with its new disk, at " + address;
                    case PROMOTE -> " is promoted to voter";
                    case DEMOTE -> " is demoted to learner";
                    case REMOVE ->
                        " (" + (member.getVoter() ? "voter" : "learner") + ", " + address
                                + ") is removed for good";
                };
    }

    static void json(Json json, MemberStep step) {
        json.put("action", step.action.name().toLowerCase(Locale.ROOT))
                .put("id", step.id())
                .put("address", step.member.getAddress());
    }
}
