package io.raftd.sim;

import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.names.MemberState;
import io.raftd.names.TaskState;
import io.raftd.node.StateBudget;
import io.raftd.node.autopilot.Task;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.node.port.MembershipChange.Demote;
import io.raftd.node.port.MembershipChange.Name;
import io.raftd.node.port.MembershipChange.Remove;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated scenarios for what the autopilot does by itself, and for what it never does. */
class AutopilotScenarioTest {
    private static final long MINUTE = 60 * SECOND;

    private final Simulator world = Simulator.operated(SimPlan.calm(1, 4), 3, 1, 200);
    private final SimNode spare = world.node("n4");
    private final List<String> steps = new ArrayList<>();

    @BeforeEach
    void form() {
        world.await(
                "the level is raised", 10 * SECOND, () -> world.invariants().committedIndex() > 2);
        world.run(SECOND);
        world.observe((node, event) -> {
            if (event instanceof Event.AutopilotActed e) {
                steps.add(e.action() + " " + e.node());
            }
        });
    }

    @Test
    @Case("S57")
    void newNodeVotesOnceItHasKeptUpForTenSeconds() {
        spare.start();
        world.run(9 * SECOND);
        assertThat(members().current().staging()).containsExactly(replica(spare));
        assertThat(status(spare).state()).isEqualTo(MemberState.MEMBER);
        restart(leader());
        awaitVoter(spare);
        assertThat(steps).containsExactly("add n4", "promote n4");
    }

    @Test
    void admittedNodeIsReadyOnlyOnceItVotes() {
        spare.start();
        world.run(9 * SECOND);
        Incarnation process = requireNonNull(spare.process());
        assertThat(process.condition().caughtUp()).isFalse();
        awaitVoter(spare);
        assertThat(process.condition().caughtUp()).isTrue();
    }

    @Test
    @Case("S57")
    void wipedVoterIsReplacedAfterTenSecondsOfSilence() {
        SimNode node = follower();
        node.loseDisk();
        world.run(9 * SECOND);
        assertThat(steps).isEmpty();
        assertThat(status(node).alarms().hint())
                .asString()
                .contains("its old disk must first be offline for 10 s");
        awaitVoter(node);
        assertThat(members().members()).hasSize(3);
        assertThat(steps).containsExactly("add " + node.id(), "replace " + node.id());
    }

    @Test
    @Case("S57")
    void successorThatIsWipedTooIsSuperseded() {
        SimNode node = follower();
        node.loseDisk();
        world.await("it is a learner", MINUTE, () -> members().members().size() == 4);
        node.loseDisk();
        awaitVoter(node);
        assertThat(members().members()).hasSize(3);
    }

    @Test
    @Case("S57")
    void membersThatHaveAllSwappedFindEachOther() {
        List<SimNode> all = world.nodes().subList(0, 3);
        for (int i = 0; i < 3; i++) {
            all.get(i).move("127.0.0.1:" + (7001 + (i + 1) % 3));
        }
        all.forEach(SimNode::start);
        world.run(30 * SECOND);
        assertThat(members().members())
                .allMatch(m -> m.address().equals(world.node(m.replica().node()).address()));
    }

    @Test
    @Case("S57")
    void damagedNodeSetsItsFilesAsideAndRebuilds() {
        SimNode node = follower();
        byte[] damaged = damage(node);
        world.await(
                "it is rebuilt",
                MINUTE,
                () -> !node.damage().isDamaged() && !node.damage().isWithoutLog());
        assertThat(node.files().image().subMap("damaged/", "damaged0").values())
                .singleElement()
                .isEqualTo(damaged);
        assertThat(steps).containsExactly("rebuild " + node.id(), "set_aside " + node.id());
    }

    @Test
    @Case("S57/down")
    void memberThatIsDownStays() {
        Configuration before = members();
        follower().kill();
        world.run(2 * MINUTE);
        assertThat(members()).isEqualTo(before);
    }

