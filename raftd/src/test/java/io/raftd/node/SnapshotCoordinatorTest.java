package io.raftd.node;

import static io.raftd.raft.PlainMessages.appendEntries;
import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.Raft;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.raft.model.StoredState;
import io.raftd.raft.model.VoteReason;
import io.raftd.raft.model.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how node n1 of a three-node cluster takes, sends and receives snapshots. Each test controls
 * when disk jobs and background jobs run.
 */
class SnapshotCoordinatorTest {
    private static final long SECOND = 1_000_000_000;
    private static final ReplicaId N1 = new ReplicaId("n1", new UUID(1, 1));
    private static final ReplicaId N2 = new ReplicaId("n2", new UUID(2, 1));
    private static final ReplicaId N3 = new ReplicaId("n3", new UUID(3, 1));
    private static final Configuration MEMBERS = Configuration.of(
            List.of(new Member(N1, "n1:1"), new Member(N2, "n2:1"), new Member(N3, "n3:1")));
    private static final Entry GENESIS = Entry.genesis(new UUID(7, 7), MEMBERS, 0);

    /** With these settings, the log keeps no entries that a snapshot covers. */
    private static final Settings SETTINGS =
            new Settings(SECOND, SECOND / 10, 1000, 10_000, 10_000, 10_000, 100, 0);

    private final ManualPorts ports = new ManualPorts();
    private final FakeSnapshots snapshots = new FakeSnapshots();
    private final IndexOnlyMachine own = new IndexOnlyMachine();
    private final Raft n1 = core(N1);
    private final AppliedState machine = new AppliedState(own, 0);
    private final SnapshotCoordinator coordinator = new SnapshotCoordinator(
            ports.ports(snapshots, own),
            n1,
            machine,
            SnapshotPolicy.DEFAULT,
            new FileUpload(N1.node(), null, ports.ports(snapshots, own), SECOND, 0));
    private @Nullable Write unwritten;
    private long time;

    /**
     * A snapshot store that records the calls made to it. By default, it reports an incoming
     * snapshot as complete after the first chunk.
     */
    private static final class FakeSnapshots extends NoSnapshots {
        final IndexOnlyMachine installed = new IndexOnlyMachine();
        final List<Snapshot> written = new ArrayList<>();
        List<Snapshot> retained = List.of();
        final List<Snapshot> verified = new ArrayList<>();
        int deletions;
        boolean failing;
        boolean damaged;
        boolean keptArchive;

        /** The number of bytes to report as received, or null for the whole snapshot. */
        @Nullable
        Long receivedBytes;

        private void mayFail() throws IOException {
            if (failing) {
                throw new IOException("Input/output error");
            }
        }

        @Override
        public Snapshot write(SnapshotPoint point, StateMachine.View state) throws IOException {
            mayFail();
            Snapshot taken = new Snapshot(point, 10, "d" + point.index());
            written.add(taken);
            return taken;
        }

        @Override
        public byte[] read(Snapshot snapshot, long offset, int maxBytes) throws IOException {
            mayFail();
            return new byte[10];
        }

        @Override
        public Unstored measure(SnapshotPoint point, StateMachine.View state) throws IOException {
            throw new AssertionError("no file is lost");
        }

        @Override
        public void verify(Snapshot snapshot) throws IOException {
            verified.add(snapshot);
            if (damaged) {
                throw new IOException("flipped");
            }
        }

        @Override
        public long staged(Snapshot snapshot) throws IOException {
            mayFail();
            return receivedBytes == null ? snapshot.bytes() : receivedBytes;
        }

        @Override
        public long stage(Snapshot snapshot, long offset, byte[] bytes) throws IOException {
            return staged(snapshot);
        }

        @Override
        public StateMachine load(Snapshot snapshot, StateMachine reader) {
            return installed;
        }

        @Override
        public boolean install(Snapshot snapshot, StateMachine reader, boolean wasRight)
                throws IOException {
            mayFail();
            keptArchive = wasRight;
            return true;
        }

        @Override
        public void retain(List<Snapshot> some) throws IOException {
            deletions++;
            mayFail();
            retained = some;
        }
    }

    private static final class RecordingReply implements Reply<Snapshot> {
        @Nullable
        Snapshot snapshot;

