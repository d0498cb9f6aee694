package io.raftd.node;

import io.raftd.node.MembershipPlan.Next;
import io.raftd.node.MembershipPlan.Refused;
import io.raftd.node.MembershipPlan.Unchanged;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.node.port.MembershipChange.Admit;
import io.raftd.node.port.MembershipChange.CountRepair;
import io.raftd.node.port.MembershipChange.Demote;
import io.raftd.node.port.MembershipChange.Name;
import io.raftd.node.port.MembershipChange.Promote;
import io.raftd.node.port.MembershipChange.RaiseLevel;
import io.raftd.node.port.MembershipChange.Reconfigure;
import io.raftd.node.port.MembershipChange.Remove;
import io.raftd.node.port.MembershipChange.Replace;
import io.raftd.node.port.MembershipChange.Seat;
import io.raftd.node.port.MembershipChange.SetLease;
import io.raftd.node.port.MembershipChange.Update;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.quorum.Fitness;
import io.raftd.quorum.Margin;
import io.raftd.quorum.Voters;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks a requested membership change and computes the next configuration. The planner has no side
 * effects, and each instance plans one change. Every plan obeys these rules (section numbers refer
 * to the Raft dissertation):
 *
 * <ul>
 *   <li>There is at least one voter.
 *   <li>Node ids are unique, except that a learner may have that of the voter that it will replace.
 *   <li>An address passes from one member to another only if the first is not there any more.
 *   <li>A new voter keeps up with the leader (4.2.1).
 *   <li>A removed replica never rejoins, because its disk may hold state that the cluster has since
 *       discarded.
 *   <li>The {@link Voters} can commit during the change (4.3) and after it, and a new voter does
 *       not lower the number of failures that they survive. {@code --force} skips this rule.
 * </ul>
 */
final class MembershipPlanner {

    /** The maximum number of members that a configuration can hold. */
    static final int MAX_MEMBERS = 255;

    private static final Step ASK_DOCTOR = Step.run("doctor");
    private static final Step LIST_MEMBERS = Step.run("member", "list");
    private static final Step ADD_MEMBER = Step.run("member", "add", "ID", "HOST:PORT");

    private final LeaderView view;
    private final boolean force;
    private final Group current;
    private final List<String> checks = new ArrayList<>();
    private final Set<ReplicaId> moved = new HashSet<>();
    private int featureLevel;

    private MembershipPlanner(LeaderView view, boolean force) {
        this.view = view;
        this.force = force;
        this.current = view.configuration().current();
        this.featureLevel = view.configuration().featureLevel();
    }

    /** Plans a change. {@code force} skips only the checks of the quorum. */
    static MembershipPlan plan(LeaderView view, MembershipChange change, boolean force) {
        if (view.configuration().isJoint()) {
            throw new IllegalArgumentException(
                    "cannot plan a membership change while the configuration is joint");
        }
        return new MembershipPlanner(view, force).plan(change);
    }

    private MembershipPlan plan(MembershipChange change) {
        ReadLease lease = view.configuration().lease();
        return switch (change) {
            case AddLearner add -> addLearner(add);
            case Admit admit -> admit(admit);
            case CountRepair(var repairs) -> next(current.with(repairs), lease, "this");
            case Promote promote -> promote(promote);
            case Demote demote -> demote(demote);
            case Remove remove -> remove(remove);
            case Replace replace -> replace(replace);
            case Update update -> update(update);
            case Reconfigure reconfigure -> reconfigure(reconfigure);
            case SetLease(var wanted) ->
                Objects.equals(wanted, lease) ? new Unchanged() : next(current, wanted, "this");
            case RaiseLevel raise -> raiseLevel(raise);
        };
    }

    private MembershipPlan addLearner(AddLearner change) {
        Member added = change.member();
        Member present = view.configuration().member(added.replica());
        if (present != null) {
            // The autopilot may have finished the same replacement meanwhile.
            return change.inPlace() && current.voters().contains(added)
                    ? new Unchanged()
                    : present(present, added.address());
        }
        Refusal refusal = checkNewMember(change);
        if (refusal == null) {
            refusal = addressTaken(
                    added.address(),
                    change.inPlace() ? added.replica() : null,
                    change.takesAddress());
        }
        if (refusal == null && current.voters().size() + current.learners().size() >= MAX_MEMBERS) {
            refusal = unsafe(
                    "the cluster already has the maximum of " + MAX_MEMBERS + " members",
                    Step.run("member", "remove", "ID"));
        }
        return refusal != null
                ? new Refused(refusal)
                : next(current.voters(), plus(current.learners(), added), "adding " + show(added));
    }