    @Test
    @Case("S57/down")
    void newNameAtTheAddressOfADeadMemberDoesNotTakeItsPlace() {
        SimNode dead = follower();
        spare.move(dead.address());
        dead.move("127.0.0.1:9");
        spare.start();
        world.run(MINUTE);
        assertBlocked("is already used by " + dead.id());
    }

    @Test
    @Case("S57/down")
    void nothingChangesWithoutAQuorum() {
        Configuration before = members();
        SimNode survivor = leader();
        world.nodes().subList(0, 3).stream()
                .filter(node -> node != survivor)
                .forEach(SimNode::loseDisk);
        world.run(2 * MINUTE);
        assertThat(status(survivor).membership().configuration()).isEqualTo(before);
        assertThat(world.nodes()).filteredOn(node -> node.isLost()).allSatisfy(node -> {
            assertThat(status(node).state()).isEqualTo(MemberState.WAITING);
            assertThat(status(node).alarms().hint()).asString().contains("to have a leader");
        });
    }

    @Test
    @Case("S57/down")
    void nothingChangesWhileTooFewVotersStoreEntries() {
        SimNode leader = leader();
        world.nodes().subList(0, 3).stream()
                .filter(node -> node != leader)
                .forEach(node -> node.hangDisk(true));
        world.run(10 * SECOND);
        Configuration before = members();
        spare.start();
        world.run(MINUTE);
        assertThat(status(leader).membership().configuration()).isEqualTo(before);
    }

    @Test
    @Case("S57/operator")
    void removedIdComesBackOnlyByAnOperator() {
        SimNode node = follower();
        change(new Remove(new Name(node.id(), null)));
        node.loseDisk();
        world.run(MINUTE);
        assertBlocked("was removed");
        change(new AddLearner(new Member(replica(node), node.address()), false, 0, false));
        assertThat(members().member(replica(node))).isNotNull();
    }

