package io.raftd.kv;

import static io.raftd.kv.TestCommands.importOf;
import static io.raftd.kv.TestCommands.restoreOf;
import static io.raftd.kv.TestLog.bytes;
import static io.raftd.kv.TestLog.session;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.raftd.accounts.Accounts;
import io.raftd.accounts.User;
import io.raftd.keys.KeyRange;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.NotRestored;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.command.RestoreStep.Lease;
import io.raftd.kv.command.RestoreStep.Origin;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.command.SessionStamp;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests imports, which keep the revisions of another store. Every entry is also applied to a
 * replica that has loaded a snapshot just before, and both must agree.
 */
class ImportTest {
    private static final long REVISION = 5_000_090;
    private static final List<Lease> LEASES = List.of(new Lease(-7, 2000), new Lease(8, 60_000));
    private static final List<Pair> PAIRS = List.of(
            new Pair(bytes("a"), bytes("1"), new Origin(3, 5_000_000, 41, 0)),
            new Pair(bytes("b"), bytes(""), new Origin(REVISION, REVISION, 1, -7)));

    private final TestLog log = new TestLog();
    private final KeyValueStore store = new KeyValueStore();
    private UUID id = new UUID(0, 0);
    private long sequence;

    @BeforeEach
    void raiseLevel() {
        store.apply(log.entry(
                EntryType.CONFIGURATION,
                ConfigurationCodec.encode(Configuration.of(List.of()).atLevel(4))));
    }

