package io.raftd.kv;

import static io.raftd.kv.RecordContents.assertSame;
import static io.raftd.kv.TestCommands.unconditional;
import static io.raftd.kv.TestLog.bytes;
import static io.raftd.kv.TestLog.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.raftd.accounts.Permission;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.AccountChange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.Comparison.Relation;
import io.raftd.kv.command.Comparison.Target;
import io.raftd.kv.command.Declined.Cause;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.MvccCommand.Compact;
import io.raftd.kv.command.MvccCommand.Expire;
import io.raftd.kv.command.MvccCommand.Fenced;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.LimitHistory;
import io.raftd.kv.command.MvccCommand.Renew;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Detail;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.command.TransactionOp.Range;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the exact encoding of the commands and the state at feature level 2, which adds
 * transactions, leases and the history of changes. Stored logs and snapshots depend on this
 * encoding. Also tests damaged input.
 */
class CoordinationFormatTest {
    private static final String NO_SESSION = "00".repeat(16) + n(1) + n(1) + n(0);
    private static final byte[] K = bytes("k");
    private static final byte[] V = bytes("v");

    private record Pinned(Command command, String body) {
        byte[] encoded() {
            return hex("01 09", NO_SESSION, body);
        }
    }

    @SuppressWarnings("NullAway") // it does not see @Nullable on an array in a class file
    private static final List<Pinned> COMMANDS = List.of(
            new Pinned(
                    new Transaction(
                            List.of(new Comparison(
                                    KeyRange.of(K), Target.MOD_REVISION, Relation.GREATER, 7, V)),
                            List.of(),
                            List.of(unconditional())),
                    "01 00000001 000000016b 00000000 02 01" + n(7) + "0000000176 00000000 00000001"
                            + "01 00000000 00000000 00000000"),
            operation(
                    new Range(KeyRange.prefix(K), 5, 6, Detail.NONE, true),
                    "02 000000016b 000000016c" + n(5) + n(6) + "02 01"),
            operation(
                    new TransactionOp.Put(K, V, Expiry.TTL, 9, false),
                    "03 000000016b 01 0000000176 02" + n(9) + "00"),
            operation(
                    new TransactionOp.Put(K, null, Expiry.KEEP, 0, true),
                    "03 000000016b 00 03" + n(0) + "01"),
            operation(new TransactionOp.Delete(KeyRange.of(K), true), "04 000000016b 00000000 01"),
            new Pinned(
                    new Fenced(K, 8, new Command.Delete(V)),
                    "02 000000016b" + n(8) + "0000002d 01 02" + NO_SESSION + "000176"),
            new Pinned(
                    new MvccCommand.Confined(K, List.of(4L), new Expire()),
                    "0a 000000016b 00000001" + n(4) + "0000002b 01 09" + NO_SESSION + "06"),
            new Pinned(new Grant(-2, 1000), "03" + n(-2) + n(1000)),
            new Pinned(new Renew(List.of(4L, 3L)), "04 00000002" + n(4) + n(3)),
            new Pinned(new Revoke(4, K), "05" + n(4) + "000000016b"),
            new Pinned(new Expire(), "06"),
            new Pinned(new Compact(12), "07" + n(12)),
            new Pinned(new LimitHistory(4096), "08" + n(4096)));

    /**
     * The id that the store derives for the lease. Every release must derive the same id from this
     * log.
     */
    private static final String LEASE = "5c192b1dea7e20a3";

    private static final String FIRST_CELL = "0000000176" + n(2) + n(2) + n(1) + n(0);
    private static final String SECOND_CELL = "000000016b" + n(2) + n(3) + n(2) + LEASE;

    private static final byte[] STATE = hex(
            "03" + n(4) + n(130) + "00" + n(3),
            // leases
            n(1) + n(30) + n(1) + LEASE + n(500) + n(520) + "01",
            // history
            n(64 << 20) + n(0) + n(2),
            "00016b" + n(2) + "00 01" + FIRST_CELL,
            "00016b" + n(3) + "01" + FIRST_CELL + "01" + SECOND_CELL,
            // items
            n(1) + "00016b" + SECOND_CELL,
            // sessions
            n(1) + "5e55100000000000" + n(1) + n(600_130) + n(1) + "0003",
            n(1) + "01" + n(2) + "00" + n(0),
            n(2) + "0a" + n(3) + n(-1) + n(0),
            n(3) + "0c" + n(3),
            // staging, digest and index
            "00 4a13bd096b1228a5" + n(4));

    private static Pinned operation(TransactionOp op, String hex) {
        return new Pinned(unconditional(op), "01 00000000 00000001" + hex + "00000000");
    }

    private static String n(long number) {
        return HexFormat.of().toHexDigits(number);
    }

    private static byte[] hex(String... parts) {
        return HexFormat.of().parseHex(String.join("", parts).replace(" ", ""));
    }

