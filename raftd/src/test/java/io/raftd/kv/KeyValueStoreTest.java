package io.raftd.kv;

import static io.raftd.kv.TestLog.bytes;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Delete;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.CompareFailed;
import io.raftd.kv.command.CommandResult.Nothing;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Query.Get;
import io.raftd.kv.command.QueryResult.Got;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the key-value store: its commands, queries, state digest and forks (independent copies).
 */
class KeyValueStoreTest {
    private final TestLog log = new TestLog();
    private final KeyValueStore store = new KeyValueStore();
    private long sequence;

    private CommandResult apply(Command command) {
        sequence++;
        return store.apply(
                log.command(new SessionStamp(TestLog.session(1), sequence, sequence, 0), command));
    }

    private CommandResult put(String key, String value) {
        return apply(new Put(bytes(key), bytes(value)));
    }

    private Got get(String key) {
        return (Got) store.query(new Get(bytes(key)));
    }

    private byte[] value(String key) {
        return requireNonNull(get(key).item()).value();
    }

    @Test
    void tracksRevisionsAndVersionPerKey() {
        assertThat(put("a", "1")).isEqualTo(new Written(1, false, 0));
        assertThat(put("b", "2")).isEqualTo(new Written(2, false, 0));
        assertThat(put("a", "3")).isEqualTo(new Written(3, true, 0));
        assertThat(get("a"))
                .usingRecursiveComparison()
                .isEqualTo(new Got(new Item(bytes("a"), bytes("3"), 1, 3, 2), 3));
        assertThat(apply(new Delete(bytes("a")))).isEqualTo(new Written(4, true, 0));
        assertThat(apply(new Delete(bytes("a")))).isEqualTo(new Written(4, false, 0));
        assertThat(get("a")).isEqualTo(new Got(null, 4));
        assertThat(put("a", "")).isEqualTo(new Written(5, false, 0));
        assertThat(get("a"))
                .usingRecursiveComparison()
                .isEqualTo(new Got(new Item(bytes("a"), bytes(""), 5, 5, 1), 5));
    }