    private CommandResult apply(Command command) {
        sequence++;
        Proposal proposal = new Proposal(
                new SessionStamp(session(1), sequence, sequence, 0),
                command,
                new byte[0],
                store.reader().accounts().revision());
        Entry entry = log.entry(EntryType.COMMAND, CommandCodec.encode(proposal));
        try {
            KeyValueStore replica = TestLog.load(store.view());
            assertThat(replica.digest()).isEqualTo(store.digest());
            CommandResult result = store.apply(entry);
            assertThat(replica.apply(entry)).usingRecursiveComparison().isEqualTo(result);
            assertThat(replica.digest()).isEqualTo(store.digest());
            assertThat(TestLog.load(store.view()).digest()).isEqualTo(store.digest());
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CommandResult begin(long revision, List<Pair> pairs) {
        RestoreTotals totals = new RestoreTotals();
        LEASES.forEach(totals::add);
        pairs.forEach(totals::add);
        id = new UUID(1, sequence);
        return apply(importOf(totals, id, revision));
    }

    private void stage(long revision, List<Pair> pairs) {
        assertThat(begin(revision, pairs)).isInstanceOf(Written.class);
        apply(new Batch(id, 0, List.of(), LEASES));
        for (int i = 0; i < pairs.size(); i++) {
            assertThat(apply(new Batch(id, i + 1, pairs.subList(i, i + 1))))
                    .isInstanceOf(Written.class);
        }
    }

    private CommandResult importAll(@Nullable Accounts accounts) {
        stage(REVISION, PAIRS);
        return apply(new Commit(id, accounts));
    }

    private void expireAfter(long ms) {
        log.timeMs += ms;
        apply(new MvccCommand.Expire());
    }

    private List<Item> items() {
        return Contents.of(store.reader()).items();
    }

    private static Declined writtenTo(long revision) {
        return new Declined(Declined.Cause.WRITTEN_TO, revision);
    }

    private static Accounts accounts(boolean enabled, String user) {
        return new Accounts(
                0,
                0,
                enabled,
                enabled ? new byte[32] : Accounts.NO_KEY,
                Map.of(user, new User(List.of(Accounts.ROOT), "", 0)),
                Map.of());
    }

    @Test
    void keepsRevisionsVersionsAndLeases() {
        assertThat(importAll(null)).isEqualTo(new Written(REVISION, false, 0));

        assertThat(items())
                .extracting(Item::createRevision, Item::modRevision, Item::version, Item::lease)
                .containsExactly(
                        tuple(3L, 5_000_000L, 41L, 0L), tuple(REVISION, REVISION, 1L, -7L));
        assertThat(Contents.leases(store.reader(), log.timeMs))
                .extracting(lease -> lease.remainingMs(), lease -> lease.keys().size())
                .containsExactly(tuple(60_000L, 0), tuple(2000L, 1));
        assertThat(apply(new Commit(id))).isEqualTo(new Written(REVISION, true, 0));
    }

    @Test
    void historyStartsAfterTheImportedRevision() {
        importAll(null);
        store.reader().retainFrom(REVISION + 1);
        apply(new Command.Put(bytes("a"), bytes("2")));

        assertThat(store.reader().oldestRetained()).isEqualTo(REVISION + 1);
        assertThat(Contents.changes(store.reader(), KeyRange.of(bytes("a")), REVISION + 1))
                .hasSize(1);
        assertThat(items().get(0))
                .extracting(Item::createRevision, Item::modRevision, Item::version)
                .containsExactly(3L, REVISION + 1, 42L);
    }

    @Test
    void secondImportReplacesTheFirstAndNeverGoesBack() {
        importAll(null);
        stage(5_000_000, PAIRS.subList(0, 1));

        assertThat(apply(new Commit(id))).isEqualTo(new Written(REVISION + 1, false, 0));
        assertThat(items()).hasSize(1);
        stage(5_000_000, PAIRS.subList(0, 1));
        assertThat(apply(new Commit(id))).isEqualTo(new Written(REVISION + 1, false, 0));
    }

    @Test
    void expiryBetweenImportsIsNoWrite() {
        log.timeMs = 50_000;
        importAll(null);
        expireAfter(2000);
        assertThat(items()).hasSize(2);
        expireAfter(1);
        assertThat(items()).hasSize(1);

        assertThat(importAll(null)).isEqualTo(new Written(REVISION + 2, false, 0));
        assertThat(items()).hasSize(2);
    }

    @Test
    void writeOfAClientStopsTheImportAtEitherEnd() {
        stage(REVISION, PAIRS);
        assertThat(store.reader().isWrittenTo()).isFalse();
        apply(new Command.Put(bytes("mine"), bytes("")));

        assertThat(store.reader().isWrittenTo()).isTrue();
        assertThat(apply(new Commit(id))).isEqualTo(writtenTo(2));
        assertThat(begin(REVISION, PAIRS)).isEqualTo(writtenTo(2));
        assertThat(items()).hasSize(1);
    }

    @Test
    void writeAfterAnImportStopsTheNext() {
        importAll(null);
        apply(new Command.Delete(bytes("a")));
        expireAfter(2001);

        assertThat(begin(REVISION, PAIRS)).isEqualTo(writtenTo(REVISION + 2));
    }

    @Test
    void refusesAKeyThatIsTooNewOrLacksItsLease() {
        begin(REVISION, PAIRS);
        assertThat(apply(new Batch(id, 0, PAIRS))).isEqualTo(NotRestored.INCOMPLETE);
        begin(REVISION - 1, PAIRS);
        assertThat(apply(new Batch(id, 0, PAIRS, LEASES))).isEqualTo(NotRestored.INCOMPLETE);
        assertThat(apply(new Commit(id))).isEqualTo(NotRestored.INCOMPLETE);
    }

    @Test
    void bringsUsersButNeverTurnsAuthenticationOff() {
        assertThat(importAll(accounts(true, "other")))
                .isEqualTo(new Declined(Declined.Cause.NO_ROOT_USER, 1));
        importAll(accounts(true, Accounts.ROOT));
        assertThat(importAll(accounts(false, "other"))).isEqualTo(writtenTo(REVISION));
        assertThat(importAll(null)).isInstanceOf(Written.class);

        assertThat(store.reader().accounts().isEnabled()).isTrue();
        assertThat(store.reader().accounts().users()).containsOnlyKeys(Accounts.ROOT);
    }

    @Test
    void restoreAfterAnImportKeepsTheKeysOfLeases() {
        importAll(null);
        RestoreTotals totals = new RestoreTotals();
        totals.add(bytes("c"), bytes(""));
        id = new UUID(2, 2);
        apply(restoreOf(totals, id));
        apply(new Batch(id, 0, List.of(new Pair(bytes("c"), bytes("")))));
        apply(new Commit(id));

        assertThat(items()).extracting(Item::modRevision).containsExactly(REVISION, REVISION + 1);
        assertThat(store.reader().isWrittenTo()).isTrue();
    }

    @Test
    void advanceRaisesOnlyTheRevisionOfTheStore() {
        apply(new Command.Put(bytes("a"), bytes("")));

        assertThat(apply(new MvccCommand.Advance(900))).isEqualTo(new Written(900, false, 0));
        assertThat(apply(new MvccCommand.Advance(800))).isEqualTo(new Written(900, true, 0));
        apply(new Command.Put(bytes("b"), bytes("")));
        assertThat(items()).extracting(Item::modRevision).containsExactly(2L, 901L);
        assertThat(store.reader().oldestRetained()).isGreaterThan(900);
    }
}
