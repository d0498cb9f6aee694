package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.NodeOptions.Listed;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Ports;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Reply;
import io.raftd.node.port.SnapshotPart;
import io.raftd.node.port.SnapshotSendResult;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Snapshot;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectories;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.DataDirectory.Options;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.snapshot.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the node of a one-node cluster handles requests to take, read and send snapshots. */
class SnapshotInputsTest {
    private static final long SECOND = 1_000_000_000;
    private static final Settings SETTINGS =
            new Settings(SECOND, SECOND / 10, 1 << 20, 1 << 20, 1 << 20, 10);

    private final CrashableFiles files = new CrashableFiles();
    private final Opened opened =
            DataDirectories.open(files, "n1", new Options(64 << 10), UUID::randomUUID);
    private final ArrayDeque<Runnable> disk = new ArrayDeque<>();
    private final ArrayDeque<Runnable> background = new ArrayDeque<>();
    private final ArrayDeque<Runnable> reads = new ArrayDeque<>();
    private final ArrayDeque<Input> completed = new ArrayDeque<>();
    private final Node node = new Node(
            opened.recovered(),
            NewNodeOptions.of(
                    "here:1",
                    List.of(new Listed("n1", "here:1")),
                    SETTINGS,
                    1 << 20,
                    SnapshotPolicy.DEFAULT,
                    PeerCapabilities.THIS_RELEASE,
                    StateBudget.UNLIMITED),
            bound -> 0,
            new Ports(
                    opened.storage(),
                    opened.storage(),
                    opened.storage(),
                    opened.storage().snapshots(),
                    new ManualPorts.NoTransport(),
                    new KeyValueStore(),
                    disk::add,
                    background::add,
                    disk::add,
                    reads::add,
                    completed::add,
                    UUID::randomUUID,
                    event -> {}),
            0);
    private long now;
    private long sequence;

    /** Records the answers to a request. */
    private static final class Answers<T> implements Reply<T> {
        final List<T> values = new ArrayList<>();
        final List<Refusal> refusals = new ArrayList<>();

        @Override
        public void done(T value) {
            values.add(value);
        }

        @Override
        public void refused(Refusal refusal) {
            refusals.add(refusal);
        }

        T value() {
            assertThat(refusals).isEmpty();
            assertThat(values).hasSize(1);
            return values.get(0);
        }

        Refusal refusal() {
            assertThat(values).isEmpty();
            assertThat(refusals).hasSize(1);
            return refusals.get(0);
        }

        boolean isEmpty() {
            return values.isEmpty() && refusals.isEmpty();
        }
    }

    @BeforeEach
    void lead() {
        for (int i = 0; i < 20; i++) {
            now = Math.max(now, node.nextTurn());
            settle();
        }
        assertThat(node.status().log().appliedIndex()).isEqualTo(3);
    }

    private void turn() {
        List<Input> inputs = new ArrayList<>(completed);
        completed.clear();
        inputs.forEach(node::offer);
        node.turn(now, 0);
    }

    /** Runs the node and its disk until they are idle. Background jobs stay queued. */
    private void settleForeground() {
        do {
            turn();
            while (!disk.isEmpty()) {
                disk.remove().run();
            }
            while (!reads.isEmpty()) {
                reads.remove().run();
            }
        } while (!completed.isEmpty() || node.nextTurn() - now <= 0);
    }

    private void settle() {
        settleForeground();
        while (!background.isEmpty()) {
            background.remove().run();
            settleForeground();
        }
    }

    private byte[] put(int bytes) {
        SessionStamp stamp = new SessionStamp(new UUID(1, 1), ++sequence, 1, 0);
        Command put = new Command.Put(new byte[] {'k'}, new byte[bytes]);
        return CommandCodec.encode(new Proposal(stamp, put));
    }

    private void write(int bytes) {
        node.offer(new Input.Propose(put(bytes), new Answers<>()));
        settleForeground();
    }