        String problem = "";
        boolean expired;

        @Override
        public boolean isAnswered() {
            return expired;
        }

        @Override
        public void done(Snapshot value) {
            snapshot = value;
        }

        @Override
        public void refused(Refusal refusal) {
            problem = refusal.message();
        }
    }

    private static Raft core(ReplicaId self) {
        return new Raft(
                self,
                SETTINGS,
                bound -> 0,
                new StoredState(HardState.NONE, null, LogSummary.of(GENESIS)),
                0);
    }

    /** Runs n1 until it has applied all committed entries. Writes to the log stay pending. */
    private void turns() {
        do {
            Ready ready = n1.ready(true);
            unwritten = ready.write() == null ? unwritten : ready.write();
            ready.fetches().forEach(f -> n1.fetched(f, List.of(GENESIS)));
            for (Entry e : ready.committed()) {
                machine.apply(List.of(e), new WorkBudget(1), (applied, result) -> {});
                coordinator.applied(e);
            }
            coordinator.execute(ready, time);
        } while (n1.hasMoreToApply());
    }

    private void persist() {
        if (unwritten != null) {
            n1.persisted(unwritten.id());
            unwritten = null;
        }
    }

    private void background() {
        ports.runJobs();
        ports.deliverResults();
    }

    private AppendEntries append(Entry second, long commit) {
        return appendEntries(N2, N1, 1, 1, 0, commit, 0, 0, List.of(second));
    }

    /** Returns the entry at index 2, which n2 appends when it becomes the leader of term 1. */
    private static Entry second() {
        Raft n2 = core(N2);
        n2.step(timeoutNow(N3, N2, 0));
        n2.persisted(requireNonNull(n2.ready(true).write()).id());
        n2.step(new Message.VoteReply(N3, N2, 1, VoteReason.GRANTED));
        return requireNonNull(n2.ready(true).write()).entries().get(0);
    }

    private static Snapshot snapshotAt(Entry e) {
        return new Snapshot(
                new SnapshotPoint(e.index(), e.term(), e.crc(), 0, 0, 1, MEMBERS), 10, "d");
    }

    /**
     * If the snapshot were written before the log, a crash could leave a snapshot whose term is
     * newer than the stored term.
     */
    @Case("S25")
    @Test
    void aSnapshotIsWrittenOnceItsIndexIsOnTheDisk() {
        RecordingReply reply = new RecordingReply();
        n1.step(append(second(), 2));
        turns();
        assertThat(machine.applied()).isEqualTo(2);
        coordinator.take(new Input.TakeSnapshot(reply));
        turns();
        background();
        assertThat(snapshots.written).isEmpty();
        persist();
        turns();
        background();
        assertThat(snapshots.written).hasSize(1);
        assertThat(reply.snapshot).isEqualTo(snapshots.written.get(0)).isEqualTo(n1.snapshot());
    }

    /** Asks for a snapshot at index 2, without running the background jobs. */
    private RecordingReply ask() {
        n1.step(append(second(), 2));
        turns();
        persist();
        RecordingReply reply = new RecordingReply();
        coordinator.take(new Input.TakeSnapshot(2, reply));
        turns();
        return reply;
    }

    @Case("S60/ends")
    @Test
    void failedDeletionOfOldSnapshotsIsReportedAndRepeatedEverMoreSlowly() {
        RecordingReply reply = ask();
        background();
        snapshots.failing = true;
        snapshots.deletions = 0;
        for (int second = 0; second < 60; second++) {
            turns();
            background();
            time += SECOND;
        }
        assertThat(coordinator.deletionProblem())
                .isEqualTo("cannot delete old snapshots: Input/output error");
        assertThat(coordinator.problem()).isNull();
        assertThat(snapshots.deletions).isEqualTo(8);

        snapshots.failing = false;
        time += 300 * SECOND;
        turns();
        background();
        assertThat(snapshots.retained).containsExactly(reply.snapshot);
        assertThat(coordinator.deletionProblem()).isNull();
    }