    private static byte[] flip(byte[] good, int bit) {
        byte[] bad = good.clone();
        bad[bit / 8] ^= (byte) (1 << (bit % 8));
        return bad;
    }

    private static Proposal decode(byte[] bytes) {
        return CommandCodec.decode(bytes, 0, bytes.length);
    }

    @Test
    void commandsKeepTheirBytes() {
        for (Pinned pinned : COMMANDS) {
            assertThat(CommandCodec.encode(new Proposal(SessionStamp.NONE, pinned.command)))
                    .isEqualTo(pinned.encoded());
            assertSame(decode(pinned.encoded()).command(), pinned.command);
        }
    }

    @Test
    void storedEnumsKeepTheirOrder() {
        assertThat(List.of(AccountChange.Action.values()))
                .hasToString("[ENABLE, DISABLE, ADD_USER, DELETE_USER, SET_PASSWORD, GRANT_ROLE,"
                        + " REVOKE_ROLE, ADD_ROLE, DELETE_ROLE, GRANT_PERMISSION,"
                        + " REVOKE_PERMISSION]");
        assertThat(List.of(Permission.Type.values())).hasToString("[READ, WRITE, READWRITE]");
        assertThat(List.of(Target.values()))
                .hasToString("[VERSION, CREATE_REVISION, MOD_REVISION, VALUE, LEASE]");
        assertThat(List.of(Relation.values())).hasToString("[EQUAL, GREATER, LESS, NOT_EQUAL]");
        assertThat(List.of(Detail.values())).hasToString("[FULL, KEYS, NONE]");
        assertThat(List.of(Expiry.values())).hasToString("[NEVER, LEASE, TTL, KEEP]");
        assertThat(Cause.values())
                .startsWith(
                        Cause.COMPACTED,
                        Cause.FUTURE_REVISION,
                        Cause.LEASE_NOT_FOUND,
                        Cause.LEASE_EXISTS,
                        Cause.KEY_NOT_FOUND,
                        Cause.LOCK_LOST,
                        Cause.OUTSIDE_PREFIX);
    }

    private static Stream<byte[]> wrongLengths(byte[] good) {
        return IntStream.rangeClosed(0, good.length + 1)
                .filter(length -> length != good.length)
                .mapToObj(length -> Arrays.copyOf(good, length));
    }

    @Test
    void commandOfWrongLengthIsRejected() {
        COMMANDS.stream()
                .flatMap(pinned -> wrongLengths(pinned.encoded()))
                .forEach(bad -> assertThatIllegalArgumentException().isThrownBy(() -> decode(bad)));
    }

    @Test
    void commandWithFlippedBitIsRejectedOrReadAsWritten() {
        for (Pinned pinned : COMMANDS) {
            byte[] good = pinned.encoded();
            for (int bit = 0; bit < 8 * good.length; bit++) {
                byte[] bad = flip(good, bit);
                Throwable failure = catchThrowable(() -> decode(bad));
                if (failure != null) {
                    assertThat(failure).isInstanceOf(IllegalArgumentException.class);
                } else if (!(pinned.command instanceof Fenced
                        || pinned.command instanceof MvccCommand.Confined)) {
                    // These commands are exempt, because decoding drops their inner session stamp.
                    assertThat(CommandCodec.encode(decode(bad))).isEqualTo(bad);
                }
            }
        }
    }

    @Test
    void stateKeepsItsBytes() throws IOException {
        TestLog log = new TestLog();
        KeyValueStore store = new KeyValueStore();
        log.timeMs = 100;
        store.apply(log.raise());
        long sequence = 0;
        for (Command command : List.of(
                new Command.Put(K, V),
                unconditional(new TransactionOp.Put(K, K, Expiry.TTL, 500, true)),
                new Compact(9))) {
            log.timeMs += 10;
            store.apply(
                    log.command(new SessionStamp(TestLog.session(1), ++sequence, 1, 0), command));
        }
        assertThat(snapshot(store.view()))
                .asHexString()
                .isEqualToIgnoringCase(HexFormat.of().formatHex(STATE));
        assertThat(snapshot(TestLog.readStore(new ByteArrayInputStream(STATE)).view()))
                .isEqualTo(STATE);
    }

    @Test
    void everyDamagedStateIsRejected() {
        Stream<byte[]> flipped =
                IntStream.range(0, 8 * STATE.length).mapToObj(bit -> flip(STATE, bit));
        Stream.concat(flipped, wrongLengths(STATE)).forEach(bad -> {
            assertThatIOException()
                    .isThrownBy(() -> TestLog.readStore(new ByteArrayInputStream(bad)));
            assertThatIOException()
                    .isThrownBy(() ->
                            StateReader.open(new ByteArrayInputStream(bad)).end());
        });
    }
}