    private MembershipPlan admit(Admit change) {
        Configuration c = view.configuration();
        Group left = change.superseded() == null
                ? current
                : current.of(current.voters(), minus(current.learners(), change.superseded()));
        MembershipPlan plan = plan(
                view.of(new Configuration(left, null, c.removed(), c.lease(), featureLevel)),
                change.learner(),
                force);
        if (!(plan instanceof Next next)) {
            return plan;
        }
        Group group =
                next.group().withStaging(change.learner().member().replica(), change.staging());
        return next.of(change.repairs() == null ? group : group.with(change.repairs()));
    }

    /** An operator who asks for a learner overrules the autopilot, which would promote it. */
    private MembershipPlan keepLearner(Member m) {
        return current.staging().contains(m.replica())
                ? next(
                        current.withStaging(m.replica(), false),
                        view.configuration().lease(),
                        "this")
                : new Unchanged();
    }

    private MembershipPlan present(Member m, String address) {
        if (!HostPort.same(m.address(), address)) {
            return refused(
                    show(m) + " is already a member at " + m.address() + ", not at " + address,
                    Step.note("if it has moved there:")
                            .command("member", "update", show(m), address));
        }
        return current.voters().contains(m)
                ? refused(
                        show(m) + " is already a voter",
                        Step.note("to make it a learner:").command("member", "demote", show(m)))
                : keepLearner(m);
    }

    /** Returns the reason why a new replica may not join, or null if it may. */
    private @Nullable Refusal checkNewMember(AddLearner change) {
        ReplicaId replica = change.member().replica();
        String node = replica.node();
        if (view.configuration().removed().contains(replica)) {
            return unsafe(
                    replica + " was removed and can never join again",
                    Step.of("stop " + node
                            + ", empty its data directory, and start it with --join"));
        }
        for (Member m : members()) {
            if (m.replica().disk().equals(replica.disk())) {
                return unsafe(
                        "the data directory of " + node + " is a copy: it has the disk id of "
                                + m.replica().node(),
                        Step.of("start " + node + " on an empty directory"));
            }
        }
        int level = view.configuration().featureLevel();
        if (change.featureLevel() != 0 && change.featureLevel() < level) {
            return unsafe(
                    node + " supports feature level " + change.featureLevel()
                            + " at most, but the cluster has level " + level,
                    Step.of("install the newer release of raftd on " + node));
        }
        List<Member> namesakes = membersNamed(new Name(node, null));
        if (change.inPlace() && namesakes.isEmpty()) {
            return new Refusal(
                    Reason.NOT_FOUND, "there is no member '" + node + "' to replace", LIST_MEMBERS);
        }
        if (namesakes.isEmpty()) {
            return null;
        }
        Member namesake = namesakes.get(0);
        if (namesakes.size() > 1) {
            Member waiting = namesakes.get(1);
            return unsafe(
                    waiting.replica() + " is already waiting to replace " + namesake.replica(),
                    Step.note("if the disk of " + waiting.replica() + " is lost too:")
                            .command("member", "remove", waiting.replica()));
        }
        if (isLearner(namesake)) {
            return unsafe(
                    node + " is already a learner, with a different disk",
                    Step.note("if its old disk is lost:").command("member", "remove", node),
                    Step.note("then add it again"));
        }
        return change.inPlace()
                ? null
                : unsafe(
                        node + " is already a voter, with a different disk",
                        Step.note("if its old disk is lost:")
                                .command(
                                        "member",
                                        "replace",
                                        node,
                                        node,
                                        change.member().address()));
    }

    private MembershipPlan promote(Promote change) {
        List<Member> found = membersNamed(change.name());
        if (found.isEmpty()) {
            return unknown(change.name());
        }
        Member m = found.getLast();
        if (!isLearner(m)) {
            return new Unchanged();
        }
        Member namesake = voterNamed(m.replica().node());
        if (namesake != null) {
            return refused(
                    m.replica() + " is waiting to replace the voter " + namesake.replica(),
                    replaceInPlace(m));
        }
        Refusal refusal = notReady(m);
        return refusal != null
                ? new Refused(refusal, true)
                : next(
                        plus(current.voters(), m),
                        minus(current.learners(), m),
                        "promoting " + show(m));
    }

