package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftd.acceptance.Case;
import io.raftd.node.MembershipPlan.Next;
import io.raftd.node.MembershipPlan.Refused;
import io.raftd.node.MembershipPlan.Unchanged;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.node.port.MembershipChange.Demote;
import io.raftd.node.port.MembershipChange.Name;
import io.raftd.node.port.MembershipChange.Promote;
import io.raftd.node.port.MembershipChange.Reconfigure;
import io.raftd.node.port.MembershipChange.Remove;
import io.raftd.node.port.MembershipChange.Replace;
import io.raftd.node.port.MembershipChange.Seat;
import io.raftd.node.port.MembershipChange.Update;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.quorum.Fitness;
import io.raftd.quorum.Margin;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests each rule for membership changes. Node n1 is the leader. */
class MembershipPlannerTest {

    private final List<Member> voters = new ArrayList<>();
    private final List<Member> learners = new ArrayList<>();
    private final List<ReplicaId> removed = new ArrayList<>();
    private final Set<String> cut = new HashSet<>();
    private final Map<ReplicaId, Fitness> members = new HashMap<>();

    /**
     * Parses a member. {@code n4} is node n4 at address n4:1, and {@code n4+2} is the same node
     * after its disk was replaced.
     */
    private static Member member(String text) {
        return new Member(replica(text), text.split("\\+", 2)[0] + ":1");
    }

    private static ReplicaId replica(String text) {
        String[] parts = text.split("\\+", 2);
        int disk = parts.length == 1 ? 1 : Integer.parseInt(parts[1]);
        return new ReplicaId(parts[0], new UUID(parts[0].hashCode(), disk));
    }

    private static Name name(String text) {
        return text.contains("+")
                ? new Name(text.split("\\+", 2)[0], replica(text).disk())
                : new Name(text, null);
    }

    private static Name exactly(String text) {
        return new Name(replica(text).node(), replica(text).disk());
    }

    private int featureLevel = 1;

    @Case("S33/level")
    @Test
    void refusesNodeBelowClusterFeatureLevel() {
        voters("n1", "n2");
        featureLevel = 2;
        refused(
                Reason.UNSAFE,
                new AddLearner(member("n3"), false, 1, false),
                "n3 supports feature level 1 at most, but the cluster has level 2",
                "install the newer release of raftd on n3");
        expect(new AddLearner(member("n3"), false, 2, false), "n1 n2", "n3");
        expect(new AddLearner(member("n3"), false, 0, false), "n1 n2", "n3");
    }

    private MembershipPlannerTest voters(String... names) {
        Stream.of(names).map(MembershipPlannerTest::member).forEach(voters::add);
        return answering(names);
    }

    private MembershipPlannerTest learners(String... names) {
        Stream.of(names).map(MembershipPlannerTest::member).forEach(learners::add);
        return answering(names);
    }

    private MembershipPlannerTest answering(String... names) {
        for (String name : names) {
            members.put(replica(name), Fitness.FIT);
        }
        return this;
    }

    private MembershipPlannerTest silent(String... names) {
        for (String name : names) {
            members.remove(replica(name));
        }
        return this;
    }

    private MembershipPlannerTest gone(String... names) {
        Stream.of(names).map(MembershipPlannerTest::replica).forEach(removed::add);
        return this;
    }

    private MembershipPlan plan(MembershipChange change, boolean force) {
        Configuration c =
                new Configuration(new Group(voters, learners), null, removed, null, featureLevel);
        return MembershipPlanner.plan(
                new LeaderView(
                        replica("n1"),
                        c,
                        members,
                        (from, to) -> !cut.contains(from.node() + ">" + to.node())),
                change,
                force);
    }

    private Next planned(MembershipChange change) {
        MembershipPlan plan = plan(change, false);
        assertThat(plan).as(plan.toString()).isInstanceOf(Next.class);
        Next next = (Next) plan;
        assertThat(next.checks()).last().asString().startsWith("the change leaves ");
        return next;
    }