    private Answers<Snapshot> take(long enough) {
        Answers<Snapshot> answers = new Answers<>();
        node.offer(new Input.TakeSnapshot(enough, answers));
        settleForeground();
        return answers;
    }

    private Snapshot taken() {
        Answers<Snapshot> answers = take(Long.MAX_VALUE);
        settle();
        return answers.value();
    }

    private Answers<SnapshotPart> read(Snapshot snapshot, long offset, int maxBytes) {
        return read(snapshot.index(), snapshot.term(), offset, maxBytes);
    }

    private Answers<SnapshotPart> read(long index, long term, long offset, int maxBytes) {
        Answers<SnapshotPart> answers = new Answers<>();
        node.offer(new Input.ReadSnapshot(index, term, offset, maxBytes, answers));
        settleForeground();
        return answers;
    }

    private Answers<SnapshotSendResult> send(String to, @Nullable UUID disk) {
        Answers<SnapshotSendResult> answers = new Answers<>();
        node.offer(new Input.SendSnapshot(to, disk, answers));
        settleForeground();
        return answers;
    }

    @Test
    void aSnapshotIsSentToMembersOnly() {
        assertThat(send("n1", null).refusal().reason()).isEqualTo(Reason.FAILED);
        write(10);
        Snapshot taken = taken();
        assertThat(send("n1", null).value()).isEqualTo(new SnapshotSendResult(true, taken));
        assertThat(send("n1", node.status().self().disk()).value().unchanged()).isTrue();
        assertThat(send("n1", UUID.randomUUID()).refusal().reason()).isEqualTo(Reason.NOT_FOUND);
        assertThat(send("n9", null).refusal().reason()).isEqualTo(Reason.NOT_FOUND);
    }

    private List<String> stored() {
        return files.list("snapshots");
    }

    private void writeLargeState() {
        for (byte key = 0; key <= EarlyReads.MIN_BYTES >> 19; key++) {
            SessionStamp stamp = new SessionStamp(new UUID(1, 1), ++sequence, sequence, 0);
            Command put = new Command.Put(new byte[] {key}, new byte[1 << 19]);
            node.offer(new Input.Propose(
                    CommandCodec.encode(new Proposal(stamp, put)), new Answers<>()));
            settle();
        }
    }

    private Answers<Snapshot> takeEarly() {
        Answers<Snapshot> answers = new Answers<>();
        node.offer(new Input.TakeSnapshot(node.status().log().appliedIndex(), true, answers));
        settleForeground();
        return answers;
    }

    @Test
    void largeSnapshotIsReadWhileItIsWritten() {
        writeLargeState();
        Snapshot begun = takeEarly().value();
        assertThat(begun.digest()).isEmpty();
        assertThat(takeEarly().value()).isEqualTo(begun);
        Answers<Snapshot> patient = take(begun.index());
        assertThat(patient.isEmpty()).isTrue();
        assertThat(read(begun, 0, 1).value().bytes()).isEmpty();
        assertThat(read(begun, -1, 1).refusal().reason()).isEqualTo(Reason.INVALID);
        assertThat(read(begun.index(), 99, 0, 1).refusal().reason()).isEqualTo(Reason.NOT_FOUND);

        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        files.faults().watch((operation, file) -> {
            if (operation == Operation.WRITE && file.endsWith(".snap.tmp")) {
                SnapshotPart part = read(begun, copy.size(), 1 << 20).value();
                assertThat(part.snapshot()).isEqualTo(begun);
                assertThat(part.bytes().length).isIn(0, 1 << 20);
                copy.writeBytes(part.bytes());
            }
        });
        settle();
        assertThat(copy.size()).isEqualTo(8 << 20);
        Answers<SnapshotPart> last = read(begun, copy.size(), 1 << 20);
        settle();
        SnapshotPart rest = last.value();
        copy.writeBytes(rest.bytes());
        assertThat(rest.snapshot()).isEqualTo(patient.value());
        assertThat(Arrays.mismatch(copy.toByteArray(), files.bytes("snapshots/" + stored().get(0))))
                .isEqualTo(-1);
    }