    /** Returns the reason why the learner cannot be promoted yet, or null if it can. */
    private @Nullable Refusal notReady(Member m) {
        Fitness fitness = view.fitness(m);
        return switch (fitness) {
            case FIT -> {
                checks.add(show(m) + " is keeping up with the leader");
                yield null;
            }
            case LAGGING, REBUILDING ->
                unsafe(trouble(m), Step.run("wait", "caught-up=" + show(m)));
            case SILENT, DIVERGED, STALLED, FILES_LOST, DIRECTORY_LOST ->
                unsafe(trouble(m), ASK_DOCTOR);
            case DISK_FULL, DISK_STALLED -> force ? null : unsafe(trouble(m), ASK_DOCTOR);
        };
    }

    private String trouble(Member m) {
        return show(m) + " " + view.fitness(m).phrase;
    }

    private MembershipPlan demote(Demote change) {
        List<Member> found = membersNamed(change.name());
        if (found.isEmpty()) {
            return unknown(change.name());
        }
        Member m = found.getFirst();
        if (isLearner(m)) {
            return keepLearner(m);
        }
        if (membersNamed(new Name(m.replica().node(), null)).size() > 1) {
            return refused("a learner is waiting to replace " + m.replica(), replaceInPlace(m));
        }
        return isLastVoter(m)
                ? lastVoter("demoted")
                : next(
                        minus(current.voters(), m),
                        plus(current.learners(), m),
                        "demoting " + show(m));
    }

    private MembershipPlan remove(Remove change) {
        List<Member> found = membersNamed(change.name());
        if (found.isEmpty()) {
            return wasRemoved(change.name()) ? new Unchanged() : unknown(change.name());
        }
        if (found.size() > 1) {
            return ambiguous(found);
        }
        Member m = found.getFirst();
        return isLastVoter(m)
                ? lastVoter("removed")
                : next(
                        minus(current.voters(), m),
                        minus(current.learners(), m),
                        "removing " + show(m));
    }

    private boolean isLastVoter(Member m) {
        return current.voters().size() == 1 && current.voters().contains(m);
    }

    private MembershipPlan lastVoter(String what) {
        return refused(
                current.voters().getFirst().replica().node() + " is the last voter and cannot be "
                        + what,
                ADD_MEMBER);
    }

    private MembershipPlan replace(Replace change) {
        List<Member> successors = membersNamed(change.successor());
        if (successors.isEmpty()) {
            boolean oldIsUnknown =
                    membersNamed(change.old()).isEmpty() && !wasRemoved(change.old());
            return unknown(oldIsUnknown ? change.old() : change.successor());
        }
        Member successor = successors.getLast();
        List<Member> found = minus(membersNamed(change.old()), successor);
        if (found.isEmpty()) {
            if (!isLearner(successor) && wasRemoved(change.old())) {
                return new Unchanged();
            }
            return membersNamed(change.old()).isEmpty()
                    ? unknown(change.old())
                    : refused(
                            show(successor) + " cannot replace itself",
                            Step.of("start the new node on an empty directory"));
        }
        Member old = found.getFirst();
        if (isLearner(old)) {
            return refused(
                    show(old) + " is a learner, not a voter",
                    Step.run("member", "remove", show(old)),
                    ADD_MEMBER);
        }
        // A learner with the old voter's id was waiting for this seat, and would now get another.
        List<Member> learners = current.learners().stream()
                .filter(m -> !m.equals(successor)
                        && !m.replica().node().equals(old.replica().node()))
                .toList();
        if (!isLearner(successor)) {
            return next(minus(current.voters(), old), learners, "removing " + show(old));
        }
        Member namesake = voterNamed(successor.replica().node());
        if (namesake != null && !namesake.equals(old)) {
            return refused(successor.replica() + " is waiting to replace " + namesake.replica()
                    + ", not " + show(old));
        }
        Refusal refusal = notReady(successor);
        return refusal != null
                ? new Refused(refusal, true)
                : next(
                        exchanged(current.voters(), old, successor),
                        learners,
                        "replacing " + show(old) + " with " + show(successor));
    }