    private void expect(MembershipChange change, String newVoters, String newLearners) {
        Next next = planned(change);
        assertThat(text(next.group().voters())).isEqualTo(newVoters);
        assertThat(text(next.group().learners())).isEqualTo(newLearners);
    }

    private static String text(List<Member> members) {
        return String.join(
                " ",
                members.stream()
                        .map(m -> m.replica().node()
                                + (m.replica().disk().getLeastSignificantBits() == 1
                                        ? ""
                                        : "+" + m.replica().disk().getLeastSignificantBits())
                                + (m.address().equals(m.replica().node() + ":1")
                                        ? ""
                                        : "@" + m.address()))
                        .toList());
    }

    private void unchanged(MembershipChange change) {
        assertThat(plan(change, false)).isInstanceOf(Unchanged.class);
    }

    private void refused(Reason reason, MembershipChange change, String... words) {
        for (boolean force : new boolean[] {false, true}) {
            MembershipPlan plan = plan(change, force);
            assertThat(plan).as(plan.toString()).isInstanceOf(Refused.class);
            Refusal refusal = ((Refused) plan).refusal();
            assertThat(refusal.message()).contains(words);
            assertThat(refusal.reason()).isEqualTo(reason);
        }
    }

    /** Asserts that the change is refused without {@code --force} and accepted with it. */
    private void unsafe(MembershipChange change, String... words) {
        assertThat(plan(change, false)).isInstanceOfSatisfying(Refused.class, r -> {
            assertThat(r.refusal().reason()).isEqualTo(Reason.UNSAFE);
            assertThat(r.refusal().message()).contains(words).contains("--force");
        });
        assertThat(plan(change, true))
                .isInstanceOfSatisfying(
                        Next.class,
                        next -> assertThat(next.checks()).last().asString().endsWith("; forced"));
    }

    private static AddLearner add(String text) {
        return new AddLearner(member(text), false, 0, false);
    }

    private static AddLearner inPlace(String text) {
        return new AddLearner(member(text), true, 0, false);
    }

    @Test
    void addsNewNodeAsLearner() {
        voters("n1", "n2", "n3").expect(add("n4"), "n1 n2 n3", "n4");
        assertThat(planned(add("n4")).before()).isEqualTo(new Margin(3, 3, 1));
        assertThat(planned(add("n4")).after()).isEqualTo(new Margin(3, 3, 1));
    }

    @Test
    void addingExistingLearnerChangesNothing() {
        voters("n1").learners("n4").unchanged(add("n4"));
    }

    @Test
    void refusesToAddMemberWithAnotherRoleOrAddress() {
        voters("n1", "n2").learners("n4");
        refused(Reason.UNSAFE, add("n2"), "n2 is already a voter", "raftctl member demote n2");
        refused(
                Reason.UNSAFE,
                new AddLearner(new Member(replica("n4"), "n5:1"), false, 0, false),
                "n4 is already a member at n4:1, not at n5:1",
                "raftctl member update n4 n5:1");
    }

    @Case("S33")
    @Test
    void refusesDuplicateIdAddressOrDisk() {
        voters("n1", "n2").learners("n4");
        refused(
                Reason.UNSAFE,
                add("n2+2"),
                "n2 is already a voter, with a different disk",
                "raftctl member replace n2 n2 n2:1");
        refused(
                Reason.UNSAFE,
                add("n4+2"),
                "n4 is already a learner, with a different disk",
                "raftctl member remove n4");
        refused(Reason.UNSAFE, inPlace("n4+2"), "n4 is already a learner");
        refused(
                Reason.UNSAFE,
                new AddLearner(new Member(replica("n5"), "n2:1"), false, 0, false),
                "n2:1 is already used by n2");
        refused(
                Reason.UNSAFE,
                new AddLearner(
                        new Member(new ReplicaId("n5", replica("n2").disk()), "n5:1"),
                        false,
                        0,
                        false),
                "is a copy: it has the disk id");
    }