    @Test
    void abandonedSnapshotCannotBeReadToItsEnd() {
        writeLargeState();
        Snapshot begun = takeEarly().value();
        files.faults().watch((operation, file) -> {
            if (operation == Operation.FSYNC && file.endsWith(".snap.tmp")) {
                throw new IOException("Input/output error");
            }
        });
        settle();
        assertThat(read(begun, 0, 1).refusal().reason()).isEqualTo(Reason.NOT_FOUND);
    }

    @Test
    void smallSnapshotAndReplacementOfADamagedOneAreNotOfferedEarly() {
        Answers<Snapshot> small = takeEarly();
        settle();
        assertThat(small.value().digest()).isNotEmpty();
        writeLargeState();
        Snapshot large = taken();
        files.rot("snapshots/" + stored().get(0), 1000, false);
        Answers<Snapshot> replaced = takeEarly();
        settle();
        assertThat(replaced.value()).isEqualTo(large);
    }

    @Test
    void repeatedRequestReusesSnapshot() {
        write(10);
        Answers<Snapshot> first = take(4);
        write(10);
        Answers<Snapshot> again = take(4);
        Answers<Snapshot> newer = take(5);
        assertThat(first.isEmpty() && again.isEmpty() && newer.isEmpty()).isTrue();
        background.remove().run();
        settleForeground();
        assertThat(first.value().index()).isEqualTo(4);
        assertThat(newer.isEmpty()).isTrue();
        settle();
        assertThat(again.value()).isEqualTo(first.value());
        assertThat(newer.value().index()).isEqualTo(5);
        int operations = files.operations();
        assertThat(taken())
                .as("nothing was applied after the newest snapshot")
                .isEqualTo(newer.value());
        assertThat(files.operations()).isEqualTo(operations);
        assertThat(stored()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"flipped,0", "flipped,1", "truncated,0", "truncated,1", "deleted,0", "deleted,1"})
    void damagedSnapshotIsSetAsideAndWrittenAgain(String harm, int laterWrites) {
        List<LostFiles> losses = new ArrayList<>();
        node.listen(new LostFiles.Listener() {
            @Override
            public void changed(LostFiles lost) {
                losses.add(lost);
            }
        });
        write(1000);
        Snapshot first = taken();
        String name = stored().get(0);
        byte[] bytes = files.bytes("snapshots/" + name);
        bytes[bytes.length / 2] ^= 1;
        switch (harm) {
            case "flipped" -> files.put("snapshots/" + name, bytes);
            case "truncated" -> files.put("snapshots/" + name, Arrays.copyOf(bytes, 100));
            default -> files.remove("snapshots/" + name);
        }
        for (int i = 0; i < laterWrites; i++) {
            write(10);
        }

        Answers<Snapshot> answers = take(first.index());
        settle();

        assertThat(answers.value().index()).isEqualTo(first.index() + laterWrites);
        assertThat(files.list("damaged"))
                .isEqualTo(harm.equals("deleted") ? List.of() : List.of(name));
        assertThat(DataDirectories.open(
                                files.powerLost(), "n1", new Options(64 << 10), UUID::randomUUID)
                        .recovered()
                        .snapshot())
                .isEqualTo(answers.value());
        if (harm.equals("flipped") || laterWrites == 0) {
            assertThat(node.status().snapshots().damage())
                    .contains(name)
                    .endsWith("a new snapshot has replaced it");
        } else {
            // The check of the files has come before the request.
            assertThat(losses.get(0).text()).contains(name + " was " + harm);
        }
        now += SnapshotDamage.ALARM_TIME;
        settle();
        assertThat(node.status().snapshots().damage()).isEmpty();
    }

