package io.raftd.sim;

import static io.raftd.raft.PlainMessages.requestVote;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static io.raftd.sim.Scenario.ELECTION_TIMEOUT;
import static io.raftd.sim.Scenario.HEARTBEAT;
import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.term;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.TimeoutNow;
import io.raftd.raft.model.ReplicaId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated scenarios for leadership transfer. */
class TransferScenarioTest {
    @Case("S34")
    @Test
    void transferToSelfSucceedsAndToNonMemberFails() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        CapturedReply<Long> self = cluster.transfer(leader, leader.id());
        CapturedReply<Long> stranger = cluster.transfer(leader, "n9");
        CapturedReply<Long> fromFollower =
                cluster.transfer(cluster.followers().get(0), leader.id());
        cluster.run(HEARTBEAT);
        assertThat(self.value()).isEqualTo(term(leader));
        assertThat(stranger.refusal()).isEqualTo(Reason.NOT_FOUND);
        assertThat(fromFollower.refusal()).isEqualTo(Reason.NOT_LEADER);
        assertThat(cluster.leader()).isSameAs(leader);
    }

    @Case("S34")
    @Test
    void aTargetThatIsBehindCatchesUpFirstAndNoSecondTransferBegins() {
        Scenario cluster = Scenario.of(3);
        SimNode target = cluster.followers().get(0);
        cluster.network()
                .drop(m -> m instanceof AppendEntries a
                        && a.to().equals(replica(target))
                        && !a.entries().isEmpty());
        cluster.write();
        CapturedReply<Long> reply = cluster.transfer(cluster.leader(), target.id());
        CapturedReply<Long> second = cluster.transfer(cluster.leader(), null);
        cluster.run(ELECTION_TIMEOUT / 3);
        assertThat(reply.isAnswered()).isFalse();
        assertThat(second.refusal()).isEqualTo(Reason.BUSY);

        cluster.network().heal();
        cluster.await(
                "the target of the transfer leads",
                ELECTION_TIMEOUT / 2,
                () -> cluster.world().leader() == target);
        cluster.await("the request is answered", ELECTION_TIMEOUT, reply::isAnswered);
        assertThat(reply.value()).isEqualTo(term(target));
    }

    @Case("S34")
    @Test
    void transferToDeadNodeTimesOutAndWritesResume() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        SimNode target = cluster.followers().get(0);
        target.kill();
        CapturedReply<Long> reply = cluster.transfer(leader, target.id());
        cluster.run(HEARTBEAT);
        CapturedReply<Result> during = cluster.put(leader, "k");
        cluster.await("the leader abandons the transfer", ELECTION_TIMEOUT, reply::isAnswered);
        assertThat(reply.refusal()).isEqualTo(Reason.UNKNOWN);
        assertThat(during.refusal()).isEqualTo(Reason.BUSY);
        cluster.write();
        assertThat(cluster.leader()).isSameAs(leader);
    }

    @Case("S34")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void transferSucceedsOnlyIfRequestedTargetWins(boolean named) {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        SimNode target = cluster.followers().get(0);
        SimNode third = cluster.followers().get(1);
        target.kill();
        cluster.network().drop(TimeoutNow.class::isInstance);
        CapturedReply<Long> reply = cluster.transfer(leader, named ? target.id() : null);
        cluster.run(HEARTBEAT);
        cluster.deliver(timeoutNow(replica(leader), replica(third), term(leader)));
        cluster.await("the request is answered", LONGEST_TIMEOUT, reply::isAnswered);
        assertThat(cluster.leader()).isSameAs(third);
        assertThat(reply.refusal()).isEqualTo(named ? Reason.UNSAFE : null);
        assertThat(reply.value()).isEqualTo(named ? null : Long.valueOf(term(third)));
    }

    @Case("S34")
    @Test
    void transferFailsIfOldLeaderIsReelected() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        ReplicaId self = replica(leader);
        ReplicaId voter = replica(cluster.followers().get(0));
        long later = term(leader) + 5;
        cluster.network()
                .drop(m -> m instanceof TimeoutNow
                        || m instanceof PreVote && !m.from().equals(self));
        CapturedReply<Long> reply = cluster.transfer(leader, null);
        cluster.run(HEARTBEAT);
        assertThat(reply.isAnswered()).isFalse();

        cluster.deliver(requestVote(voter, self, later, 1, 0, true));
        cluster.await(
                "the original leader leads again",
                4 * LONGEST_TIMEOUT,
                () -> cluster.world().leader() == leader && term(leader) > later);
        assertThat(reply.refusal()).isEqualTo(Reason.UNSAFE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void transferIsRefusedOnlyIfItCannotHappenLater(boolean targetIsBehind) {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        SimNode target = cluster.followers().get(0);
        target.pause();
        if (targetIsBehind) {
            cluster.write();
        }
        CapturedReply<Long> reply = cluster.transfer(leader, target.id());
        cluster.await("the leader gives up", 2 * ELECTION_TIMEOUT, reply::isAnswered);
        target.resume();
        cluster.run(LONGEST_TIMEOUT);
        assertThat(reply.refusal()).isEqualTo(targetIsBehind ? Reason.UNSAFE : Reason.UNKNOWN);
        assertThat(cluster.leader()).isSameAs(targetIsBehind ? leader : target);
    }
}
