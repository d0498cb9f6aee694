package io.raftd.node.autopilot;

import io.raftd.names.AutopilotAction;
import io.raftd.node.port.BootstrapMessage.Condition;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.node.port.MembershipChange.Admit;
import io.raftd.node.port.MembershipChange.CountRepair;
import io.raftd.node.port.MembershipChange.Name;
import io.raftd.node.port.MembershipChange.Promote;
import io.raftd.node.port.MembershipChange.Replace;
import io.raftd.node.port.MembershipChange.Update;
import io.raftd.quorum.Capacity;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Repairs;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.HostPort;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the leader does next for an <i>applicant</i>, a node that keeps sending the leader
 * an <i>application</i> to have its membership changed without an operator. The leader may admit
 * the node as a learner, make it a voter, store its new address, or let it rebuild its damaged
 * files. Each resulting change must still pass the same safety checks as an operator's request. A
 * member that is merely down sends no application, so these rules never remove a member just
 * because it is down.
 *
 * <p>A <i>rival</i> is another running process with the applicant's node id. A {@link Task}
 * describes the leader's next step for one applicant. Each method that tests a precondition of a
 * step returns null if the precondition holds. Otherwise it returns a copy of the task that says
 * why the step cannot be taken yet.
 *
 * @param configuration a committed configuration that is not joint
 * @param nowMs the time on the replicated clock that all members share (the cluster time)
 * @param capacity the size of the cluster's data and its limit, which decide whether a new node has
 *     enough memory to be admitted
 * @param connected the leader and the peers that it is connected to
 * @param claimed whether another cluster counts the leader as its member, or the leader runs on a
 *     copy of the data directory of a node that runs elsewhere
 */