    @Test
    void quietNodeTakesNoEarlySnapshotThatItsDiskOrItsArchiveCannotHold() {
        Entry entry = second();
        n1.step(append(entry, 2));
        turns();
        persist();
        for (int i = 0; i < 300_000; i++) {
            coordinator.applied(entry);
        }
        DiskPlan.Usage used = new DiskPlan.Usage(80 << 20, 0, 0, 0, 0, 0);
        time += 60 * SECOND;
        for (int freeMib : List.of(45, 300)) {
            ports.plan = new DiskPlan((long) freeMib << 20, used, 70 << 20);
            turns();
            background();
            assertThat(snapshots.written).as("with %d MiB free", freeMib).isEmpty();
        }

        ports.plan = new DiskPlan(500 << 20, used, 70 << 20);
        turns();
        background();
        assertThat(snapshots.written).hasSize(1);
    }

    @Test
    void retriesJoinTheWriteOrTheVerificationInProgress() {
        for (int verifications = 0; verifications < 3; verifications++) {
            ask().expired = true;
            RecordingReply retry = ask();
            background();
            assertThat(snapshots.written).containsExactly(retry.snapshot);
            assertThat(snapshots.verified).hasSize(verifications);
        }
    }

    @Test
    void outcomeBetweenTwoAttemptsIsKeptForOneRetry() {
        ask().expired = true;
        background();
        assertThat(ask().snapshot).isNotNull();
        ask().expired = true;
        background();
        assertThat(snapshots.verified).hasSize(1);
        time += SnapshotWaiters.RETRY_TIME;
        assertThat(ask().snapshot).as("a late request waits for a verification").isNull();
    }

    @Test
    void retryLearnsThatTheWriteHasFailed() {
        snapshots.failing = true;
        ask().expired = true;
        RecordingReply retry = ask();
        background();
        assertThat(retry.problem).contains("Input/output error");
        ask().expired = true;
        background();
        assertThat(ask().problem).contains("Input/output error");
    }

    /** Sends a snapshot from n2 to n1. Runs the background job, but does not deliver its result. */
    private void receive(Snapshot snapshot) {
        receive(snapshot, 0);
    }

    private void receive(Snapshot snapshot, long priorDigest) {
        n1.step(append(second(), 1));
        turns();
        persist();
        n1.step(new Message.InstallSnapshot(N2, N1, 1, snapshot, 0, new byte[10], 0, priorDigest));
        turns();
        ports.runJobs();
    }

