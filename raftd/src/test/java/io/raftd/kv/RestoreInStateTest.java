package io.raftd.kv;

import static io.raftd.kv.TestCommands.restoreOf;
import static io.raftd.kv.TestLog.bytes;
import static io.raftd.kv.TestLog.session;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.apply.StagedRestore;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.SessionStamp;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests how a snapshot of the store records restores. A restore replaces the store's contents with
 * a backup, and is called staged until it is committed. The tests cover committed restores, staged
 * restores and the rejection of malformed fields.
 */
class RestoreInStateTest {
    private static final UUID FIRST = new UUID(1, 2);
    private static final UUID SECOND = new UUID(3, 4);
    private static final byte[] ID = new byte[16];
    private static final long LIFETIME = StagedRestore.LIFETIME_MS;

    /** Serializes a store after two writes, a restore, another write, and an unfinished restore. */
    private static byte[] written() throws IOException {
        KeyValueStore store = new KeyValueStore();
        TestLog log = new TestLog();
        RestoreTotals totals = new RestoreTotals();
        totals.add(bytes("r"), bytes("1"));
        RestoreStep.Begin begin = restoreOf(totals, FIRST);
        List<Command> commands = List.of(
                new Command.Put(bytes("a"), bytes("1")),
                new Command.Put(bytes("b"), bytes("2")),
                begin,
                new RestoreStep.Batch(
                        FIRST, 0, List.of(new RestoreStep.Pair(bytes("r"), bytes("1")))),
                new RestoreStep.Commit(FIRST),
                new Command.Put(bytes("s"), bytes("")),
                new RestoreStep.Begin(SECOND, 5, 1_000, -1),
                new RestoreStep.Batch(
                        SECOND, 7, List.of(new RestoreStep.Pair(bytes("x"), bytes("")))),
                new RestoreStep.Batch(
                        SECOND, 0, List.of(new RestoreStep.Pair(bytes("x"), bytes("y")))));
        for (int i = 0; i < commands.size(); i++) {
            log.timeMs = i;
            store.apply(log.command(
                    new SessionStamp(session(1), i + 1, Math.max(1, i), 0), commands.get(i)));
        }
        return StateCodecTest.written(store.view());
    }

    /** Existing snapshots use this format, so it must not change. */
    @Test
    void matchesGoldenBytes() throws IOException {
        String hex = """
                02 0000000000000009 0000000000000008
                01 0000000000000001 0000000000000002 0000000000000002
                0000000000000002

                0000000000000002
                0001 72 00000001 31
                0000000000000001 0000000000000001 0000000000000001
                0001 73 00000000
                0000000000000002 0000000000000002 0000000000000001

                0000000000000001
                5e55100000000000 0000000000000001 00000000000927c8 0000000000000008 0002
                0000000000000008 06
                0000000000000009 01 0000000000000004 00 0000000000000000

                01 0000000000000003 0000000000000004
                0000000000000005 00000000000003e8 ffffffffffffffff
                0000000000000001 00000000000927c8
                0000000000000001
                0001 78 00000001 79
                """;
        byte[] expected = HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
        byte[] state = written();
        assertThat(state).startsWith(expected).hasSize(expected.length + 16);
        assertThat(StateCodecTest.written(StateCodecTest.restored(state).view()))
                .isEqualTo(state);
    }

    @Test
    void everyTruncationAndEveryFlippedBitIsRefused() throws IOException {
        byte[] whole = written();
        for (int at = 0; at < whole.length; at++) {
            byte[] cut = Arrays.copyOf(whole, at);
            assertThatThrownBy(() -> StateCodecTest.restored(cut)).isInstanceOf(IOException.class);
            for (int bit = 0; bit < 8; bit++) {
                byte[] flipped = whole.clone();
                flipped[at] ^= (byte) (1 << bit);
                assertThatThrownBy(() -> StateCodecTest.restored(flipped))
                        .as("byte %d, bit %d", at, bit)
                        .isInstanceOf(IOException.class);
            }
        }
    }

    private static RawState raw(int restored) {
        return new RawState().int8(2).int64(9, 10).int8(restored);
    }

    /**
     * Returns the first part of a snapshot of an empty store. The store has a staged restore that
     * expects two items and 300 bytes. The returned bytes end just before the restore's expiry
     * time.
     */
    private static RawState staging(long next) {
        return raw(0).int64(5, 0, 0).int8(1).bytes(ID).int64(2, 300, 0, next);
    }

    static Stream<Arguments> states() {
        String no = " is outside the valid range ";
        String most = no + "0 to " + Long.MAX_VALUE;
        return Stream.of(
                refused(raw(2), 17, "restored 2 is neither 0 nor 1"),
                refused(raw(1).bytes(ID).int64(-1), 34, "pre-restore revision -1" + most),
                refused(
                        raw(1).bytes(ID).int64(9, 0),
                        42,
                        "revision 0" + no + "1 to " + (Long.MAX_VALUE - 9)),
                refused(
                        raw(1).bytes(ID).int64(1, Long.MAX_VALUE),
                        42,
                        "revision " + Long.MAX_VALUE + no + "1 to " + (Long.MAX_VALUE - 1)),
                refused(raw(0).int64(5, 0, 0).int8(2), 42, "staging 2 is neither 0 nor 1"),
                refused(
                        raw(0).int64(5, 0, 0).int8(0),
                        42,
                        "this format version requires a restore record, but there is none"),
                refused(
                        raw(0).int64(5, 0, 0).int8(1).bytes(ID).int64(-1),
                        59,
                        "announced item count -1" + most),
                refused(
                        raw(0).int64(5, 0, 0).int8(1).bytes(ID).int64(1, RestoreStep.MAX_BYTES + 1),
                        67,
                        "announced size " + (RestoreStep.MAX_BYTES + 1) + no + "0 to "
                                + RestoreStep.MAX_BYTES),
                refused(staging(-1), 83, "next batch -1" + most),
                refused(staging(1).int64(10), 91, "expiry 10" + no + "11 to " + (10 + LIFETIME)),
                refused(
                        staging(1).int64(11 + LIFETIME),
                        91,
                        "expiry " + (11 + LIFETIME) + no + "11 to " + (10 + LIFETIME)),
                refused(staging(0).int64(11, 1), 99, "staged item count 1" + no + "0 to 0"),
                refused(staging(2).int64(11, 1), 99, "staged item count 1" + no + "2 to 2"),
                refused(staging(1).int64(11, 3), 99, "staged item count 3" + no + "1 to 2"),
                refused(
                        staging(1).int64(11, 2).key(bytes("k")).int32(0).key(bytes("k")),
                        116,
                        "key is out of order"),
                refused(
                        staging(1).int64(11, 1).key(bytes("k")).int32(172).bytes(new byte[172]),
                        114,
                        "the staged restore exceeds its announced size of 300 bytes"));
    }

    private static Arguments refused(RawState raw, int at, String what) {
        return arguments(raw, "cannot read the state at byte " + at + ": " + what);
    }

    @ParameterizedTest
    @MethodSource("states")
    void rejectsInvalidField(RawState raw, String message) {
        assertThatThrownBy(() -> StateReader.open(new ByteArrayInputStream(raw.toByteArray()))
                        .end())
                .isInstanceOf(IOException.class)
                .hasMessage(message);
    }
}
