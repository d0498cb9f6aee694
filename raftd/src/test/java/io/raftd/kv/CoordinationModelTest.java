package io.raftd.kv;

import static io.raftd.kv.RecordContents.assertSame;
import static io.raftd.kv.TestCommands.restoreOf;
import static io.raftd.kv.TestCommands.unconditional;
import static io.raftd.kv.TestLog.snapshot;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.fixture.Sample;
import io.raftd.keys.KeyRange;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.apply.TransactionRun;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Renewed;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Declined.Cause;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionResult;
import io.raftd.kv.mvcc.LeaseRestart;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.testing.TestRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the key-value store with the simple model {@link NaiveCoordination}. Both run the same
 * random commands of feature level 2, such as transactions and lease commands. Every result and
 * every state must match.
 */
class CoordinationModelTest {

    private static final int RETRIED = 8;

    private final TestLog log = new TestLog();
    private final List<Change> reported = new ArrayList<>();
    private final List<Answered> answered = new ArrayList<>();
    private final Set<Cause> causes = EnumSet.noneOf(Cause.class);
    private KeyValueStore store = new KeyValueStore();

    /** A replica that never loads a snapshot. */
    private KeyValueStore replica = new KeyValueStore();

    private CommandResult last = new CommandResult.Nothing();
    private final NaiveCoordination model = new NaiveCoordination(
            () -> ((Written) last).value(),
            key -> requireNonNull(store.keys().get(key)).lease());
    private StateMachine.View frozen = store.view();
    private byte[] frozenBytes = {};

    private record Answered(SessionStamp stamp, Command command, CommandResult result) {}

    @Case("S53")
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag(Sample.TAG)
    void storeAgreesWithModel(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        RandomCoordination draw = new RandomCoordination(random, model);
        frozenBytes = snapshot(frozen);
        for (int i = 0; i < seed % 3; i++) {
            execute(new Command.Put(draw.key(), draw.value()), true);
        }
        apply(log.raise());
        model.raiseLevel();
        for (int step = 0; step < TestRun.scaled(3000); step++) {
            passTime(random);
            switch (random.nextInt(200)) {
                case 0, 1 -> restore(draw.backup());
                case 2 -> startNewCluster();
                case 3, 4 -> apply(log.raise());
                case 5, 6, 7, 8, 9, 10 -> takeSnapshot(random.nextBoolean());
                case 11, 12, 13, 14, 15, 16, 17, 18 -> retry();
                default -> execute(draw.command(), random.nextBoolean());
            }
            compareStates();
            compareReads(draw);
        }
        assertThat(causes).isEqualTo(EnumSet.range(Cause.COMPACTED, Cause.FOREIGN_LEASE));
    }

    /**
     * Advances the time. Sometimes this includes an election, which makes the cluster time jump.
     */
    private void passTime(SplittableRandom random) {
        if (random.nextInt(30) == 0) {
            log.term++;
            log.timeMs += random.nextInt(1000);
        } else {
            int ms = random.nextInt(3);
            log.timeMs += ms;
            model.pass(ms);
        }
        apply(log.noop());
    }

    private void apply(Entry entry) {
        last = Contents.apply(store, entry, reported::add);
        assertSame(replica.apply(entry), last);
        assertThat(replica.digest()).isEqualTo(store.digest());
    }

    private void applyInSession(Command command) {
        long sequence = answered.size() + 1L;
        SessionStamp stamp =
                new SessionStamp(TestLog.session(1), sequence, Math.max(1, sequence - RETRIED), 0);
        apply(log.command(stamp, command));
        answered.add(new Answered(stamp, command, last));
    }

    private void execute(Command command, boolean inSession) {
        byte[] encoded = CommandCodec.encode(new Proposal(SessionStamp.NONE, command));
        long growth = store.growth(encoded);
        long before = model.heapBytes();
        if (inSession || !(command instanceof MvccCommand)) {
            applyInSession(command);
        } else {
            apply(log.entry(EntryType.COMMAND, encoded));
        }
        assertSame(List.of(command, last), List.of(command, model.apply(command)));
        assertThat(model.heapBytes() - before)
                .as(() -> "growth by " + RecordContents.of(command))
                .isLessThanOrEqualTo(Math.max(0, growth))
                .isLessThanOrEqualTo(
                        encoded.length + store.overhead(encoded) + LeaseTable.LEASE_BYTES);
        if (last instanceof Declined declined) {
            causes.add(declined.cause());
        }
    }

