package io.raftd.kv;

import static io.raftd.kv.TestCommands.restoreOf;
import static io.raftd.kv.TestLog.bytes;
import static io.raftd.kv.TestLog.session;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.apply.Restores;
import io.raftd.kv.apply.StagedRestore;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.NotRestored;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Query.Get;
import io.raftd.kv.command.QueryResult.Got;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Abort;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.history.History;
import io.raftd.kv.history.HistorySpace;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests restores, which replace the store's contents with a backup. A restore goes through the Raft
 * log as a series of commands: a begin, batches of items, and a commit or an abort. The new items
 * are staged (kept aside) until the commit.
 */
class RestoreTest {
    private static final UUID ID = new UUID(7, -8);
    private static final UUID OTHER = new UUID(9, 9);
    private static final List<Pair> PAIRS = List.of(pair("a", "1"), pair("b", ""), pair("d", "4"));
    private static final Begin BEGIN = begin(ID, PAIRS);

    private final TestLog log = new TestLog();
    private KeyValueStore store = new KeyValueStore();
    private long sequence;

    private static Pair pair(String key, String value) {
        return new Pair(bytes(key), bytes(value));
    }

    private static Begin begin(UUID id, List<Pair> pairs) {
        RestoreTotals totals = new RestoreTotals();
        pairs.forEach(pair -> totals.add(pair.key(), pair.value()));
        return restoreOf(totals, id);
    }

    private static Batch batch(int number) {
        return new Batch(ID, number, PAIRS.subList(number, number + 1));
    }

    private CommandResult apply(Command command) {
        sequence++;
        return store.apply(
                log.command(new SessionStamp(session(1), sequence, sequence, 0), command));
    }

    private void put(String key, String value) {
        apply(new Put(bytes(key), bytes(value)));
    }

    /** Applies all steps of a restore except the commit. */
    private void stage() {
        assertThat(apply(BEGIN)).isInstanceOf(Written.class);
        for (int i = 0; i < PAIRS.size(); i++) {
            assertThat(apply(batch(i))).isEqualTo(new Written(revision(), false, 0));
        }
    }

    private long revision() {
        return all().revision();
    }

    private Contents all() {
        return Contents.of(store.reader());
    }

    /** Asserts that the step is rejected and changes neither the items nor the staged restore. */
    private void assertRefused(RestoreStep step, NotRestored why) {
        long items = itemsDigest();
        assertThat(apply(step)).isEqualTo(why);
        assertThat(itemsDigest()).isEqualTo(items);
    }

    @Test
    void commitReplacesAllItemsAtomically() {
        put("a", "old");
        put("c", "old");
        stage();
        assertThat(all().items()).hasSize(2);
        put("e", "while it is in progress");
        assertThat(apply(new Commit(ID))).isEqualTo(new Written(4, false, 0));
        Contents all = all();
        assertThat(all.items()).hasSize(3);
        assertThat(all.revision()).isEqualTo(4);
        assertThat(all.items())
                .usingRecursiveComparison()
                .isEqualTo(List.of(
                        new Item(bytes("a"), bytes("1"), 4, 4, 1),
                        new Item(bytes("b"), bytes(""), 4, 4, 1),
                        new Item(bytes("d"), bytes("4"), 4, 4, 1)));
    }

    @Test
    void revisionsFromBeforeRestoreNoLongerMatch() {
        for (int i = 0; i < 10; i++) {
            put("a", "old " + i);
        }
        stage();
        apply(new Commit(ID));
        for (long old = 0; old <= 10; old++) {
            assertThat(apply(new CompareAndSet(bytes("a"), new Expect.Revision(old), bytes("x"))))
                    .isEqualTo(new CommandResult.CompareFailed(11, 11, 1));
        }
        assertThat(apply(new CompareAndSet(bytes("a"), new Expect.Revision(11), bytes("x"))))
                .isEqualTo(new Written(12, true, 0));
        Item item = ((Got) store.query(new Get(bytes("a")))).item();
        assertThat(item)
                .usingRecursiveComparison()
                .isEqualTo(new Item(bytes("a"), bytes("x"), 11, 12, 2));
        put("new", "");
        assertThat(apply(new Command.Delete(bytes("new")))).isEqualTo(new Written(14, true, 0));
        assertThat(apply(new Command.Delete(bytes("new")))).isEqualTo(new Written(14, false, 0));
    }

    /**
     * The test computes the expected sum by putting each key into a separate empty store. Each key
     * thus gets revision 1, which is also the revision of every restored key.
     */
    @Test
    void digestIsSumOfRestoredItems() {
        stage();
        apply(new Commit(ID));
        long sum = 0;
        for (Pair pair : PAIRS) {
            KeySpace one = new KeySpace(new History(HistorySpace.none()));
            one.put(pair.key(), pair.value(), 0);
            sum += one.digest();
        }
        assertThat(itemsDigest() - new Restores.Restored(ID, 0).hash()).isEqualTo(sum);
    }