    private MembershipPlan update(Update change) {
        List<Member> found = membersNamed(change.name());
        if (found.isEmpty()) {
            return unknown(change.name());
        }
        if (found.size() > 1) {
            return ambiguous(found);
        }
        Member m = found.getFirst();
        if (HostPort.same(m.address(), change.address())) {
            return new Unchanged();
        }
        Refusal refusal = addressTaken(change.address(), m.replica(), change.answers());
        if (refusal != null) {
            return new Refused(refusal);
        }
        Member updated = new Member(m.replica(), change.address());
        if (!change.answers()) {
            moved.add(m.replica());
        }
        return next(
                exchanged(current.voters(), m, updated),
                exchanged(current.learners(), m, updated),
                "moving " + show(m));
    }

    private MembershipPlan reconfigure(Reconfigure change) {
        Refusal refusal = checkVoterList(change.voters());
        if (refusal != null) {
            return new Refused(refusal);
        }
        List<Member> voters = new ArrayList<>();
        for (Seat seat : change.voters()) {
            List<Member> found = membersNamed(seat.name());
            if (found.isEmpty()) {
                return unknown(seat.name());
            }
            if (found.size() > 1) {
                return ambiguous(found);
            }
            Member m = found.getFirst();
            if (isLearner(m) && refusal == null) {
                refusal = notReady(m);
            }
            if (!HostPort.same(m.address(), seat.address())) {
                moved.add(m.replica());
            }
            voters.add(new Member(m.replica(), seat.address()));
        }
        if (new HashSet<>(voters).equals(new HashSet<>(members()))
                && current.learners().isEmpty()) {
            return new Unchanged();
        }
        return refusal != null ? new Refused(refusal, true) : next(voters, List.of(), "this");
    }

    private MembershipPlan raiseLevel(RaiseLevel change) {
        if (change.level() <= featureLevel) {
            return new Unchanged();
        }
        featureLevel = change.level();
        return next(current.voters(), current.learners(), "this");
    }

    /**
     * Returns a refusal if the list is empty, is too long or has duplicates. Otherwise returns
     * null.
     */
    private static @Nullable Refusal checkVoterList(List<Seat> seats) {
        Set<String> nodes = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (Seat seat : seats) {
            if (!nodes.add(seat.name().node())) {
                return invalid(seat.name().node() + " is listed twice");
            }
            if (!addresses.add(HostPort.canonical(seat.address()))) {
                return invalid(seat.address() + " is listed twice");
            }
        }
        if (seats.isEmpty()) {
            return invalid("a cluster needs at least one voter");
        }
        return seats.size() > MAX_MEMBERS
                ? invalid("too many voters: " + seats.size() + "; the limit is " + MAX_MEMBERS)
                : null;
    }

    private MembershipPlan next(List<Member> voters, List<Member> learners, String what) {
        return next(current.of(voters, learners), view.configuration().lease(), what);
    }

    /** Returns the plan, or a refusal if the change would stop the voters or weaken them. */
    private MembershipPlan next(Group group, @Nullable ReadLease lease, String what) {
        Voters<ReplicaId> before = view.voters();
        Voters<ReplicaId> during = before.changingTo(LeaderView.replicas(group.voters()));
        for (ReplicaId replica : moved) {
            // Peers answer at a member's address, so only a lone leader can do without it.
            boolean alone = replica.equals(view.self())
                    && current.voters().size() == 1
                    && group.voters().size() == 1;
            during = alone ? during : during.without(replica);
        }
        Margin after = during.changed().margin();
        boolean live = during.canCommit();
        if (!live && !force) {
            return before.canCommit()
                    ? unhealthy(
                            what + " would stop all writes" + obstacles(during, group.voters()),
                            " and leaves " + after)
                    : unhealthy(
                            "no quorum: " + before.margin() + obstacles(before, current.voters()),
                            "");
        }
        boolean addsVoter = group.voters().size() >= current.voters().size()
                && group.voters().stream().anyMatch(this::isLearner);
        String harm = addsVoter ? view.harm(during.changed()) : null;
        boolean weakens = harm != null;
        if (weakens && !force) {
            return unhealthy(what + harm + obstacles(during, group.voters()), "");
        }
        checks.add("the change leaves " + after + (live && !weakens ? "" : "; forced"));
        return new Next(group, lease, featureLevel, before.margin(), after, checks);
    }

