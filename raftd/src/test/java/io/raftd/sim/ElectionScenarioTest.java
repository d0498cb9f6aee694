package io.raftd.sim;

import static io.raftd.raft.PlainMessages.requestVote;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static io.raftd.sim.Scenario.ELECTION_TIMEOUT;
import static io.raftd.sim.Scenario.HEARTBEAT;
import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.ROUND_TRIP;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.Scenario.term;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Simulated election scenarios with crashes, slow disks and network partitions. */
class ElectionScenarioTest {
    @Case("S1")
    @Test
    void voteSurvivesPowerLoss() {
        Scenario cluster = Scenario.of(3);
        SimNode voter = cluster.followers().get(0);
        SimNode first = cluster.followers().get(1);
        SimNode rival = cluster.leader();
        long last = lastIndex(voter);
        RequestVote asked = requestVote(replica(first), replica(voter), 5, last, 1, true);
        RequestVote longer = requestVote(replica(rival), replica(voter), 5, last + 9, 4, true);
        first.pause();
        rival.pause();
        List<Message> seen = cluster.watch(VoteReply.class::isInstance);

        cluster.deliver(asked);
        cluster.await("the voter answers the first request", SECOND, () -> seen.size() == 1);
        voter.losePower();
        voter.start();
        cluster.run(Scenario.ROUND_TRIP);
        cluster.deliver(longer);
        cluster.deliver(asked);
        cluster.await("the voter answers two more requests", SECOND, () -> seen.size() == 3);

        assertThat(seen)
                .extracting(m -> ((VoteReply) m).reason())
                .containsExactly(VoteReason.GRANTED, VoteReason.ALREADY_VOTED, VoteReason.GRANTED);
        assertThat(cluster.world()
                        .invariants()
                        .watch(replica(voter))
                        .durableState()
                        .hardState())
                .isEqualTo(new HardState(5, asked.from()));
    }

    @Case("S2")
    @Test
    void voteIsNotSentUnlessPersisted() {
        Scenario cluster = Scenario.of(3);
        SimNode voter = cluster.followers().get(0);
        SimNode candidate = cluster.followers().get(1);
        RequestVote asked =
                requestVote(replica(candidate), replica(voter), 5, lastIndex(voter), 1, true);
        candidate.kill();
        cluster.leader().kill();
        List<Message> seen = cluster.watch(m -> m instanceof VoteReply || m instanceof RequestVote);

        voter.stallDisk(20 * SECOND, () -> {});
        cluster.deliver(asked);
        cluster.run(10 * SECOND);
        assertThat(seen).isEmpty();
        assertThat(term(voter)).isEqualTo(5);

        voter.files().faults().failFsyncs(true);
        voter.stallDisk(0, () -> {});
        cluster.run(SECOND);
        assertThat(seen).isEmpty();
        assertThat(voter.isUp()).isFalse();
    }

    @Case("S2")
    @Test
    void voteRequestWaitsUntilTermIsPersisted() {
        Scenario cluster = Scenario.of(3);
        SimNode candidate = cluster.followers().get(0);
        long before = term(candidate);
        List<Message> seen = cluster.watch(RequestVote.class::isInstance);

        candidate.stallDisk(ELECTION_TIMEOUT / 2, () -> {});
        cluster.deliver(timeoutNow(replica(cluster.leader()), replica(candidate), before));
        cluster.run(ELECTION_TIMEOUT / 4);
        assertThat(term(candidate)).isEqualTo(before + 1);
        assertThat(seen).isEmpty();
        assertThat(cluster.nodes())
                .filteredOn(n -> n != candidate)
                .allMatch(n -> term(n) == before);

        cluster.run(ELECTION_TIMEOUT);
        assertThat(seen).isNotEmpty();
    }

    @Case("S2")
    @Test
    void voteRequestIsNotSentWhenFsyncFails() {
        Scenario cluster = Scenario.of(3);
        SimNode candidate = cluster.followers().get(0);
        long before = term(candidate);
        List<Message> seen = cluster.watch(RequestVote.class::isInstance);

        candidate.files().faults().failFsyncs(true);
        cluster.deliver(timeoutNow(replica(cluster.leader()), replica(candidate), before));
        cluster.await("the candidate stops", SECOND, () -> !candidate.isUp());
        cluster.run(10 * ELECTION_TIMEOUT);
        assertThat(seen).isEmpty();
        assertThat(cluster.nodes())
                .filteredOn(n -> n != candidate)
                .allMatch(n -> term(n) == before);
    }