    @Test
    void replacementLearnerMayShareIdWithVoter() {
        voters("n1", "n2", "n3").silent("n3").expect(inPlace("n3+2"), "n1 n2 n3", "n3+2");
        learners("n3+2").unchanged(inPlace("n3+2"));
        refused(
                Reason.UNSAFE,
                inPlace("n3+3"),
                "is already waiting to replace n3/",
                "raftctl member remove " + replica("n3+2"));
        refused(Reason.NOT_FOUND, inPlace("n5"), "no member 'n5'");
        refused(
                Reason.UNSAFE,
                new AddLearner(new Member(replica("n2+2"), "n1:1"), true, 0, false),
                "n1:1 is already used by n1");
    }

    @Case("S33")
    @Test
    void removedNodeCannotReturnOnSameDisk() {
        voters("n1", "n2").gone("n4");
        refused(Reason.UNSAFE, add("n4"), "was removed", "empty its data directory");
        expect(add("n4+2"), "n1 n2", "n4+2");
    }

    @Test
    void refusesMoreThan255Members() {
        IntStream.rangeClosed(1, 254).forEach(i -> voters("n" + i));
        expect(add("m1"), text(voters), "m1");
        learners("m1");
        refused(Reason.UNSAFE, add("m2"), "maximum of 255 members");
    }

    @Test
    void promotesLearnerThatHasCaughtUp() {
        voters("n1", "n2", "n3").learners("n4", "n5");
        expect(new Promote(name("n4")), "n1 n2 n3 n4", "n5");
        Next next = planned(new Promote(name("n4")));
        assertThat(next.before()).isEqualTo(new Margin(3, 3, 1));
        assertThat(next.after()).isEqualTo(new Margin(4, 4, 1));
        assertThat(next.checks())
                .containsExactly(
                        "n4 is keeping up with the leader",
                        "the change leaves 4 of 4 voters up, 3 needed");
        unchanged(new Promote(name("n2")));
        refused(Reason.NOT_FOUND, new Promote(name("n9")), "no member 'n9'");
        gone("n8").refused(Reason.NOT_FOUND, new Promote(name("n8")), "n8 was removed");
    }

    @Case("S33")
    @Test
    void refusesToPromoteLaggingOrSilentLearner() {
        voters("n1").learners("n4");
        members.put(replica("n4"), Fitness.FIT);
        expect(new Promote(name("n4")), "n1 n4", "");
        members.put(replica("n4"), Fitness.LAGGING);
        refused(
                Reason.UNSAFE,
                new Promote(name("n4")),
                "n4 has not caught up",
                "raftctl wait caught-up=n4");
        silent("n4");
        refused(Reason.UNSAFE, new Promote(name("n4")), "n4 is not answering the leader");
    }

    @Test
    void promotionNeedsReachableQuorum() {
        voters("n1", "n2", "n3").silent("n3").learners("n4");
        expect(new Promote(name("n4")), "n1 n2 n3 n4", "");
        voters("n5").silent("n5", "n2");
        unsafe(
                new Promote(name("n4")),
                "no quorum: 1 of 4 voters up, 3 needed",
                "n5 is not answering");
    }

    @Test
    void pendingReplacementBlocksPromoteAndDemote() {
        voters("n1", "n2", "n3").silent("n3").learners("n3+2");
        refused(
                Reason.UNSAFE,
                new Promote(name("n3")),
                "is waiting to replace the voter " + replica("n3"),
                "raftctl member replace n3 n3");
        refused(Reason.UNSAFE, new Demote(name("n3")), "raftctl member replace n3 n3");
    }