    /** Refuses a change that --force would allow, with the consequence {@code ifForced}. */
    private MembershipPlan unhealthy(String problem, String ifForced) {
        Step first =
                moved.isEmpty() ? ASK_DOCTOR : Step.of("first start the node at its new address");
        return new Refused(
                unsafe(problem, first, Step.of("--force overrides this check" + ifForced)), true);
    }

    /** Returns the rest of a refusal's problem: what is wrong with these voters. */
    private String obstacles(Voters<ReplicaId> voters, List<Member> members) {
        List<String> obstacles = new ArrayList<>();
        for (Member m : members) {
            if (moved.contains(m.replica())) {
                obstacles.add(show(m) + " has not answered at " + m.address());
            } else if (view.fitness(m) != Fitness.FIT) {
                obstacles.add(trouble(m));
            }
        }
        voters.apart()
                .forEach(pair -> obstacles.add(
                        pair.get(0).node() + " and " + pair.get(1).node() + " are not connected"));
        return obstacles.isEmpty() ? "" : ": " + String.join(", ", obstacles);
    }

    /**
     * Returns a refusal if a member already has the address. Members with the same node id as
     * {@code mover} are ignored. If the caller has {@code verified} that another node answers
     * there, the member has left the address.
     */
    private @Nullable Refusal addressTaken(
            String address, @Nullable ReplicaId mover, boolean verified) {
        for (Member m : members()) {
            boolean same = mover != null && mover.node().equals(m.replica().node());
            if (HostPort.same(m.address(), address) && !same && !verified) {
                return unsafe(
                        address + " is already used by " + show(m),
                        Step.of("give each member its own address"));
            }
        }
        return null;
    }

    private List<Member> members() {
        return view.configuration().members();
    }

    /** Returns the members that match the name, voters first. */
    private List<Member> membersNamed(Name name) {
        return members().stream()
                .filter(m -> m.replica().node().equals(name.node())
                        && (name.disk() == null
                                || name.disk().equals(m.replica().disk())))
                .toList();
    }

    private @Nullable Member voterNamed(String node) {
        List<Member> found = membersNamed(new Name(node, null));
        return found.isEmpty() || isLearner(found.getFirst()) ? null : found.getFirst();
    }

    private boolean isLearner(Member m) {
        return current.learners().contains(m);
    }

    private boolean wasRemoved(Name name) {
        return view.configuration().removed().stream()
                .anyMatch(r -> r.node().equals(name.node())
                        && (name.disk() == null || name.disk().equals(r.disk())));
    }

    private MembershipPlan unknown(Name name) {
        Advice why = wasRemoved(name)
                ? Advice.of(name + " was removed and is no longer a member")
                : Advice.of("no member '" + name + "'", LIST_MEMBERS);
        return new Refused(new Refusal(Reason.NOT_FOUND, why));
    }

    private MembershipPlan ambiguous(List<Member> found) {
        return refused(
                found.getFirst().replica().node()
                        + " is ambiguous, because two members have this id: "
                        + found.stream()
                                .map(m -> m.replica() + (isLearner(m) ? " (learner)" : " (voter)"))
                                .collect(Collectors.joining(" and ")),
                Step.of("use one of these names"));
    }

    /** Returns the member's node id, plus the start of its disk id if the node id is ambiguous. */
    private String show(Member m) {
        String node = m.replica().node();
        return membersNamed(new Name(node, null)).size() > 1 ? m.replica().toString() : node;
    }

    private static MembershipPlan refused(String problem, Step... next) {
        return new Refused(unsafe(problem, next));
    }

    private static Refusal unsafe(String problem, Step... next) {
        return new Refusal(Reason.UNSAFE, new Advice(problem, List.of(next)));
    }

    private static Step replaceInPlace(Member m) {
        return Step.run("member", "replace", m.replica().node(), m.replica().node());
    }

    private static Refusal invalid(String message) {
        return new Refusal(Reason.INVALID, message);
    }

    private static List<Member> plus(List<Member> members, Member one) {
        List<Member> more = new ArrayList<>(members);
        more.add(one);
        return more;
    }

    private static List<Member> minus(List<Member> members, Member one) {
        return members.stream().filter(m -> !m.equals(one)).toList();
    }

    private static List<Member> exchanged(List<Member> members, Member old, Member successor) {
        return members.stream().map(m -> m.equals(old) ? successor : m).toList();
    }
}