    @Test
    void emptyRestoreClearsStore() {
        put("a", "old");
        apply(begin(ID, List.of()));
        assertThat(apply(new Commit(ID))).isEqualTo(new Written(2, false, 0));
        assertThat(all().items()).isEmpty();
        put("a", "new");
        assertThat(revision()).isEqualTo(3);
    }

    @Test
    void stepsAreIdempotent() {
        put("a", "old");
        apply(BEGIN);
        assertThat(apply(BEGIN)).isEqualTo(new Written(1, true, 0));
        apply(batch(0));
        assertThat(apply(BEGIN)).isEqualTo(new Written(1, true, 0));
        assertThat(apply(batch(0))).isEqualTo(new Written(1, true, 0));
        apply(batch(1));
        apply(batch(2));
        apply(new Commit(ID));
        put("z", "");
        assertThat(apply(new Commit(ID))).isEqualTo(new Written(2, true, 0));
        assertThat(apply(new Abort(ID))).isEqualTo(new Written(3, false, 0));
        assertThat(all().items()).hasSize(4);
    }

    @Test
    void aBatchOutOfSequenceIsRefused() {
        apply(BEGIN);
        assertRefused(batch(1), NotRestored.OUT_OF_SEQUENCE);
        apply(batch(0));
        apply(batch(1));
        assertRefused(batch(0), NotRestored.OUT_OF_SEQUENCE);
        assertRefused(new Batch(ID, 3, PAIRS.subList(2, 3)), NotRestored.OUT_OF_SEQUENCE);
        apply(batch(2));
        assertThat(apply(new Commit(ID))).isInstanceOf(Written.class);
    }

    @Test
    void keysOutOfOrderAreRefused() {
        apply(BEGIN);
        assertRefused(
                new Batch(ID, 0, List.of(PAIRS.get(1), PAIRS.get(0))), NotRestored.OUT_OF_ORDER);
        apply(batch(0));
        assertRefused(new Batch(ID, 1, PAIRS.subList(0, 1)), NotRestored.OUT_OF_ORDER);
    }

    @Test
    void rejectsBatchBeyondAnnouncedSize() {
        apply(BEGIN);
        List<Pair> more = new ArrayList<>(PAIRS);
        more.add(pair("e", ""));
        assertRefused(new Batch(ID, 0, more), NotRestored.TOO_LARGE);
        assertRefused(
                new Batch(ID, 0, List.of(pair("a", "x".repeat(1000)))), NotRestored.TOO_LARGE);
    }

    @Test
    void rejectsRestoreAboveSizeLimit() {
        assertRefused(new Begin(ID, 1, RestoreStep.MAX_BYTES + 1, 0), NotRestored.TOO_LARGE);
        assertThat(apply(new Begin(ID, 1, RestoreStep.MAX_BYTES, 0))).isInstanceOf(Written.class);
    }

    @Test
    void rejectsCommitIfTotalsDiffer() {
        put("a", "old");
        apply(BEGIN);
        assertRefused(new Commit(ID), NotRestored.INCOMPLETE);
        apply(batch(0));
        apply(batch(1));
        assertRefused(new Commit(ID), NotRestored.INCOMPLETE);
        apply(new Batch(ID, 2, List.of(pair("d", "5"))));
        assertRefused(new Commit(ID), NotRestored.INCOMPLETE);
        assertThat(all().items()).hasSize(1);
    }

    @Test
    void newRestoreReplacesUnfinishedOne() {
        stage();
        apply(begin(OTHER, PAIRS));
        assertRefused(batch(2), NotRestored.NO_STAGING);
        assertRefused(new Commit(ID), NotRestored.NO_STAGING);
        assertThat(apply(new Abort(ID))).isEqualTo(new Written(0, false, 0));
        assertThat(apply(new Batch(OTHER, 0, PAIRS))).isInstanceOf(Written.class);
        assertThat(apply(new Commit(OTHER))).isEqualTo(new Written(1, false, 0));
    }

    @Test
    void abortDiscardsStagedItems() {
        put("a", "old");
        long before = itemsDigest();
        stage();
        assertThat(apply(new Abort(ID))).isEqualTo(new Written(1, true, 0));
        assertThat(itemsDigest()).isEqualTo(before);
        assertRefused(new Commit(ID), NotRestored.NO_STAGING);
        assertRefused(batch(0), NotRestored.NO_STAGING);
    }