    @Test
    void otherSuccessorEndsAPendingReplacement() {
        voters("n1", "n2", "n3").silent("n3").learners("n3+2", "n4", "n5");
        expect(new Replace(name("n3"), name("n4")), "n1 n2 n4", "n5");
    }

    @Test
    void demotesVoter() {
        voters("n1", "n2", "n3").learners("n4");
        expect(new Demote(name("n2")), "n1 n3", "n4 n2");
        expect(new Demote(name("n1")), "n2 n3", "n4 n1");
        unchanged(new Demote(name("n4")));
        refused(Reason.NOT_FOUND, new Demote(name("n9")), "no member 'n9'");
    }

    @Test
    void removesMember() {
        voters("n1", "n2", "n3").learners("n4").silent("n3");
        expect(new Remove(name("n3")), "n1 n2", "n4");
        assertThat(planned(new Remove(name("n3"))).after()).isEqualTo(new Margin(2, 2, 0));
        assertThat(planned(new Remove(name("n3"))).before()).isEqualTo(new Margin(3, 2, 0));
        expect(new Remove(name("n4")), "n1 n2 n3", "");
        expect(new Remove(exactly("n4")), "n1 n2 n3", "");
    }

    @Test
    void refusesChangeThatLeavesNoReachableQuorum() {
        voters("n1", "n2", "n3").silent("n3");
        unsafe(
                new Remove(name("n2")),
                "removing n2 would stop all writes",
                "leaves 1 of 2 voters up, 2 needed",
                "n3 is not answering");
        unsafe(new Remove(name("n1")), "would stop all writes", "leaves 1 of 2 voters up");
        unsafe(
                new Demote(name("n2")),
                "demoting n2 would stop all writes",
                "leaves 1 of 2 voters up");
        unsafe(
                new Reconfigure(List.of(seat("n1", "n1:1"), seat("n3", "n3:1"))),
                "this would stop all writes",
                "leaves 1 of 2 voters up, 2 needed",
                "n3 is not answering");
    }

    @Test
    void refusesToRemoveOrDemoteLastVoter() {
        voters("n1").learners("n4");
        refused(Reason.UNSAFE, new Remove(name("n1")), "n1 is the last voter", "member add");
        refused(Reason.UNSAFE, new Demote(name("n1")), "n1 is the last voter");
    }

    @Test
    void removalIsIdempotentButRefusesUnknownNode() {
        voters("n1", "n2").gone("n4");
        unchanged(new Remove(name("n4")));
        unchanged(new Remove(exactly("n4")));
        refused(Reason.NOT_FOUND, new Remove(name("n9")), "no member 'n9'");
        refused(Reason.NOT_FOUND, new Remove(exactly("n4+2")), "no member 'n4/");
        voters("n4+2").expect(new Remove(name("n4")), "n1 n2", "");
    }

    @Test
    void sharedNodeIdRequiresDiskId() {
        voters("n1", "n2", "n3").silent("n3").learners("n3+2");
        refused(
                Reason.UNSAFE,
                new Remove(name("n3")),
                replica("n3") + " (voter)",
                replica("n3+2") + " (learner)");
        expect(new Remove(exactly("n3+2")), "n1 n2 n3", "");
        expect(new Remove(exactly("n3")), "n1 n2", "n3+2");
        refused(Reason.UNSAFE, new Update(name("n3"), "x:1", true), "two members");
    }

    @Test
    void replacesVoterWithLearnerInOneStep() {
        voters("n1", "n2", "n3").silent("n3").learners("n4", "n5");
        expect(new Replace(name("n2"), name("n4")), "n1 n4 n3", "n5");
        expect(new Replace(name("n1"), name("n4")), "n4 n2 n3", "n5");
        Next next = planned(new Replace(name("n3"), name("n4")));
        assertThat(next.before()).isEqualTo(new Margin(3, 2, 0));
        assertThat(next.after()).isEqualTo(new Margin(3, 3, 1));
        members.put(replica("n4"), Fitness.LAGGING);
        refused(Reason.UNSAFE, new Replace(name("n2"), name("n4")), "n4 has not caught up");
    }

