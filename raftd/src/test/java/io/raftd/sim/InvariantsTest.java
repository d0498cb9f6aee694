package io.raftd.sim;

import static io.raftd.raft.PlainMessages.requestVote;
import static io.raftd.sim.SimPlan.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.NodeStatus;
import io.raftd.node.NodeStatus.LogPosition;
import io.raftd.node.NodeStatus.Peer;
import io.raftd.node.NodeStatus.PendingWork;
import io.raftd.node.port.Input;
import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.Backlog;
import io.raftd.raft.Pace;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import io.raftd.raft.model.Write;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the simulator detects violations of its invariants. Each test starts an idle cluster,
 * then passes forged events to {@link Invariants}.
 */
class InvariantsTest {
    private final Simulator world = new Simulator(SimPlan.calm(1, 3));
    private final Invariants invariants = world.invariants();

    @BeforeEach
    void start() {
        world.start();
        world.settle();
        world.run(SECOND);
    }

    private NodeStatus leader() {
        return requireNonNull(requireNonNull(world.leader()).status());
    }

    private NodeStatus follower() {
        SimNode node = world.nodes().stream()
                .filter(n -> n != world.leader())
                .findFirst()
                .orElseThrow();
        return requireNonNull(node.status());
    }

    private static NodeStatus with(NodeStatus s, long term, LogPosition log) {
        return with(s, term, log, List.of(), s.pending());
    }

    private static NodeStatus with(
            NodeStatus s, long term, LogPosition log, List<Peer> peers, PendingWork pending) {
        return new NodeStatus(
                s.self(),
                s.address(),
                s.state(),
                s.cluster(),
                new NodeStatus.Leadership(
                        s.role(),
                        term,
                        term == s.term() ? s.leadership().votedFor() : null,
                        s.leader(),
                        s.leadership().priority()),
                log,
                new NodeStatus.Membership(
                        s.membership().index(),
                        s.membership().configuration(),
                        peers,
                        s.membership().capabilities()),
                s.snapshots(),
                s.machine(),
                s.alarms(),
                pending,
                NodeStatus.Lifecycle.MANUAL);
    }

    /** Each row exceeds one of the default limits. */
    @ParameterizedTest
    @CsvSource({
        "bytes of commands,     5000,        0,        0,  0, 0,       0",
        "bytes before the disk,    0, 10000000,        0,  0, 0,       0",
        "bytes of the tail,        0,        0, 33554433,  0, 0,       0",
        "messages held,            0,        0,        0, 46, 0,       0",
        "fetches,                  0,        0,        0,  0, 4,       0",
        "bytes in flight,          0,        0,        0,  0, 0, 9437185",
    })
    void detectsExceededMemoryBound(
            String what,
            long commands,
            long undurable,
            long tail,
            int held,
            int fetches,
            long inFlight) {
        NodeStatus s = leader();
        PendingWork pending =
                new PendingWork(commands, 0, new Backlog(undurable, tail, held, fetches));
        List<Peer> peers = List.of(new Peer(
                follower().self(), 1, 0L, true, inFlight, null, new Pace(0L, 0, 2_000_000_000L)));
        assertThatThrownBy(() -> invariants.turned(with(s, s.term(), s.log(), peers, pending)))
                .hasMessageContaining("Bounds: ")
                .hasMessageContaining(what);
    }

    @Test
    void detectsLeaderThatDropsAnEntry() {
        NodeStatus status = leader();
        LogPosition log = status.log();
        LogPosition longer = new LogPosition(
                log.firstIndex(),
                log.lastIndex() + 1,
                log.lastTerm(),
                log.durableIndex(),
                log.commitIndex(),
                log.appliedIndex());
        invariants.turned(with(status, status.term(), longer));
        assertThatThrownBy(() -> invariants.turned(with(status, status.term(), log)))
                .hasMessageContaining("Leader Append-Only");
    }