    @Test
    void idleRestoreExpires() {
        apply(BEGIN);
        log.timeMs += StagedRestore.LIFETIME_MS - 1;
        assertThat(apply(batch(0))).isInstanceOf(Written.class);
        log.timeMs += StagedRestore.LIFETIME_MS - 1;
        assertThat(apply(batch(1))).isInstanceOf(Written.class);
        log.timeMs += StagedRestore.LIFETIME_MS;
        store.apply(log.noop());
        assertThat(itemsDigest()).isZero();
        sequence = 0;
        SessionStamp later = new SessionStamp(session(2), 1, 1, log.timeMs);
        assertThat(store.apply(log.command(later, batch(2)))).isEqualTo(NotRestored.NO_STAGING);
    }

    @Test
    void sessionDeduplicatesRestoreSteps() {
        SessionStamp stamp = new SessionStamp(session(2), 1, 1, 0);
        store.apply(log.command(stamp, BEGIN));
        apply(new Abort(ID));
        assertThat(store.apply(log.command(stamp, BEGIN))).isEqualTo(new Written(0, false, 0));
        assertRefused(batch(0), NotRestored.NO_STAGING);
    }

    @Test
    void constructorsRejectValuesOutOfRange() {
        assertThatThrownBy(() -> new Begin(ID, -1, 0, 0))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Batch(ID, -1, PAIRS))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Batch(ID, 0, List.of()))
                .isInstanceOf(IllegalArgumentException.class);
        Pair large = pair("l", "x".repeat(RestoreStep.BATCH_BYTES));
        assertThatThrownBy(() -> new Batch(ID, 0, List.of(pair("a", ""), large)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(new Batch(ID, 0, List.of(large)).pairs()).hasSize(1);
        assertThatThrownBy(() -> pair("", "")).isInstanceOf(IllegalArgumentException.class);
        byte[] longest = new byte[CommandCodec.MAX_PAIR_BYTES - 1];
        Command full = new Batch(ID, 0, List.of(new Pair(bytes("k"), longest)));
        assertThat(log.command(new SessionStamp(ID, 1, 1, 0), full).length())
                .isEqualTo(Entry.MAX_BYTES);
        assertThatThrownBy(() -> new Pair(bytes("kk"), longest))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void forkIsUnaffectedByCommit() throws IOException {
        put("a", "old");
        stage();
        StateMachine.View view = store.view();
        long digest = store.digest();
        byte[] written = StateCodecTest.written(view);
        apply(new Commit(ID));
        put("b", "new");
        KeyValueStore fork = TestLog.load(view);
        assertThat(fork.digest()).isEqualTo(digest);
        assertThat(StateCodecTest.written(fork.view())).isEqualTo(written);
        SessionStamp next = new SessionStamp(session(1), sequence + 1, 1, 0);
        TestLog same = new TestLog();
        for (long i = 0; i < fork.appliedIndex(); i++) {
            same.noop();
        }
        assertThat(fork.apply(same.command(next, new Commit(ID))))
                .isEqualTo(new Written(2, false, 0));
    }

    @Test
    void snapshotIncludesUnfinishedRestore() throws IOException {
        put("a", "old");
        apply(BEGIN);
        apply(batch(0));
        byte[] state = StateCodecTest.written(store.view());
        KeyValueStore original = store;
        KeyValueStore read = StateCodecTest.restored(state);
        assertThat(read.digest()).isEqualTo(original.digest());
        assertThat(StateCodecTest.written(read.view())).isEqualTo(state);
        for (Command command : List.of(batch(1), batch(2), new Commit(ID))) {
            sequence++;
            SessionStamp stamp = new SessionStamp(session(1), sequence, sequence, 0);
            Entry entry = log.command(stamp, command);
            assertThat(read.apply(entry))
                    .isEqualTo(original.apply(entry))
                    .isInstanceOf(Written.class);
            assertThat(read.digest()).isEqualTo(original.digest());
        }
        store = read;
        assertThat(all().items()).hasSize(3);
        byte[] after = StateCodecTest.written(read.view());
        assertThat(after).isEqualTo(StateCodecTest.written(original.view()));
        StateReader reader = StateReader.open(new ByteArrayInputStream(after));
        for (Item item : all().items()) {
            assertThat(reader.next()).usingRecursiveComparison().isEqualTo(item);
        }
        assertThat(reader.next()).isNull();
        assertThat(reader.end().revision()).isEqualTo(2);
    }

    @Test
    void writesVersionOneWithoutRestore() throws IOException {
        put("a", "old");
        stage();
        assertThat(StateCodecTest.written(store.view())[0]).isEqualTo((byte) 2);
        apply(new Abort(ID));
        assertThat(StateCodecTest.written(store.view())[0]).isEqualTo((byte) 1);
    }

    private long itemsDigest() {
        return store.keys().digest() + store.restores().digest();
    }
}