    @Test
    void aNodeThatLostItsDiskReplacesItself() {
        voters("n1", "n2", "n3").silent("n3").learners("n3+2");
        expect(new Replace(name("n3"), name("n3")), "n1 n2 n3+2", "");
        expect(new Replace(exactly("n3"), exactly("n3+2")), "n1 n2 n3+2", "");
        refused(
                Reason.UNSAFE,
                new Replace(name("n2"), exactly("n3+2")),
                replica("n3+2") + " is waiting to replace " + replica("n3") + ", not n2");
    }

    @Test
    void repeatedReplacementChangesNothing() {
        voters("n1", "n2", "n3+2", "n5").gone("n3", "n4");
        unchanged(new Replace(name("n3"), exactly("n3+2")));
        unchanged(new Replace(exactly("n3"), exactly("n3+2")));
        unchanged(new Replace(name("n4"), name("n5")));
        expect(new Replace(name("n2"), name("n5")), "n1 n3+2 n5", "");
    }

    @Test
    void replacementNeedsVoterAndDifferentSuccessor() {
        voters("n1", "n2").learners("n4", "n5");
        refused(Reason.NOT_FOUND, new Replace(name("n2"), name("n9")), "no member 'n9'");
        refused(Reason.NOT_FOUND, new Replace(name("n9"), name("n4")), "no member 'n9'");
        refused(Reason.NOT_FOUND, new Replace(name("n9"), name("n8")), "no member 'n9'");
        refused(Reason.UNSAFE, new Replace(name("n2"), name("n2")), "n2 cannot replace itself");
        refused(Reason.UNSAFE, new Replace(name("n5"), name("n4")), "n5 is a learner");
    }

    @Test
    void addressUpdateKeepsRole() {
        voters("n1", "n2", "n3").learners("n4");
        expect(new Update(name("n2"), "x:1", false), "n1 n2@x:1 n3", "n4");
        expect(new Update(name("n4"), "x:1", false), "n1 n2 n3", "n4@x:1");
        unchanged(new Update(name("n2"), "n2:1", false));
        refused(Reason.NOT_FOUND, new Update(name("n9"), "x:1", true), "no member 'n9'");
        refused(Reason.UNSAFE, new Update(name("n2"), "n3:1", false), "n3:1 is already used by n3");
    }

    @Test
    void memberAtUnverifiedAddressCountsAsUnreachable() {
        voters("n1", "n2");
        unsafe(
                new Update(name("n2"), "x:1", false),
                "moving n2 would stop all writes",
                "leaves 1 of 2 voters up",
                "n2 has not answered at x:1");
        expect(new Update(name("n2"), "x:1", true), "n1 n2@x:1", "");
        unsafe(new Update(name("n1"), "x:1", false), "n1 has not answered at x:1");
    }

    private static Seat seat(String name, String address) {
        return new Seat(name(name), address);
    }

    @Test
    void reconfigureSetsAllVotersAtOnce() {
        voters("n1", "n2", "n3").learners("n4", "n5");
        expect(new Reconfigure(List.of(seat("n4", "n4:1"), seat("n1", "n1:1"))), "n4 n1", "");
        expect(
                new Reconfigure(List.of(seat("n1", "n1:1"), seat("n2", "x:1"), seat("n3", "n3:1"))),
                "n1 n2@x:1 n3",
                "");
        refused(
                Reason.NOT_FOUND,
                new Reconfigure(List.of(seat("n1", "n1:1"), seat("n9", "n9:1"))),
                "no member 'n9'");
        members.put(replica("n4"), Fitness.LAGGING);
        refused(
                Reason.UNSAFE,
                new Reconfigure(List.of(seat("n1", "n1:1"), seat("n4", "n4:1"))),
                "n4 has not caught up");
    }