record Rules(
        ReplicaId leader,
        Configuration configuration,
        long nowMs,
        Capacity capacity,
        List<Member> connected,
        boolean claimed) {
    /**
     * How long no other process with an applicant's node id must have been seen before the
     * applicant may replace the member with that id, or change that member's address.
     */
    static final long SILENCE_MS = 10_000;

    /** For how long a new learner must keep up with the leader's log before it becomes a voter. */
    static final long STEADY_MS = 10_000;

    /**
     * Returns the next step for an applicant, even if that step cannot be taken yet. Returns null
     * if there is nothing to do for it.
     */
    @Nullable
    Task next(Applicant applicant) {
        Condition condition = applicant.application().condition();
        Member member = configuration.member(applicant.node().replica());
        if (member == null) {
            return condition == Condition.EMPTY || condition == Condition.DAMAGED
                    ? admit(applicant)
                    : null;
        }
        // A member's application may give a different address from the configuration, although the
        // member has a leader and still answers at its configured address. The member then shows up
        // as its own rival. It has not moved, but merely has two addresses.
        boolean hasAlias = condition == Condition.LED && member.equals(applicant.rival());
        if (!member.equals(applicant.node()) && !hasAlias) {
            return move(applicant, member);
        }
        if (condition == Condition.DAMAGED) {
            // If the member is connected to the leader again, it has already been repaired. Its
            // last application, which still says DAMAGED, is remembered for a few more seconds and
            // must not start a second repair.
            return connected.contains(member) ? null : rebuild(applicant);
        }
        return group().staging().contains(member.replica()) ? promote(applicant) : null;
    }

    private Task admit(Applicant applicant) {
        String id = applicant.id();
        Member voter = named(id, group().voters());
        Member learner = named(id, group().learners());
        boolean isNew = voter == null && learner == null;
        Task task = Task.of(applicant.node(), AutopilotAction.ADD);
        if (applicant.application().condition() != Condition.EMPTY
                || isNew
                        && configuration.removed().stream()
                                .anyMatch(gone -> gone.node().equals(id))) {
            return task.blocked(id + " was removed from the cluster");
        }
        String tooSmall =
                capacity.problem(id, applicant.application().capabilities().maxStateBytes());
        if (tooSmall != null) {
            return task.blocked(tooSmall);
        }
        Task obstacle = first(
                secondCluster(task, applicant),
                isNew ? rival(task, applicant) : notAlone(task, applicant, "its old disk"),
                unreached(task, applicant),
                isNew ? null : backOff(task, id));
        if (obstacle != null) {
            return obstacle;
        }
        AddLearner add = new AddLearner(
                applicant.node(),
                voter != null,
                applicant.application().capabilities().featureLevel(),
                !isNew
                        && connected.stream()
                                .noneMatch(m -> HostPort.same(
                                        m.address(), applicant.node().address())));
        boolean staging =
                learner == null || voter != null || group().staging().contains(learner.replica());
        return task.acting(
                isNew ? "it is new" : "it has lost its disk",
                new Admit(
                        add,
                        staging,
                        learner,
                        isNew ? null : group().repairsOf(id).another(nowMs)));
    }

    private Task promote(Applicant applicant) {
        Name name = name(applicant.node());
        Member old = named(applicant.id(), group().voters());
        if (old != null) {
            Task task = Task.of(applicant.node(), AutopilotAction.REPLACE);
            return Objects.requireNonNullElse(
                    notAlone(task, applicant, "its old disk"),
                    task.acting("the new disk has caught up", new Replace(name(old), name)));
        }
        Task task = Task.of(applicant.node(), AutopilotAction.PROMOTE);
        if (applicant.steadyMs() == 0) {
            return task.waiting("it has not caught up", 0);
        }
        return applicant.steadyMs() < STEADY_MS
                ? task.waiting(
                        "it must keep up with the leader for " + Phrases.duration(STEADY_MS),
                        STEADY_MS - applicant.steadyMs())
                : task.acting(
                        "it has kept up with the leader for " + Phrases.duration(STEADY_MS),
                        new Promote(name));
    }

    private Task move(Applicant applicant, Member stored) {
        Task task = Task.of(applicant.node(), AutopilotAction.MOVE);
        String address = applicant.node().address();
        return Objects.requireNonNullElse(
                first(
                        claim(task),
                        notAlone(task, applicant, stored.address()),
                        unreached(task, applicant)),
                task.acting(
                        "it has moved from " + stored.address() + " to " + address,
                        new Update(name(stored), address, true)));
    }

    private Task rebuild(Applicant applicant) {
        Task task = Task.of(applicant.node(), AutopilotAction.REBUILD);
        return Objects.requireNonNullElse(
                first(
                        rival(task, applicant),
                        unreached(task, applicant),
                        backOff(task, applicant.id())),
                task.acting(
                        "its files are damaged, and the other nodes have a leader",
                        new CountRepair(group().repairsOf(applicant.id()).another(nowMs))));
    }

    /**
     * Tests the precondition that admitting a node would not enlarge a cluster that was founded by
     * accident. If a founding member loses its disk and restarts, it may found a new cluster of
     * one, while its old cluster still exists. So a leader admits nobody while another cluster
     * counts it as a member. A leader that is the only member also makes each applicant wait for
     * {@link #SILENCE_MS}, which gives any old cluster time to contact the leader.
     */
    private @Nullable Task secondCluster(Task task, Applicant applicant) {
        if (claimed) {
            return claim(task);
        }
        return configuration.members().size() > 1
                        || applicant.rival() != null
                        || applicant.aloneMs() >= SILENCE_MS
                ? null
                : task.waiting(
                        Phrases.duration(SILENCE_MS) + " must pass first, in case " + leader.node()
                                + " already belongs to another cluster",
                        SILENCE_MS - applicant.aloneMs());
    }

    private @Nullable Task claim(Task task) {
        return claimed
                ? task.blocked("another cluster counts " + leader.node() + " as its member")
                : null;
    }

    private static @Nullable Task rival(Task task, Applicant applicant) {
        Member rival = applicant.rival();
        return rival == null
                ? null
                : task.blocked("another process is running as " + applicant.id() + " at "
                        + rival.address());
    }

    private static @Nullable Task notAlone(Task task, Applicant applicant, String predecessor) {
        return applicant.rival() != null || applicant.aloneMs() >= SILENCE_MS
                ? rival(task, applicant)
                : task.waiting(
                        predecessor + " must first be offline for " + Phrases.duration(SILENCE_MS),
                        SILENCE_MS - applicant.aloneMs());
    }

    /**
     * Tests the precondition that the leader's messages reach the applicant at the address that it
     * gives. The proof is that the application lists the leader among the members whose answers
     * have arrived. If the applicant is the leader itself, no proof is needed, because it could not
     * lead if its followers' replies did not reach it.
     */
    private @Nullable Task unreached(Task task, Applicant applicant) {
        return applicant.node().replica().equals(leader)
                        || applicant.application().heard().contains(leader)
                ? null
                : task.blocked(leader.node() + " has not been able to connect to it at "
                        + applicant.node().address());
    }

    private @Nullable Task backOff(Task task, String id) {
        Repairs repairs = group().repairsOf(id);
        long left = repairs.remainingMs(nowMs);
        return left == 0
                ? null
                : task.heldBack(
                        "it has been repaired " + repairs.count() + " times, so "
                                + Phrases.duration(repairs.pauseMs())
                                + " must pass between repairs",
                        left);
    }

    private static @Nullable Task first(@Nullable Task... obstacles) {
        return Stream.of(obstacles).filter(Objects::nonNull).findFirst().orElse(null);
    }

    private Group group() {
        return configuration.current();
    }

    private static @Nullable Member named(String id, List<Member> members) {
        return members.stream()
                .filter(m -> m.replica().node().equals(id))
                .findFirst()
                .orElse(null);
    }

    private static Name name(Member member) {
        return new Name(member.replica().node(), member.replica().disk());
    }
}