    @Test
    @Case("S57/operator")
    void demotedVoterStaysALearnerAlsoOnANewDisk() {
        SimNode node = follower();
        change(new Demote(new Name(node.id(), null)));
        world.run(MINUTE);
        node.loseDisk();
        world.run(MINUTE);
        assertThat(members().current().learners())
                .extracting(Member::replica)
                .containsExactly(replica(node));
        assertThat(steps).containsExactly("add " + node.id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Case("S57/operator")
    void operatorKeepsANewNodeALearner(boolean demotes) {
        spare.start();
        world.run(5 * SECOND);
        change(
                demotes
                        ? new Demote(new Name("n4", null))
                        : new AddLearner(
                                new Member(replica(spare), spare.address()), false, 0, false));
        world.run(MINUTE);
        assertThat(steps).containsExactly("add n4");
    }

    @Test
    @Case("S57/admission")
    void nodeThatIsTooSmallIsNotAdmitted() {
        leader().offer(new Input.Propose(
                CommandCodec.encode(new Proposal(
                        SessionStamp.NONE, new Command.Put(new byte[1], new byte[3000]))),
                new CapturedReply<>()));
        spare.heap(new StateBudget(2000, false, 2000));
        spare.start();
        world.run(MINUTE);
        assertBlocked("too small");
    }

    @Test
    @Case("S57/admission")
    void nodeThatTheLeaderCannotReachIsNotAdmitted() {
        world.network()
                .addObstacle(
                        (from, to, message) ->
                                from == leader().endpoint() && to == spare.endpoint(),
                        () -> {});
        spare.start();
        world.run(MINUTE);
        assertBlocked("has not been able to connect to it");
    }

    @Test
    @Case("S57/admission")
    void admissionNeedsTheAutopilotOnBothTheNodeAndTheLeader() {
        spare.commandLine().autopilot(false);
        spare.start();
        world.run(MINUTE);
        for (SimNode node : world.nodes()) {
            node.commandLine().autopilot(node == spare);
            restart(node);
        }
        world.run(MINUTE);
        assertThat(steps).isEmpty();
        assertThat(status(spare).alarms().hint())
                .asString()
                .contains("is running without --autopilot");
    }

    @Test
    @Case("S57/data")
    void damagedNodeChangesNothingWithoutALeader() {
        SimNode node = follower();
        leader().kill();
        byte[] damaged = damage(node);
        world.run(2 * MINUTE);
        assertThat(node.files().image().subMap("log/", "log0").values())
                .singleElement()
                .isEqualTo(damaged);
        assertThat(status(node).state()).isEqualTo(MemberState.DAMAGED);
        assertThat(status(node).alarms().hint())
                .asString()
                .startsWith("log/")
                .contains("to have a leader");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Case("S57/data")
    void nodeThatKeepsFailingWaitsEverLongerAlsoUnderNewLeaders(boolean wiped) {
        SimNode node = follower();
        List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            long from = members().current().repairsOf(node.id()).lastMs();
            if (wiped) {
                node.loseDisk();
            } else {
                damage(node);
            }
            world.run(SECOND / 2);
            restart(Objects.requireNonNullElse(world.leader(), node));
            world.run(15 * SECOND);
            if (i >= 3) {
                assertThat(tasks()).extracting(Task::state).containsExactly(TaskState.HELD_BACK);
            }
            awaitVoter(node);
            seconds.add((members().current().repairsOf(node.id()).lastMs() - from) / 1000);
        }
        for (int i = 2; i < 6; i++) {
            assertThat(seconds.get(i))
                    .as("cluster time before repair %d", i)
                    .isBetween(30L << i - 2, 30L << i - 1);
        }
    }

    @Test
    void logWithoutSegmentsIsRebuilt() {
        SimNode node = follower();
        node.losePower();
        SortedMap<String, byte[]> good = node.files().image();
        SortedMap<String, byte[]> files = node.files().image();
        files.keySet().removeIf(file -> file.startsWith("log/"));
        node.files().replace(files);
        node.damage().startDamaged(good);
        assertThat(node.damage().isDamaged()).isTrue();
        awaitVoter(node);
    }

    private byte[] damage(SimNode node) {
        world.run(SECOND);
        node.losePower();
        SortedMap<String, byte[]> good = node.files().image();
        SortedMap<String, byte[]> files = node.files().image();
        byte[] segment = requireNonNull(files.get(files.tailMap("log/").firstKey()));
        segment[0] ^= 1;
        node.files().replace(files);
        node.damage().startDamaged(good);
        assertThat(node.damage().isDamaged()).isTrue();
        return segment;
    }

    private void restart(SimNode node) {
        node.kill();
        node.start();
        world.run(3 * SECOND);
    }

    private void awaitVoter(SimNode node) {
        world.await(
                node.id() + " votes",
                10 * MINUTE,
                () -> node.status() != null
                        && status(node).state() == MemberState.MEMBER
                        && members().isVoter(replica(node))
                        && !members().isJoint());
        world.run(SECOND / 10);
    }

    private void change(MembershipChange change) {
        CapturedReply<MembershipOutcome> reply = new CapturedReply<>();
        leader().offer(new Input.ChangeMembers(change, null, false, false, reply));
        world.await("the change is answered", 10 * SECOND, reply::isAnswered);
        assertThat(reply.refusal()).isNull();
    }

    private void assertBlocked(String reason) {
        assertThat(steps).isEmpty();
        assertThat(tasks()).singleElement().satisfies(task -> {
            assertThat(task.state()).isEqualTo(TaskState.BLOCKED);
            assertThat(task.reason()).contains(reason);
        });
    }

    private List<Task> tasks() {
        return status(leader()).lifecycle().tasks();
    }

    private Configuration members() {
        return world.invariants().committedConfiguration();
    }

    private SimNode leader() {
        return requireNonNull(world.leader(), "there is no leader");
    }

    private SimNode follower() {
        return world.node(leader().id().equals("n1") ? "n2" : "n1");
    }
}
