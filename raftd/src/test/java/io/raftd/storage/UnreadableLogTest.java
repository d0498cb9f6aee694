package io.raftd.storage;

import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.storage.TestDirectory.FIRST;
import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.N2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.acceptance.Case;
import io.raftd.kv.KeyValueStore;
import io.raftd.node.NewNodeOptions;
import io.raftd.node.Node;
import io.raftd.node.NodeOptions;
import io.raftd.node.SnapshotPolicy;
import io.raftd.node.StateBudget;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Ports;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.node.port.Transport;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.AppendRejected;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.log.SegmentHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a leader that must read old entries from disk for a lagging follower. If the read fails,
 * the leader must shut down without sending entries.
 */
class UnreadableLogTest {
    private static final long ELECTION_TIMEOUT = 1_000_000_000;
    private static final ReplicaId N3 = new ReplicaId("n3", new UUID(3, 3));

    private final CrashableFiles files = new CrashableFiles();
    private final ReplicaId self = bootstrap();
    private final List<Message> sent = new ArrayList<>();
    private final List<Input> completed = new ArrayList<>();
    private final Node node = start();

    /**
     * Initializes the data directory with a three-node configuration and entries 2 to 21 in term 1.
     * Returns this replica's id.
     */
    private ReplicaId bootstrap() {
        Opened initial = TestDirectory.open(files);
        ReplicaId replica = initial.recovered().self();
        Configuration three = Configuration.of(List.of(
                new Member(replica, "n1:7000"),
                new Member(N2, "n2:7000"),
                new Member(N3, "n3:7000")));
        Entry genesis = Entry.genesis(CLUSTER, three, 0);
        initial.storage().form(CLUSTER, genesis);
        initial.storage()
                .persist(TestRecords.write(
                        new HardState(1, null), TestRecords.entries(genesis, 1, 20, 100)));
        initial.storage().close();
        return replica;
    }

    private Node start() {
        Opened opened = TestDirectory.open(files);
        Ports ports = new Ports(
                opened.storage(),
                opened.storage(),
                opened.storage(),
                opened.storage().snapshots(),
                new RecordingTransport(),
                new KeyValueStore(),
                Runnable::run,
                Runnable::run,
                Runnable::run,
                Runnable::run,
                completed::add,
                () -> new UUID(4, 4),
                event -> {});
        NodeOptions options = NewNodeOptions.of(
                "n1:7000",
                List.of(),
                Settings.of(ELECTION_TIMEOUT, ELECTION_TIMEOUT / 10),
                1 << 20,
                SnapshotPolicy.DEFAULT,
                PeerCapabilities.THIS_RELEASE,
                StateBudget.UNLIMITED);
        return new Node(opened.recovered(), options, bound -> 0, ports, 0);
    }

    private final class RecordingTransport implements Transport {
        @Override
        public void connect(List<Member> peers) {}

        @Override
        public void send(Message message) {
            sent.add(message);
        }

        @Override
        public void send(String address, BootstrapMessage message) {}

        @Override
        public List<Member> connections() {
            return List.of();
        }

        @Override
        public String moved(ReplicaId replica, String address) {
            return "no connections";
        }

        @Override
        public void flush() {}
    }

    /** Delivers a message and runs the node until all of its disk operations have completed. */
    private void turn(Message message) {
        node.offer(new Input.Received(message));
        do {
            List.copyOf(completed).forEach(node::offer);
            completed.clear();
            node.turn(ELECTION_TIMEOUT, 0);
        } while (!completed.isEmpty());
    }

    private void lead() {
        node.turn(ELECTION_TIMEOUT, 0);
        turn(new PreVoteReply(N2, self, 1, 2, VoteReason.GRANTED));
        turn(new VoteReply(N2, self, 2, VoteReason.GRANTED));
        assertThat(node.status().role()).isEqualTo(RoleName.LEADER);
    }

    /** The follower's log ends at entry 5, and the leader's log file is missing or corrupt. */
    @Case("S21")
    @ParameterizedTest
    @EnumSource(names = {"FAILED", "CORRUPT"})
    void leaderWithUnreadableLogStopsWithoutSendingEntries(Kind kind) {
        lead();
        turn(new AppendRejected(N2, self, 2, 21, 5, 1, 0));
        if (kind == Kind.FAILED) {
            files.remove(FIRST);
        } else {
            byte[] segment = files.bytes(FIRST);
            segment[SegmentHeader.BYTES + 10 * (Entry.HEADER + 100)] ^= 1;
        }
        sent.clear();
        StorageFailure failure = catchThrowableOfType(
                StorageFailure.class, () -> turn(appendReply(N2, self, 2, 5, 0)));

        assertThat(failure.kind()).isEqualTo(kind);
        assertThat(sent)
                .filteredOn(AppendEntries.class::isInstance)
                .allMatch(m -> ((AppendEntries) m).entries().isEmpty());
    }

    /**
     * Repeats the test above with a readable log, to show that the leader then sends the entries.
     */
    @Test
    void leaderReadsLogForLaggingFollower() {
        lead();
        turn(new AppendRejected(N2, self, 2, 21, 5, 1, 0));
        sent.clear();
        turn(appendReply(N2, self, 2, 5, 0));
        assertThat(sent)
                .filteredOn(m -> m instanceof AppendEntries a && a.to().equals(N2))
                .flatExtracting(m -> ((AppendEntries) m).entries())
                .extracting(Entry::index)
                .containsExactlyElementsOf(LongStream.rangeClosed(6, 22).boxed().toList());
    }
}