    @Test
    void backupComesFromMemoryOnlyWhileTheDirectoryIsLost() {
        write(1000);
        byte[] identity = files.bytes("identity");
        files.remove("identity");
        node.checkFilesBeforeStop();
        settle();
        Snapshot fromMemory = taken();
        assertThat(stored()).isEmpty();

        files.put("identity", identity);
        node.checkFilesBeforeStop();
        settle();
        Snapshot fromDisk = taken();
        Answers<SnapshotPart> part = read(fromDisk, 0, 100);
        settle();
        assertThat(fromDisk.index()).isEqualTo(fromMemory.index());
        assertThat(part.value().snapshot()).isSameAs(fromDisk);
    }

    @Test
    void readsSnapshotInChunks() throws IOException {
        write(100_000);
        Snapshot taken = taken();
        assertThat(node.status().snapshots().newest()).isEqualTo(taken);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        while (file.size() < taken.bytes()) {
            Answers<SnapshotPart> part = read(taken, file.size(), 30_000);
            assertThat(part.isEmpty())
                    .as("the node's loop must not read the file itself")
                    .isTrue();
            settle();
            assertThat(part.value().snapshot()).isEqualTo(taken);
            assertThat(part.value().bytes())
                    .hasSize((int) Math.min(30_000, taken.bytes() - file.size()));
            file.write(part.value().bytes());
        }
        assertThat(new SnapshotReader(new ByteArrayInputStream(file.toByteArray())).end())
                .isEqualTo(taken);
        Answers<SnapshotPart> end = read(taken, taken.bytes(), 10);
        settle();
        assertThat(end.value().bytes()).isEmpty();
    }

    @Test
    void refusesMissingSnapshotAndInvalidOffset() {
        assertThat(read(3, 1, 0, 10).refusal())
                .isEqualTo(new Refusal(
                        Reason.NOT_FOUND, "this node has no snapshot at index 3, term 1"));
        write(10);
        Snapshot taken = taken();
        assertThat(read(3, 2, 0, 10).refusal().message())
                .isEqualTo("this node has no snapshot at index 3, term 2;"
                        + " its newest is at index 4");
        for (long offset : new long[] {-1, taken.bytes() + 1, Long.MIN_VALUE, Long.MAX_VALUE}) {
            assertThat(read(taken, offset, 10).refusal().reason()).isEqualTo(Reason.INVALID);
        }
    }