    @Test
    void closedConnectionsRevealLeaderCrash() {
        Scenario cluster = Scenario.of(3);
        int soon = 0;
        for (int run = 0; run < 20; run++) {
            SimNode leader = cluster.leader();
            List<SimNode> others = cluster.followers();
            BooleanSupplier next =
                    () -> others.stream().anyMatch(n -> status(n).role() == RoleName.LEADER);
            leader.kill();
            cluster.run(ELECTION_TIMEOUT / 2);
            soon += next.getAsBoolean() ? 1 : 0;
            cluster.await("another node leads", 2 * LONGEST_TIMEOUT, next);
            leader.start();
            cluster.run(ELECTION_TIMEOUT);
        }
        assertThat(soon).isGreaterThan(15);
    }

    /** Simulates a faulty proxy that keeps resetting and refusing the follower's connections. */
    @Test
    void falseReportOfLeaderCrashChangesNoTerm() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        SimNode deceived = cluster.followers().get(0);
        long before = term(leader);
        for (int i = 0; i < 100; i++) {
            deceived.offer(new Input.Gone(replica(leader)));
            cluster.run(ELECTION_TIMEOUT / 3);
        }
        assertThat(cluster.nodes()).allMatch(n -> term(n) == before);
        assertThat(cluster.leader()).isEqualTo(leader);
    }

    @Case("S6")
    @Test
    void aFollowerThatWasCutOffDisturbsNobodyWhenItReturns() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        SimNode lost = cluster.followers().get(0);
        long before = term(lost);
        cluster.isolate(lost);
        for (int i = 0; i < 100; i++) {
            cluster.run(ELECTION_TIMEOUT);
            cluster.write();
        }
        assertThat(term(lost)).isEqualTo(before);

        cluster.network().heal();
        cluster.await(
                "the reconnected node follows the leader",
                2 * HEARTBEAT + ROUND_TRIP,
                () -> replica(leader).equals(status(lost).leader()));
        assertThat(cluster.leader()).isSameAs(leader);
        cluster.write();
        cluster.world().agree();
        assertThat(cluster.highestTerm()).isEqualTo(before);
    }

    @Case("S6")
    @Test
    void reconnectedFollowerWithCurrentLogCanBeElected() {
        Scenario cluster = Scenario.of(3);
        SimNode lost = cluster.followers().get(0);
        SimNode other = cluster.followers().get(1);
        cluster.isolate(lost);
        cluster.run(10 * ELECTION_TIMEOUT);
        cluster.network().heal();
        cluster.network().drop(m -> m instanceof PreVote && m.from().equals(replica(other)));
        cluster.leader().kill();
        cluster.await(
                "the reconnected node leads",
                2 * LONGEST_TIMEOUT,
                () -> cluster.world().leader() == lost);
    }

    @Case("S7")
    @Test
    void oneLostLinkToTheLeaderChangesNothing() {
        Scenario cluster = Scenario.of(3);
        cluster.network()
                .cutBothWays(
                        cluster.leader().endpoint(), cluster.followers().get(0).endpoint());
        assertStable(cluster);
    }

    @Case("S7")
    @Test
    void twoNodesThatReachOnlyOneMemberEachChangeNothing() {
        Scenario cluster = Scenario.of(5);
        SimNode leader = cluster.leader();
        List<SimNode> others = cluster.followers();
        List<SimNode> core = List.of(leader, others.get(0), others.get(1));
        cluster.world().forPairs((a, b) -> {
            SimNode one = cluster.nodes().get(a);
            SimNode two = cluster.nodes().get(b);
            boolean spare = core.contains(one) && core.contains(two)
                    || isPair(one, two, others.get(0), others.get(2))
                    || isPair(one, two, leader, others.get(3));
            if (!spare) {
                cluster.network().cutBothWays(a, b);
            }
        });
        assertStable(cluster);
    }

    private static boolean isPair(SimNode one, SimNode two, SimNode a, SimNode b) {
        return one == a && two == b || one == b && two == a;
    }

    /** Checks that writes succeed under the same leader and term for 1,000 election timeouts. */
    private static void assertStable(Scenario cluster) {
        SimNode leader = cluster.leader();
        long before = term(leader);
        for (int i = 0; i < 100; i++) {
            cluster.run(10 * ELECTION_TIMEOUT);
            cluster.write();
        }
        assertThat(cluster.leader()).isSameAs(leader);
        assertThat(cluster.highestTerm()).isEqualTo(before);
    }

    @Case("S7")
    @Test
    void centreOfStarBecomesStableLeader() {
        Scenario cluster = Scenario.of(5);
        SimNode leader = cluster.leader();
        SimNode centre = cluster.followers().get(0);
        cluster.world().forPairs((a, b) -> {
            if (a != centre.endpoint() && b != centre.endpoint()) {
                cluster.network().cutBothWays(a, b);
            }
        });
        cluster.await(
                "the leader steps down",
                2 * ELECTION_TIMEOUT,
                () -> status(leader).role() != RoleName.LEADER);
        cluster.await(
                "the node that reaches all others leads",
                10 * LONGEST_TIMEOUT,
                () -> cluster.world().leader() == centre);
        assertStable(cluster);
        assertThat(cluster.leader()).isSameAs(centre);
    }

    @Case("S8")
    @Test
    void leaderWithoutQuorumStepsDownAndAnswersPendingRequests() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        cluster.isolate(leader);
        CapturedReply<Result> write = cluster.put(leader, "k");
        CapturedReply<Answer> read = cluster.get(leader, "k");
        cluster.run(10 * MILLISECOND);
        assertThat(write.isAnswered() || read.isAnswered()).isFalse();

        cluster.await(
                "the leader steps down",
                2 * ELECTION_TIMEOUT,
                () -> status(leader).role() != RoleName.LEADER);
        assertThat(write.refusal()).isEqualTo(Reason.UNKNOWN);
        assertThat(read.refusal()).isEqualTo(Reason.NO_LEADER);
    }

    @Case("S9")
    @Test
    void memberStuckInHigherTermRejoins() {
        Scenario cluster = Scenario.of(3);
        SimNode loner = cluster.followers().get(0);
        long before = term(loner);
        cluster.isolate(loner);
        cluster.deliver(timeoutNow(replica(cluster.leader()), replica(loner), before));
        cluster.run(4 * ELECTION_TIMEOUT);
        assertThat(term(loner)).isGreaterThan(before);

        cluster.network().heal();
        cluster.await(
                "all nodes follow one leader", 5 * LONGEST_TIMEOUT, cluster::followsOneLeader);
        assertThat(cluster.highestTerm()).isLessThanOrEqualTo(before + 2);
    }

    @Case("S11")
    @Test
    void followerThatCannotSendRaisesNoTerm() {
        Scenario cluster = Scenario.of(3);
        cluster.network().isolate(cluster.followers().get(0).endpoint(), 3, true, false);
        assertStable(cluster);
    }

    @Case("S11")
    @Test
    void followerThatCannotReceiveCausesNoElection() {
        Scenario cluster = Scenario.of(3);
        cluster.network().isolate(cluster.followers().get(0).endpoint(), 3, false, true);
        assertStable(cluster);
    }

    @Case("S11")
    @Test
    void leaderThatCannotReceiveStepsDownAndIsReplaced() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        cluster.network().isolate(leader.endpoint(), 3, false, true);
        cluster.await(
                "the leader steps down",
                2 * ELECTION_TIMEOUT,
                () -> status(leader).role() != RoleName.LEADER);
        cluster.await(
                "another node leads",
                4 * LONGEST_TIMEOUT,
                () -> cluster.world().leader() != null && cluster.world().leader() != leader);
    }

    /**
     * The node wins an election and is deposed within one turn of its event loop, so its status
     * never shows it as leader. The no-op entry that it appended as leader still stays in its log.
     */
    @Test
    void nodeElectedAndDeposedInOneTurnCountsAsLeader() {
        Scenario cluster = Scenario.of(3);
        cluster.leader().kill();
        cluster.network().drop(VoteReply.class::isInstance);
        List<SimNode> both = cluster.nodes().stream().filter(SimNode::isUp).toList();
        cluster.await(
                "one of the two nodes becomes a candidate",
                4 * LONGEST_TIMEOUT,
                () -> both.stream().anyMatch(n -> status(n).role() == RoleName.CANDIDATE));
        boolean first = status(both.get(0)).role() == RoleName.CANDIDATE;
        SimNode candidate = both.get(first ? 0 : 1);
        SimNode voter = both.get(first ? 1 : 0);
        cluster.run(ROUND_TRIP);
        long term = term(candidate);
        long last = lastIndex(candidate);

        candidate.pause();
        cluster.deliver(
                new VoteReply(replica(voter), replica(candidate), term, VoteReason.GRANTED));
        cluster.deliver(
                requestVote(replica(voter), replica(candidate), term + 1, last + 1, term, true));
        candidate.resume();
        cluster.run(ROUND_TRIP);
        assertThat(status(candidate).role()).isEqualTo(RoleName.FOLLOWER);
        assertThat(status(candidate).log().lastTerm()).isEqualTo(term);

        cluster.network().drop(m -> false);
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.world().settle();
        cluster.world().agree();
    }
}
