package io.raftctl.cluster;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Quorum;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether the cluster would still commit without a member. */
public record StopCheck(ClusterView view, NodeView member) {
    /** Returns the voters that would be left. */
    public Quorum left() {
        return view.without(member, ClusterView.LAG_BY_TIME);
    }

    /** Says why the member must not stop, or returns null if it may. */
    public @Nullable String obstacle() {
        if (view.leader() == null) {
            return "there is no leader";
        }
        if (isNeededOncePromoted()) {
            return "the autopilot is about to make it a voter, and the quorum will then need it";
        }
        if (left().isThere()) {
            return view.isUnavailable() && !member.equals(view.leaderNode())
                    ? "writes are already failing"
                    : null;
        }
        if (ClusterProbe.hasSilentLeader(view)) {
            return "the leader " + view.leader() + " does not answer";
        }
        if (view.joint()) {
            return "a membership change is in progress";
        }
        Voters<NodeView> rest = view.voters().without(member);
        return rest.surplus(rest.fit()::contains) >= 0 && !rest.apart().isEmpty()
                ? "the other voters could not elect a leader, because they cannot reach each other"
                : count("would stay");
    }

    /** The leader may promote a learner before it notices that the learner has stopped. */
    private boolean isNeededOncePromoted() {
        Status own = member.status();
        NodeView leader = view.leaderNode();
        Status leading = leader == null ? null : leader.status();
        if (own == null
                || leading == null
                || !own.getStaging()
                || !own.getAutopilot()
                || !leading.getAutopilot()) {
            return false;
        }
        Voters<NodeView> now = view.voters();
        Voters<NodeView> then =
                now.changingTo(Stream.concat(now.current().stream(), Stream.of(member))
                        .distinct()
                        .toList());
        return member.isLearner() && then.canCommit() && !then.without(member).canCommit();
    }

    /** Returns for example "2 of 3 voters stay up, 2 are needed". */
    public String count(String verb) {
        Quorum left = left();
        return left.reachable() + " of " + Phrases.count(left.voters(), "voter") + " " + verb
                + " up, " + Phrases.count(left.needed(), "is", "are") + " needed";
    }
}