    @Test
    void limitsQueuedReads() {
        write(10);
        Snapshot taken = taken();
        List<Answers<SnapshotPart>> reads = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            reads.add(read(taken, i, 10));
        }
        assertThat(reads.remove(4).refusal().reason()).isEqualTo(Reason.BUSY);
        settle();
        assertThat(reads).allSatisfy(read -> assertThat(read.value().bytes()).hasSize(10));
        Answers<SnapshotPart> next = read(taken, 0, 10);
        settle();
        assertThat(next.value().bytes()).hasSize(10);
    }

    @Test
    void readErrorFailsOnlyTheRequest() throws IOException {
        write(10);
        Snapshot taken = taken();
        files.delete("snapshots/" + stored().get(0));
        Answers<SnapshotPart> read = read(taken, 0, 10);
        settle();
        assertThat(read.refusal().reason()).isEqualTo(Reason.FAILED);
        assertThat(read.refusal().message()).startsWith("cannot read snapshot (4,1): ");
    }

    @Test
    void keepsOldSnapshotWhileClientReadsIt() {
        write(10);
        Snapshot old = taken();
        read(old, 0, 10);
        settle();
        write(10);
        Snapshot newer = taken();
        assertThat(stored()).hasSize(2);
        pass(SnapshotPins.DURATION - 1);
        Answers<SnapshotPart> late = read(old, 10, 10);
        settle();
        assertThat(late.value().snapshot()).isEqualTo(old);
        pass(SnapshotPins.DURATION - 1);
        assertThat(stored()).hasSize(2);
        pass(1);
        assertThat(stored()).hasSize(1);
        assertThat(read(old, 20, 10).refusal().message())
                .isEqualTo("this node has no snapshot at index 4, term 1;"
                        + " its newest is at index " + newer.index());
    }

    private void pass(long ns) {
        now += ns;
        settle();
    }

    @Test
    void nodeWithoutClusterRefusesSnapshotRequests() {
        Node waiting = new Node(
                DataDirectories.open(
                                new CrashableFiles(), "n2", new Options(64 << 10), UUID::randomUUID)
                        .recovered(),
                NewNodeOptions.of(
                        "here:2",
                        List.of(),
                        SETTINGS,
                        1 << 20,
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
                        background::add,
                        background::add,
                        background::add,
                        completed::add,
                        UUID::randomUUID,
                        event -> {}),
                0);
        Answers<Snapshot> take = new Answers<>();
        Answers<SnapshotPart> read = new Answers<>();
        waiting.offer(new Input.TakeSnapshot(take));
        waiting.offer(new Input.ReadSnapshot(1, 1, 0, 10, read));
        Answers<SnapshotSendResult> send = new Answers<>();
        waiting.offer(new Input.SendSnapshot("n1", null, send));
        waiting.turn(0, 0);
        assertThat(take.refusal().message()).startsWith("n2 has no cluster: ");
        assertThat(read.refusal().reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(send.refusal().reason()).isEqualTo(Reason.NO_LEADER);
    }

    @Test
    void snapshotShortensALogOfFewLargeEntries() {
        for (int i = 0; i < 48; i++) {
            write(1 << 20);
        }
        long index = taken().index();
        assertThat(node.status().log().firstIndex()).isEqualTo(index - 32);
        assertThat(files.list("log").stream()
                        .mapToLong(name -> files.bytes("log/" + name).length)
                        .sum())
                .isLessThan(36L << 20);
    }

    @Test
    void burstIsAcceptedOnlyAsFarAsTheDiskHasSpace() {
        files.space().limit(files.used() + 400_000);
        write(1);
        Answers<StateMachine.Result> answers = new Answers<>();
        for (int i = 0; i < 8; i++) {
            node.offer(new Input.Propose(put(100_000), answers));
        }
        settle();
        assertThat(answers.values).hasSize(3);
        assertThat(answers.refusals).hasSize(5).allMatch(r -> r.reason() == Reason.NO_SPACE);
        assertThat(node.status().alarms().full()).isTrue();
        files.space().limit(1 << 30);
        now += SECOND / 5;
        settle();
        assertThat(node.status().alarms().full()).isFalse();
    }

    @Test
    void snapshotLeavesTheSpaceOfAcceptedWrites() {
        write(500_000);
        files.space().limit(files.used() + 800_000);
        Answers<Snapshot> snapshot = take(Long.MAX_VALUE);
        Answers<StateMachine.Result> accepted = new Answers<>();
        node.offer(new Input.Propose(put(500_000), accepted));
        turn();
        background.remove().run();
        settle();
        assertThat(accepted.values).hasSize(1);
        assertThat(snapshot.refusal().message()).contains("no space");
    }

    private void prune() throws IOException {
        opened.storage().archive().prune(0);
    }

    private Answers<StateMachine.Result> propose(int bytes) {
        Answers<StateMachine.Result> answers = new Answers<>();
        node.offer(new Input.Propose(put(bytes), answers));
        settleForeground();
        return answers;
    }

    private void store(String file, int bytes) throws IOException {
        files.createDirectory(file.substring(0, file.indexOf('/')));
        files.create(file);
        files.write(file, 0, ByteBuffer.allocate(bytes));
    }

    @Test
    void smallDiskGetsEarlySnapshotsThatFreeItsLog() throws IOException {
        files.space().limit(2_000_000);
        for (int i = 0; i < 100; i++) {
            prune();
            assertThat(propose(200_000).values).as("write %d", i).hasSize(1);
            settle();
        }
    }

    @Test
    void fullDiskIsNoAlarmWhileTheArchiveGivesWay() throws IOException {
        store(ArchivedFiles.segment(7, 8), 2_000_000);
        opened.storage().survey().measure(files);
        files.space().limit(files.used());
        write(1000);
        assertThat(propose(100_000).refusal().reason()).isEqualTo(Reason.BUSY);
        assertThat(node.status().alarms().full()).isFalse();

        prune();
        now += SECOND / 5;
        settle();
        assertThat(propose(100_000).values).hasSize(1);
    }

    @Test
    void fullDiskIsAnAlarmIfTheArchiveFailsToGiveWay() throws IOException {
        store(ArchivedFiles.segment(7, 8), 2_000_000);
        opened.storage().survey().measure(files);
        files.space().limit(files.used());
        write(1000);
        write(100_000);
        now += DiskPressure.GRACE;
        assertThat(propose(100_000).refusal().reason()).isEqualTo(Reason.NO_SPACE);
        assertThat(node.status().alarms().full()).isTrue();
    }

    @Test
    void entriesLeaveTheSpaceOfASnapshotInProgress() throws IOException {
        write(500_000);
        turn();
        files.space().limit(files.used() + 900_000);
        prune();
        opened.storage().idle();
        List<Boolean> accepted = new ArrayList<>();
        files.faults().watch((operation, file) -> {
            if (operation == Operation.CREATE && file.endsWith(".snap.tmp")) {
                accepted.add(opened.storage().reserve(0, 500_000));
            }
        });
        taken();
        assertThat(accepted).containsExactly(false);
        assertThat(opened.storage().isFull()).isFalse();
    }

    @Test
    void entriesLeaveTheSpaceOfASnapshotThatHasYetToStart() throws IOException {
        files.space().limit(3_000_000);
        Answers<StateMachine.Result> answers;
        do {
            prune();
            answers = propose(200_000);
        } while (answers.values.size() == 1);
        assertThat(answers.refusal().reason()).isEqualTo(Reason.BUSY);

        settle();
        prune();
        opened.storage().idle();
        assertThat(propose(200_000).values).hasSize(1);
    }

    @Test
    void diskIsFullWhileEntriesWaitForASnapshotThatFails() throws IOException {
        files.faults().watch((_, file) -> {
            if (file.startsWith("snapshots/") && file.endsWith(".tmp")) {
                throw new DataFiles.NoSpaceException(file, new IOException("its own disk is full"));
            }
        });
        files.space().limit(3_000_000);
        Answers<StateMachine.Result> answers;
        do {
            prune();
            settle();
            answers = propose(200_000);
        } while (answers.values.size() == 1);
        prune();
        settle();
        assertThat(files.freeBytes("log")).isGreaterThan(400_000);
        assertThat(propose(200_000).refusal().reason()).isEqualTo(Reason.NO_SPACE);

        files.faults().watch((_, _) -> {});
        pass(DiskPressure.GRACE);
        settle();
        prune();
        opened.storage().idle();
        settle();
        assertThat(propose(200_000).values).hasSize(1);
    }

    @Test
    void pinnedAndDamagedFilesGoOnlyIfTheyMakeTheDiskLow() throws IOException {
        store("damaged/old.log", 1 << 20);
        Snapshot pinned = taken();
        read(pinned, 0, 1);
        write(1);
        taken();
        files.space().limit(66 << 20);
        prune();
        settle();
        assertThat(files.list("damaged")).hasSize(1);
        assertThat(files.list("snapshots")).hasSize(2);

        files.space().limit(65 << 20);
        prune();
        settle();
        assertThat(files.list("damaged")).isEmpty();
        assertThat(files.list("snapshots")).hasSize(1);
    }
}
