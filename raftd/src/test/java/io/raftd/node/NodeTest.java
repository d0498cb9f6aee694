package io.raftd.node;

import static io.raftd.raft.PlainMessages.appendEntries;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.NodeOptions.Listed;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Ports;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectories;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.DataDirectory.Options;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how a {@link Node} handles requests and disk faults as the leader of a one-node cluster.
 */
class NodeTest {
    private static final long SECOND = 1_000_000_000;
    private static final byte[] KEY = {'k'};
    private static final ReplicaId NON_MEMBER = new ReplicaId("n2", new UUID(2, 2));

    /** These settings make the node apply only one entry per turn of its event loop. */
    private static final Settings SETTINGS =
            new Settings(SECOND, SECOND / 10, 1 << 20, 1 << 20, 1 << 20, 1);

    private final CrashableFiles files = new CrashableFiles();
    private final Opened opened = open(files);
    private final ArrayDeque<Runnable> disk = new ArrayDeque<>();
    private final ArrayDeque<Input> completed = new ArrayDeque<>();
    private final List<Object> answers = new ArrayList<>();
    private final Node node = new Node(
            opened.recovered(),
            NewNodeOptions.of(
                    "here:1",
                    List.of(new Listed("n1", "here:1")),
                    SETTINGS,
                    1000,
                    SnapshotPolicy.DEFAULT,
                    PeerCapabilities.THIS_RELEASE,
                    StateBudget.UNLIMITED),
            bound -> 0,
            new Ports(
                    opened.storage(),
                    opened.storage(),
                    opened.storage(),
                    new NoSnapshots(),
                    new ManualPorts.NoTransport(),
                    new KeyValueStore(),
                    disk::add,
                    disk::add,
                    disk::add,
                    disk::add,
                    completed::add,
                    UUID::randomUUID,
                    event -> {}),
            0);
    private long now;
    private long sequence;

    /** Adds the answer to {@link #answers}. */
    private class RecordingReply<T> implements Reply<T> {
        @Override
        public void done(T value) {
            answers.add(value);
        }

        @Override
        public void refused(Refusal refusal) {
            answers.add(refusal.reason());
        }
    }

    private static Opened open(CrashableFiles files) {
        return DataDirectories.open(files, "n1", new Options(64 << 10), UUID::randomUUID);
    }

    @BeforeEach
    void lead() {
        for (int i = 0; i < 20; i++) {
            now = Math.max(now, node.nextTurn());
            turn();
            runDiskJobs();
        }
        assertThat(node.status().role()).isEqualTo(RoleName.LEADER);
        assertThat(node.status().log().appliedIndex()).isEqualTo(3);
    }

    private void turn() {
        completed.forEach(node::offer);
        completed.clear();
        node.turn(now, 0);
    }

    /** Runs all queued disk jobs. */
    private void runDiskJobs() {
        while (!disk.isEmpty()) {
            disk.remove().run();
        }
    }

    /** Proposes a put whose value has the given size. If the size is 0, proposes an increment. */
    private void propose(int bytes) {
        propose("client", bytes, 0, new RecordingReply<>());
    }

    /** Proposes a put, and adds its client to {@link #answers} when it succeeds. */
    private void propose(String client, int bytes, long visits) {
        propose(client, bytes, visits, named(client));
    }

    private Reply<Result> named(String client) {
        return new RecordingReply<>() {
            @Override
            public void done(Result result) {
                answers.add(client);
            }
        };
    }

    private void propose(String client, int bytes, long visits, Reply<Result> reply) {
        SessionStamp stamp = new SessionStamp(new UUID(1, 1), ++sequence, 1, 0);
        Command command =
                bytes == 0 ? new Command.Increment(KEY, 1) : new Command.Put(KEY, new byte[bytes]);
        node.offer(new Input.Propose(
                CommandCodec.encode(new Proposal(stamp, command)), visits, client, 0, reply));
    }

    private void increment() {
        propose(0);
    }

    @Case({"S2", "S18"})
    @Test
    void aWriteIsAnsweredWhenItIsOnTheDisk() {
        increment();
        turn();
        turn();
        assertThat(answers).isEmpty();
        runDiskJobs();
        turn();
        assertThat(answers).hasSize(1);
        assertThat(open(files.powerLost()).recovered().log().lastIndex()).isEqualTo(4);
    }

    @Case("S35")
    @Test
    void aReadWaitsUntilItsIndexIsApplied() {
        for (int i = 0; i < 5; i++) {
            increment();
        }
        turn();
        runDiskJobs();
        node.offer(
                new Input.Read(new Query.Get(KEY), false, new RecordingReply<>(), Runnable::run));
        for (int applied = 4; applied < 8; applied++) {
            turn();
            assertThat(node.status().log().commitIndex()).isEqualTo(8);
            assertThat(node.status().log().appliedIndex()).isEqualTo(applied);
            assertThat(answers).hasSize(applied - 3);
        }
        turn();
        assertThat(answers).hasSize(6);
        Item item = ((QueryResult.Got) answers.get(5)).item();
        assertThat(item).isNotNull();
        assertThat(item.value()).isEqualTo("5".getBytes(US_ASCII));
    }

    @Case("S8")
    @Test
    void writeOutcomeIsUnknownIfLeaderIsDeposed() {
        increment();
        turn();
        node.offer(new Input.Received(
                appendEntries(NON_MEMBER, node.status().self(), 9, 2, 1, 2, 0, 0, List.of())));
        turn();
        assertThat(answers).containsExactly(Reason.UNKNOWN);
    }