    @Test
    void detectsTermWithoutCampaign() {
        NodeStatus status = follower();
        assertThatThrownBy(() -> invariants.turned(with(status, 7, status.log())))
                .hasMessageContaining("is in term 7, the highest that anybody campaigned in is 1");
    }

    @Test
    void detectsCampaignWithoutPreVoteQuorum() {
        NodeStatus status = follower();
        ReplicaId self = status.self();
        Write vote = new Write(99, new HardState(2, self), null, List.of());
        invariants.watch(self).durableState().persist(List.of(vote), writes -> {});
        RequestVote transfer = requestVote(self, leader().self(), 2, 2, 1, true);
        invariants.sent(transfer);
        assertThatThrownBy(
                        () -> invariants.sent(requestVote(self, leader().self(), 2, 2, 1, false)))
                .hasMessageContaining("PreVote: " + self + " campaigns in term 2");
    }

    /**
     * The candidate's disk is slow. By the time the candidate sends its vote request for term 3, it
     * has already been granted a pre-vote for term 4.
     */
    @Test
    void acceptsDelayedVoteRequestWithItsOwnPreVotes() {
        ReplicaId self = follower().self();
        ReplicaId other = leader().self();
        Write vote = new Write(99, new HardState(3, self), null, List.of());
        invariants.watch(self).durableState().persist(List.of(vote), writes -> {});
        invariants.sent(new PreVoteReply(other, self, 1, 3, VoteReason.GRANTED));
        invariants.sent(new PreVoteReply(other, self, 1, 4, VoteReason.GRANTED));
        invariants.sent(requestVote(self, other, 3, 2, 1, false));
    }

    @Test
    void detectsVoteByRebuildingReplica() {
        ReplicaId self = follower().self();
        ReplicaId other = leader().self();
        invariants.sent(new PreVoteReply(self, other, 1, 2, VoteReason.GRANTED));
        invariants.watch(self).durableState().dropLog();
        invariants.sent(new PreVoteReply(self, other, 1, 2, VoteReason.REBUILDING));
        assertThatThrownBy(() ->
                        invariants.sent(new PreVoteReply(self, other, 1, 2, VoteReason.GRANTED)))
                .hasMessageContaining("has lost its log, and sends PreVoteReply");
    }

    /**
     * The replica has lost its log. It reports the log as rebuilt while committed entries are still
     * missing.
     */
    @Test
    void detectsRebuildThatFinishesTooEarly() {
        SimNode node = world.node(follower().self().node());
        ReplicaId self = follower().self();
        node.kill();
        DurableState disk = invariants.watch(self).durableState();
        disk.dropLog();
        HardState hardState = disk.hardState();
        disk.recovered(
                new RecoveredState(
                        self, leader().cluster(), hardState, null, LogSummary.empty(0), true),
                List.of());
        Write done = new Write(1, null, null, List.of(), false);
        assertThatThrownBy(() -> disk.persist(List.of(done), writes -> {}))
                .hasMessageContaining("counts as rebuilt, and lacks the committed");
    }

    @Test
    void detectsWriteThatTakesEffectTwice() {
        SessionStamp stamp = new SessionStamp(new UUID(1, 2), 1, 1, 0);
        byte[] command = CommandCodec.encode(
                new Proposal(stamp, new Command.Increment("k".getBytes(UTF_8), 1)));
        SimNode node = requireNonNull(world.leader());
        CapturedReply<Result> reply = new CapturedReply<>();
        node.offer(new Input.Propose(command, reply));
        world.await("the write succeeds", SECOND, () -> reply.value() != null);
        long index = requireNonNull(invariants.committedAt(command));
        Entry entry =
                requireNonNull(invariants.watch(leader().self()).durableState().at(index));

        invariants.executed(entry, Rejected.STALE);
        assertThatThrownBy(() -> invariants.executed(entry, new Written(99, true, 2)))
                .hasMessageContaining("Exactly once");
    }
}