    @Test
    void reconfigureToSameMembersChangesNothing() {
        voters("n1", "n2");
        Reconfigure same = new Reconfigure(List.of(seat("n2", "n2:1"), seat("n1", "n1:1")));
        unchanged(same);
        learners("n4").expect(same, "n2 n1", "");
    }

    @Test
    void refusesInvalidVoterList() {
        voters("n1", "n2").learners("n1+2");
        refused(Reason.INVALID, new Reconfigure(List.of()), "needs at least one voter");
        refused(
                Reason.INVALID,
                new Reconfigure(List.of(seat("n1", "n1:1"), seat("n1", "x:1"))),
                "n1 is listed twice");
        refused(
                Reason.INVALID,
                new Reconfigure(List.of(seat("n1", "n1:1"), seat("n2", "n1:1"))),
                "n1:1 is listed twice");
        refused(
                Reason.INVALID,
                new Reconfigure(IntStream.range(0, 256)
                        .mapToObj(i -> seat("m" + i, "m" + i + ":1"))
                        .toList()),
                "too many voters: 256");
        refused(Reason.UNSAFE, new Reconfigure(List.of(seat("n1", "n1:1"))), "two members");
        expect(new Reconfigure(List.of(seat("n1+2", "n1:1"), seat("n2", "n2:1"))), "n1+2 n2", "");
    }

    @Test
    void nothingIsPlannedOnAJointConfiguration() {
        Group group = new Group(List.of(member("n1")), List.of());
        LeaderView view = new LeaderView(
                replica("n1"), new Configuration(group, group), Map.of(), (from, to) -> true);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MembershipPlanner.plan(view, add("n4"), false));
    }

    @Test
    void leaderStaysIfTheOthersCannotElectAnother() {
        voters("n1", "n2", "n3");
        cut.add("n2>n3");
        unsafe(new Remove(name("n1")), "n2 and n3 are not connected");
        unsafe(new Demote(name("n1")), "n2 and n3 are not connected");
        assertThat(planned(new Remove(name("n2"))).before()).isEqualTo(new Margin(3, 3, 0));
    }

    @Test
    void votersThatTheLeaderMissesMayBeLinkedToEachOther() {
        voters("n1", "n2", "n3", "n4", "n5", "n6", "n7").learners("n8").silent("n2", "n5", "n7");
        cut.addAll(List.of("n1>n2", "n3>n2", "n4>n2", "n6>n2", "n8>n2"));
        cut.addAll(List.of("n4>n5", "n8>n5", "n3>n7", "n8>n7"));
        cut.addAll(List.of("n3>n6", "n4>n6", "n3>n8", "n4>n8"));
        unsafe(new Promote(name("n8")), "could prevent the voters from electing a new leader");
    }

    @Test
    void marginThatRestsOnARingOfLinksIsKept() {
        voters("n1", "n2", "n3", "n4", "n5").learners("n6").silent("n3");
        cut.addAll(List.of("n1>n3", "n4>n3", "n2>n5"));
        unsafe(new Promote(name("n6")), "tolerance from 1 to 0");
    }

    @Test
    void onlyFitVotersCount() {
        voters("n1", "n2", "n3");
        for (Fitness fault : EnumSet.complementOf(EnumSet.of(Fitness.FIT))) {
            members.put(replica("n3"), fault);
            unsafe(new Remove(name("n2")), "n3 " + fault.phrase);
            expect(new Remove(name("n3")), "n1 n2", "");
        }
    }

    @Test
    void addressPassesToTheNodeThatAnswersThere() {
        voters("n1", "n2", "n3").silent("n3");
        expect(new Update(name("n2"), "n3:1", true), "n1 n2@n3:1 n3", "");
        expect(
                new AddLearner(new Member(replica("n4"), "n3:1"), false, 0, true),
                "n1 n2 n3",
                "n4@n3:1");
    }
}