    @Case("S41")
    @Test
    void diskFailureIsRethrownOnEventLoop() {
        files.faults().watch((operation, file) -> {
            if (operation == Operation.FSYNC) {
                throw new IOException("Input/output error");
            }
        });
        increment();
        turn();
        runDiskJobs();
        assertThatThrownBy(this::turn).isInstanceOf(StorageFailure.class);
        assertThat(answers).isEmpty();
    }

    @Case("S42")
    @Test
    void refusesCommandsWhileDiskIsFull() {
        files.space().limit(files.used());
        for (int i = 0; i < 100 && !node.status().alarms().full(); i++) {
            propose(900);
            turn();
            runDiskJobs();
            turn();
        }
        assertThat(node.status().alarms().full()).isTrue();
        assertThat(answers).doesNotContain(Reason.NO_SPACE);
        increment();
        turn();
        assertThat(answers).last().isEqualTo(Reason.NO_SPACE);
        files.space().limit(Long.MAX_VALUE);
        now += SECOND / 5;
        turn();
        runDiskJobs();
        assertThat(node.status().alarms().full()).isFalse();
    }

    /** Returns a dry-run request to add n2 as a learner. */
    private Input.ChangeMembers dryRun() {
        return new Input.ChangeMembers(
                new MembershipChange.AddLearner(new Member(NON_MEMBER, "there:1"), false, 0, false),
                null,
                true,
                false,
                new RecordingReply<>());
    }

    @Test
    void plansMembershipChangeAfterLeadershipIsConfirmed() {
        node.offer(dryRun());
        turn();
        assertThat(answers).isEmpty();
        assertThat(node.nextTurn()).isEqualTo(now);
        turn();
        assertThat(node.nextTurn()).isGreaterThan(now);
        MembershipOutcome outcome = (MembershipOutcome) answers.get(0);
        assertThat(outcome.index()).isEqualTo(1);
        assertThat(outcome.configuration().current().learners())
                .containsExactly(new Member(NON_MEMBER, "there:1"));
        assertThat(node.status().membership().index()).isEqualTo(1);
    }

    @Test
    void followerRefusesMembershipChange() {
        node.offer(dryRun());
        node.offer(new Input.Received(
                appendEntries(NON_MEMBER, node.status().self(), 9, 2, 1, 2, 0, 0, List.of())));
        node.offer(dryRun());
        turn();
        assertThat(answers).as("answer to the second request").containsExactly(Reason.NOT_LEADER);
    }

    private void finish() {
        for (int i = 0; i < 20; i++) {
            turn();
            runDiskJobs();
        }
    }

    @Test
    void smallWriteWaitsForOneTurnOfAnUploader() {
        for (int i = 0; i < 3; i++) {
            propose("uploader", 2000, 0);
        }
        propose("bystander", 1, 0);
        turn();
        assertThat(node.status().log().lastIndex())
                .as("one command fills the inbox")
                .isEqualTo(4);
        finish();
        assertThat(answers).containsExactly("uploader", "bystander", "uploader", "uploader");
    }

    @Test
    void waitingWriteOfAClientThatHasGoneIsDropped() {
        propose("uploader", 2000, 0);
        propose("gone", 2000, 0, new RecordingReply<>() {
            @Override
            public boolean isAbandoned() {
                return true;
            }
        });
        finish();
        assertThat(node.status().log().lastIndex()).isEqualTo(4);
    }

    @Test
    void costlyCommandsDoNotQueueUpBeforeCheapOnes() {
        propose("deleter", 1, 1_000_000);
        propose("deleter", 1, 1_000_000);
        propose("bystander", 1, 10);
        finish();
        assertThat(answers).containsExactly("deleter", "bystander", "deleter");
    }

    /** Commands of such a cost leave the queue strictly by their age. */
    @Test
    void commandKeepsTheLeadThatItHadAtAFollower() {
        propose("first", 1, 1_000_000);
        propose("local", 1, 1_000_000);
        SessionStamp stamp = new SessionStamp(new UUID(2, 2), 1, 1, 0);
        byte[] command = CommandCodec.encode(new Proposal(stamp, new Command.Increment(KEY, 1)));
        node.offer(new Input.Propose(command, 1_000_000, "forwarded", SECOND, named("forwarded")));
        finish();
        assertThat(answers).containsExactly("first", "forwarded", "local");
    }

    @Test
    void urgentCommandPassesAFullInbox() {
        propose("uploader", 2000, 0);
        propose("uploader", 2000, 0);
        SessionStamp stamp = new SessionStamp(new UUID(2, 2), 1, 1, 0);
        byte[] command = CommandCodec.encode(new Proposal(stamp, new Command.Increment(KEY, 1)));
        node.offer(Input.Propose.urgent(command, new RecordingReply<>()));
        turn();
        assertThat(node.status().log().lastIndex()).isEqualTo(5);
    }

    @Test
    void waitingCommandsAreRefusedWhenTheLogStandsStill() {
        propose("first", 700, 0);
        propose("second", 700, 0);
        for (int tenths = 0; tenths < 25; tenths++) {
            turn();
            assertThat(answers).hasSize(tenths > 20 ? 1 : 0);
            now += SECOND / 10;
        }
        finish();
        assertThat(answers).containsExactly(Reason.BUSY, "first");
    }
}