    /**
     * Sends the latest writes to the store again, but not to the model. The store must recognize
     * the retries and change nothing.
     */
    private void retry() {
        for (Answered first :
                answered.subList(Math.max(0, answered.size() - RETRIED), answered.size())) {
            apply(log.command(first.stamp, first.command));
            if (first.result instanceof Renewed renewed) {
                assertThat(last).isEqualTo(new Written(renewed.revision(), false, 0));
            } else {
                assertThat(last)
                        .isEqualTo(
                                first.result instanceof TransactionResult full
                                        ? full.summary()
                                        : first.result);
            }
        }
    }

    private void restore(List<RestoreStep.Pair> backup) throws IOException {
        UUID id = new UUID(1, answered.size());
        RestoreTotals totals = new RestoreTotals();
        backup.forEach(pair -> totals.add(pair.key(), pair.value()));
        applyInSession(restoreOf(totals, id));
        if (!backup.isEmpty()) {
            applyInSession(new RestoreStep.Batch(id, 0, backup));
        }
        takeSnapshot(true);
        LeaseRestart someEnd = (implicit, ttlMs, remainingMs) ->
                implicit ? remainingMs - ttlMs / 2 - backup.size() % 2 * ttlMs : ttlMs;
        assertThat(streamedNewCluster(someEnd))
                .isEqualTo(snapshot(TestLog.load(store.view())
                        .forNewCluster(KeyValueStore.SKIPPED_REVISIONS, someEnd)
                        .view()));
        applyInSession(new RestoreStep.Commit(id));
        model.restore(backup);
    }

    private byte[] streamedNewCluster(LeaseRestart leases) throws IOException {
        byte[] backup = snapshot(store.view());
        NewClusterState state = new NewClusterState();
        StateSummary summary =
                state.open(new ByteArrayInputStream(backup), leases).end();
        return snapshot(out -> state.write(
                summary, new ByteArrayInputStream(backup), KeyValueStore.SKIPPED_REVISIONS, out));
    }

    private void startNewCluster() throws IOException {
        LeaseRestart renewed = (_, ttlMs, _) -> ttlMs;
        store = (KeyValueStore) store.read(new ByteArrayInputStream(streamedNewCluster(renewed)));
        replica = replica.forNewCluster(KeyValueStore.SKIPPED_REVISIONS, renewed);
        model.startNewCluster();
    }

    private void takeSnapshot(boolean install) throws IOException {
        assertThat(snapshot(frozen)).as("the previous view").isEqualTo(frozenBytes);
        frozen = replica.view();
        frozenBytes = snapshot(store.view());
        if (install) {
            store = (KeyValueStore) store.read(new ByteArrayInputStream(frozenBytes));
        }
    }

    private void compareStates() {
        assertSame(reported, model.takeChanges());
        reported.clear();
        assertSame(Contents.of(store.reader()), new Contents(model.items(), model.revision()));
        assertSame(Contents.leases(store.reader(), log.timeMs), model.leases());
        assertThat(store.heapBytes() - store.sessionBytes()).isEqualTo(model.heapBytes());
        assertThat(store.keys().history().bytes()).isEqualTo(model.historyBytes());
    }

    private void compareReads(RandomCoordination draw) {
        Transaction read = unconditional(draw.read());
        assertSame(
                requireNonNull(
                        new TransactionRun(store.keys(), read).run(new WorkBudget(Long.MAX_VALUE))),
                model.apply(read));
        KeyRange keys = draw.keys();
        long from = draw.revision();
        List<Change> changes = model.history().stream()
                .filter(c -> c.revision() >= from && NaiveCoordination.covers(keys, c.key()))
                .toList();
        assertThat(((QueryResult.Totals) store.query(new Query.Totals())).oldest())
                .isEqualTo(model.oldest());
        if (from == 0 || from >= model.oldest()) {
            assertSame(
                    Contents.changes(store.reader(), keys, Math.max(from, model.oldest())),
                    changes);
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Sample.of(1, 6));
    }
}