    @Test
    void estimatesRemainingTimeFromTransferRate() {
        Snapshot coming = snapshotAt(second());
        snapshots.receivedBytes = 2L;
        receive(coming);
        ports.deliverResults();
        assertThat(coordinator.status().incoming())
                .isEqualTo(new NodeStatus.SnapshotProgress(coming, 2, 10, null));
        time = SECOND;
        snapshots.receivedBytes = 6L;
        receive(coming);
        ports.deliverResults();
        assertThat(coordinator.status().incoming())
                .isEqualTo(new NodeStatus.SnapshotProgress(coming, 6, 10, 1000L));
        snapshots.receivedBytes = null;
        receive(coming);
        ports.deliverResults();
        assertThat(coordinator.status().incoming()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false", "0, false"})
    void keepsArchiveOnlyIfTheLeaderHadTheSameState(long leadersDigest, boolean kept) {
        receive(snapshotAt(second()), leadersDigest);
        assertThat(machine.appliedDigest()).isEqualTo(1);
        assertThat(snapshots.keptArchive).isEqualTo(kept);
    }

    @Test
    void installsStateOfReceivedSnapshot() {
        receive(snapshotAt(second()));
        ports.deliverResults();
        assertThat(machine.isLoading()).isTrue();
        ports.runJobs();
        ports.deliverResults();
        assertThat(machine.state()).isSameAs(snapshots.installed);
        assertThat(machine.applied()).isEqualTo(2);
        assertThat(machine.last()).isNull();
    }

    @Case("S22")
    @Test
    void ignoresSnapshotWhoseIndexIsAlreadyApplied() {
        receive(snapshotAt(second()));
        n1.step(append(second(), 2));
        turns();
        assertThat(machine.applied()).isEqualTo(2);
        ports.deliverResults();
        assertThat(machine.state()).isSameAs(own);
        assertThat(machine.last()).isEqualTo(second());
        assertThat(n1.snapshot()).isNull();
    }

    @Test
    void acceptsResentChunkAfterWriteFailure() {
        snapshots.failing = true;
        receive(snapshotAt(second()));
        ports.deliverResults();
        assertThat(coordinator.problem()).contains("Input/output error");
        snapshots.failing = false;
        receive(snapshotAt(second()));
        ports.deliverResults();
        assertThat(machine.isLoading()).isTrue();
        ports.runJobs();
        ports.deliverResults();
        assertThat(machine.state()).isSameAs(snapshots.installed);
        assertThat(coordinator.problem()).isNull();
    }

    /**
     * Commits up to {@code index} with an acknowledgement from n2, and takes a snapshot on leader
     * n1.
     */
    private Snapshot take(long index) {
        turns();
        persist();
        n1.step(appendReply(N2, N1, 1, index, 0));
        turns();
        assertThat(machine.applied()).isEqualTo(index);
        coordinator.take(new Input.TakeSnapshot(new RecordingReply()));
        turns();
        background();
        turns();
        background();
        return requireNonNull(n1.snapshot());
    }

    /**
     * Elects n1, starts sending a snapshot to n3, and takes a second snapshot. Returns both
     * snapshots.
     */
    private List<Snapshot> sendOneAndTakeAnother() {
        n1.step(timeoutNow(N2, N1, 0));
        turns();
        persist();
        n1.step(new Message.VoteReply(N2, N1, 1, VoteReason.GRANTED));
        turns();
        n1.advance(SECOND / 2, 0);
        n1.step(appendReply(N2, N1, 1, 1, 0));
        n1.advance(SECOND, 0);
        Snapshot first = take(2);
        n1.step(new Message.AppendRejected(N3, N1, 1, 2, 1, 0, 0));
        turns();
        assertThat(n1.snapshotsInUse()).containsExactly(first);
        n1.propose(List.of(new byte[] {1}));
        return List.of(first, take(3));
    }

    @Case("S20/compaction")
    @Test
    void keepsSnapshotWhileSendingIt() {
        List<Snapshot> both = sendOneAndTakeAnother();
        assertThat(snapshots.retained).containsExactlyElementsOf(both);
    }

    /** Makes n3 ask for the snapshot's bytes from {@code offset} on. */
    private void asksFrom(long offset) {
        n1.step(new Message.InstallReply(N3, N1, 1, 2, 1, offset, 10, false));
        turns();
        background();
        turns();
    }

    @Test
    void verifiesSnapshotBeforeResendingIt() {
        Snapshot first = sendOneAndTakeAnother().get(0);
        asksFrom(0);
        asksFrom(5);
        assertThat(snapshots.verified).isEmpty();
        asksFrom(0);
        assertThat(snapshots.verified).containsExactly(first);
        assertThat(n1.snapshotsInUse()).containsExactly(first);
    }

    @Test
    void damagedSnapshotIsSentOnlyAfterItWasWrittenAgain() {
        Snapshot newest = sendOneAndTakeAnother().get(1);
        asksFrom(0);
        snapshots.damaged = true;
        asksFrom(0);
        assertThat(coordinator.status().damage())
                .as("only an old one is damaged")
                .isEmpty();
        assertThat(n1.snapshotsInUse()).containsExactly(newest);

        for (int attempt = 0; attempt < 2; attempt++) {
            n1.step(new Message.InstallReply(N3, N1, 1, newest.index(), 1, 0, 10, false));
            turns();
            background();
        }
        assertThat(coordinator.status().damage()).isEqualTo("flipped");
        turns();
        background();

        assertThat(snapshots.written).endsWith(newest, newest);
        assertThat(coordinator.status().damage())
                .isEqualTo("flipped; a new snapshot has replaced it");
    }

    @Test
    void switchesToNewestSnapshotAfterReadFailure() {
        List<Snapshot> both = sendOneAndTakeAnother();
        snapshots.failing = true;
        n1.step(new Message.InstallReply(N3, N1, 1, 2, 1, 0, 0, false));
        turns();
        background();
        turns();
        assertThat(n1.snapshotsInUse()).containsExactly(both.get(1));
    }
}
