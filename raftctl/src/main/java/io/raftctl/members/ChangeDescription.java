package io.raftctl.members;

import io.raftctl.cluster.diagnosis.ZoneReport;
import io.raftctl.cluster.view.Quorum;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;

/**
 * The text with which raftctl describes a membership change to the user, before and after the
 * change is made.
 *
 * @param done what is true after the change, such as "n3 is no longer a member"
 * @param notes extra lines for the plan, which describe effects that are no {@link MemberStep}
 * @param summarizes whether {@code done} does not tell the steps, so that the result lists them
 */
public record ChangeDescription(String done, List<String> notes, boolean summarizes) {
    ChangeDescription(String done) {
        this(done, List.of(), false);
    }

    /**
     * Returns the lines that describe the planned change. They are printed by a dry run, and before
     * the user is asked to confirm.
     */
    List<String> plan(MembersChanged planned, ZoneChange zones, List<MemberStep> steps) {
        List<String> lines = new ArrayList<>(
                nowAndAfter(voters(planned.getBefore()), voters(planned.getAfter())));
        lines.addAll(1, indented(zones.before()));
        lines.addAll(indented(zones.after()));
        steps.forEach(step -> lines.add(step.text()));
        lines.addAll(notes);
        return lines;
    }

    private static List<String> indented(ZoneReport zones) {
        return zones.lines().stream().map(line -> "       " + line).toList();
    }

    /** Returns the line that reports the completed change. */
    String result(MembersChanged changed) {
        return done + "; " + voters(changed.getAfter());
    }

    /** Returns two aligned lines that compare the current state with the planned state. */
    public static List<String> nowAndAfter(String now, String after) {
        return List.of("Now    " + now, "After  " + after);
    }

    private static String voters(MembersChanged.Quorum wire) {
        Quorum quorum = new Quorum(wire.getVoters(), wire.getReachable());
        if (!quorum.isThere()) {
            return quorum.toString();
        }
        return quorum.reachable() + " of " + Phrases.count(quorum.voters(), "voter")
                + " up, can lose " + (wire.getCanLose() == 0 ? "none" : wire.getCanLose());
    }
}