    @Test
    void compareAndSetWritesOnlyIfExpectationHolds() {
        byte[] key = bytes("k");
        assertThat(apply(new CompareAndSet(key, new Expect.Value(bytes("")), bytes("x"))))
                .isEqualTo(new CompareFailed(0, 0, 0));
        assertThat(apply(new CompareAndSet(key, new Expect.Revision(1), bytes("x"))))
                .isEqualTo(new CompareFailed(0, 0, 0));
        assertThat(apply(new CompareAndSet(key, new Expect.Absent(), bytes("1"))))
                .isEqualTo(new Written(1, false, 0));
        put("other", "");
        assertThat(apply(new CompareAndSet(key, new Expect.Absent(), bytes("x"))))
                .isEqualTo(new CompareFailed(1, 1, 1));
        assertThat(apply(new CompareAndSet(key, new Expect.Revision(0), bytes("x"))))
                .isEqualTo(new CompareFailed(1, 1, 1));
        assertThat(apply(new CompareAndSet(key, new Expect.Revision(1), bytes("2"))))
                .isEqualTo(new Written(3, true, 0));
        assertThat(apply(new CompareAndSet(key, new Expect.Value(bytes("1")), bytes("x"))))
                .isEqualTo(new CompareFailed(1, 3, 2));
        assertThat(apply(new CompareAndSet(key, new Expect.Value(bytes("2")), bytes("3"))))
                .isEqualTo(new Written(4, true, 0));
        assertThat(apply(new CompareAndSet(bytes("new"), new Expect.Revision(0), bytes("1"))))
                .isEqualTo(new Written(5, false, 0));
        assertThat(get("k").item())
                .usingRecursiveComparison()
                .isEqualTo(new Item(key, bytes("3"), 1, 4, 3));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 1, 1",
        "-1, 1, 0",
        "41, 1, 42",
        "5, 0, 5",
        "5, -6, -1",
        "9223372036854775806, 1, 9223372036854775807",
        "-9223372036854775807, -1, -9223372036854775808",
        "9223372036854775807, -9223372036854775808, -1",
    })
    void increments(String before, long by, String after) {
        put("n", before);
        assertThat(apply(new Increment(bytes("n"), by)))
                .isEqualTo(new Written(2, true, Long.parseLong(after)));
        assertThat(new String(value("n"), StandardCharsets.US_ASCII)).isEqualTo(after);
    }

    @Test
    void incrementTreatsMissingKeyAsZero() {
        assertThat(apply(new Increment(bytes("n"), -7))).isEqualTo(new Written(1, false, -7));
        assertThat(value("n")).isEqualTo(bytes("-7"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "+1",
                "01",
                "-0",
                " 1",
                "1 ",
                "1.0",
                "0x1",
                "one",
                "\u0661",
                "9223372036854775808"
            })
    void incrementRequiresCanonicalDecimal(String value) {
        put("n", value);
        assertThat(apply(new Increment(bytes("n"), 1))).isEqualTo(Rejected.NOT_A_NUMBER);
        assertThat(get("n").revision()).isEqualTo(1);
        assertThat(value("n")).isEqualTo(bytes(value));
    }

    @ParameterizedTest
    @CsvSource({
        "9223372036854775807, 1",
        "1, 9223372036854775807",
        "-9223372036854775808, -1",
        "-1, -9223372036854775808",
    })
    void overflowChangesNothing(String before, long by) {
        put("n", before);
        assertThat(apply(new Increment(bytes("n"), by))).isEqualTo(Rejected.OVERFLOW);
        assertThat(get("n").revision()).isEqualTo(1);
        assertThat(value("n")).isEqualTo(bytes(before));
    }

    @Test
    void scansAreOrderedByUnsignedBytes() {
        for (int b : new int[] {0x80, 0x7f, 0xff, 0x00}) {
            apply(new Put(new byte[] {(byte) b}, new byte[0]));
        }
        Contents page = Contents.of(store.reader());
        assertThat(page.items())
                .extracting(item -> item.key()[0] & 0xff)
                .containsExactly(0x00, 0x7f, 0x80, 0xff);
    }

    @Test
    void nonCommandEntriesChangeNoKey() {
        put("a", "1");
        assertThat(store.apply(log.noop())).isEqualTo(new Nothing());
        assertThat(store.apply(log.entry(
                        EntryType.CONFIGURATION,
                        ConfigurationCodec.encode(Configuration.of(List.of())))))
                .isEqualTo(new Nothing());
        assertThat(get("a").revision()).isEqualTo(1);
        assertThat(put("a", "2")).isEqualTo(new Written(2, true, 0));
    }

    @Test
    void throwsOnMalformedCommand() {
        Entry poison = log.entry(EntryType.COMMAND, bytes("\u0001poison"));
        assertThatThrownBy(() -> store.apply(poison))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("entry (1,1) holds no command: the command is truncated after 7 bytes");
    }

    @Test
    void rejectsEntriesOutOfOrder() {
        Entry first = log.noop();
        log.noop();
        Entry third = log.noop();
        store.apply(first);
        assertThatThrownBy(() -> store.apply(third))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("index 3 does not follow appliedIndex 1");
        assertThatThrownBy(() -> store.apply(first)).hasMessageContaining("index 1");
    }

    @Test
    void rejectsDecreasingClusterTime() {
        log.timeMs = 5;
        store.apply(log.noop());
        log.timeMs = 4;
        assertThatThrownBy(() -> store.apply(log.noop()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("entry (2,1) would move the cluster time back from 5 ms to 4 ms");
    }

    @Test
    void rejectsUnknownQueryType() {
        StateMachine.Query foreign = new StateMachine.Query() {};
        assertThatThrownBy(() -> store.query(foreign)).isInstanceOf(IllegalArgumentException.class);
    }

    /**
     * Nodes that run different releases compare their digests, so the digest of a given state must
     * never change.
     */
    @Test
    void digestMatchesGoldenValue() {
        put("a", "1");
        put("a longer key", "a value of more than eight bytes");
        apply(new CompareAndSet(bytes("a"), new Expect.Absent(), bytes("")));
        apply(new Increment(bytes("a"), 41));
        apply(new Increment(bytes("a longer key"), 1));
        log.timeMs = 1234;
        store.apply(log.noop());
        assertThat(Long.toHexString(store.digest())).isEqualTo("7e166fe8d7e1fe41");
    }

    @Test
    void viewIsUnaffectedByLaterWrites() throws IOException {
        put("a", "1");
        put("b", "2");
        StateMachine.View view = store.view();
        put("a", "3");
        apply(new Delete(bytes("b")));
        put("c", "4");
        Contents page = Contents.of(TestLog.load(view).reader());
        assertThat(page)
                .usingRecursiveComparison()
                .isEqualTo(new Contents(
                        List.of(
                                new Item(bytes("a"), bytes("1"), 1, 1, 1),
                                new Item(bytes("b"), bytes("2"), 2, 2, 1)),
                        2));
    }
}
