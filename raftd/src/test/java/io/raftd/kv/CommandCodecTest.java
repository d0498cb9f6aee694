package io.raftd.kv;

import static io.raftd.kv.TestLog.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Delete;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.SessionStamp;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the binary format of key-value commands in the log, including the rejection of malformed
 * input.
 */
class CommandCodecTest {
    private static final UUID SESSION = new UUID(0x0123456789abcdefL, 0xfedcba9876543210L);
    private static final UUID RESTORE = new UUID(0x1122334455667788L, 0x99aabbccddeeff00L);
    private static final String RESTORE_HEX = "112233445566778899aabbccddeeff00";
    private static final SessionStamp STAMP =
            new SessionStamp(SESSION, 0x105, 0x102, 0x1_0000_0007L);
    private static final String STAMP_HEX =
            "0123456789abcdeffedcba987654321000000000000001050000000000000102" + "0000000100000007";

    static Stream<Arguments> commands() {
        return Stream.of(
                golden("01", new Put(bytes("k"), bytes("vw")), "0001 6b 00000002 7677"),
                golden("01", new Put(bytes("kl"), bytes("")), "0002 6b6c 00000000"),
                golden("02", new Delete(bytes("k")), "0001 6b"),
                golden(
                        "03",
                        new CompareAndSet(bytes("k"), new Expect.Absent(), bytes("n")),
                        "0001 6b 00 00000001 6e"),
                golden(
                        "03",
                        new CompareAndSet(bytes("k"), new Expect.Revision(258), bytes("n")),
                        "0001 6b 01 0000000000000102 00000001 6e"),
                golden(
                        "03",
                        new CompareAndSet(bytes("k"), new Expect.Value(bytes("old")), bytes("n")),
                        "0001 6b 02 00000003 6f6c64 00000001 6e"),
                golden("04", new Increment(bytes("k"), -2), "0001 6b fffffffffffffffe"),
                golden(
                        "05",
                        new RestoreStep.Begin(RESTORE, 3, 0x180, -2),
                        RESTORE_HEX + "0000000000000003 0000000000000180 fffffffffffffffe"),
                golden(
                        "06",
                        new RestoreStep.Batch(
                                RESTORE,
                                9,
                                List.of(
                                        new RestoreStep.Pair(bytes("k"), bytes("vw")),
                                        new RestoreStep.Pair(bytes("lm"), bytes("")))),
                        RESTORE_HEX + "0000000000000009 00000002"
                                + "0001 6b 00000002 7677 0002 6c6d 00000000"),
                golden("07", new RestoreStep.Commit(RESTORE), RESTORE_HEX),
                golden("08", new RestoreStep.Abort(RESTORE), RESTORE_HEX));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void callerFollowsTheStampAndTakesOneMoreByte(Command command, String unnamed) {
        Proposal proposal = new Proposal(STAMP, command, bytes("web"));

        byte[] encoded = CommandCodec.encode(proposal);

        assertThat(HexFormat.of().formatHex(encoded))
                .isEqualTo("02" + unnamed.substring(2).replace(STAMP_HEX, STAMP_HEX + "03776562"));
        assertThat(CommandCodec.decode(encoded, 0, encoded.length))
                .usingRecursiveComparison()
                .isEqualTo(proposal);
    }

    @Test
    void longCallerIsCut() {
        byte[] encoded =
                CommandCodec.encode(new Proposal(STAMP, new Delete(bytes("k")), new byte[400]));

        assertThat(CommandCodec.decode(encoded, 0, encoded.length).caller()).hasSize(255);
    }

    private static Arguments golden(String kind, Command command, String keyAndBody) {
        return Arguments.of(command, "01" + kind + STAMP_HEX + keyAndBody.replace(" ", ""));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void matchesGoldenBytes(Command command, String hex) {
        assertThat(HexFormat.of().formatHex(CommandCodec.encode(new Proposal(STAMP, command))))
                .isEqualTo(hex);
        Proposal decoded = decode(HexFormat.of().parseHex(hex));
        assertThat(decoded).usingRecursiveComparison().isEqualTo(new Proposal(STAMP, command));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyTruncationAndExtensionIsRefused(Command command, String hex) {
        byte[] whole = HexFormat.of().parseHex(hex);
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> decode(cut))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("the command is truncated after " + length + " bytes");
        }
        assertThatThrownBy(() -> decode(Arrays.copyOf(whole, whole.length + 3)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("invalid command: 3 unexpected bytes at the end of the record");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void corruptInputIsRejectedOrRoundTrips(Command command, String hex) {
        byte[] whole = HexFormat.of().parseHex(hex);
        SplittableRandom random = new SplittableRandom(hex.hashCode());
        int refused = 0;
        for (int i = 0; i < 5_000; i++) {
            byte[] garbage = whole.clone();
            for (int n = 1 + random.nextInt(3); n > 0; n--) {
                garbage[random.nextInt(garbage.length)] = (byte) random.nextInt(256);
            }
            try {
                assertThat(CommandCodec.encode(decode(garbage))).isEqualTo(garbage);
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageContaining(" ");
                refused++;
            }
        }
        assertThat(refused).isBetween(1_000, 4_999);
    }

    @Test
    void decodesWithinALargerArray() {
        byte[] whole = CommandCodec.encode(new Proposal(STAMP, new Put(bytes("k"), bytes("v"))));
        byte[] padded = new byte[whole.length + 20];
        Arrays.fill(padded, (byte) 0x55);
        System.arraycopy(whole, 0, padded, 7, whole.length);
        Proposal decoded = CommandCodec.decode(padded, 7, whole.length);
        assertThat(CommandCodec.encode(decoded)).isEqualTo(whole);
    }

    @Test
    void decodedBytesAreCopies() {
        byte[] whole = CommandCodec.encode(new Proposal(STAMP, new Put(bytes("k"), bytes("v"))));
        Put put = (Put) decode(whole).command();
        Arrays.fill(whole, (byte) 0);
        assertThat(put.key()).isEqualTo(bytes("k"));
        assertThat(put.value()).isEqualTo(bytes("v"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 00 this raftd does not support command version 0",
                "0 04 this raftd does not support command version 4",
                "1 00 command kind 0 is not supported by this release",
                "1 0d command kind 13 is not supported by this release",
                "25 00 the first incomplete sequence number is 258, but must be between 1"
                        + " and the command's sequence number 256",
                "18 80 the first incomplete sequence number is 258, but must be between 1"
                        + " and the command's sequence number -9223372036854775547",
                "24 09 sequence number 2309 is 1024 or more ahead of the first incomplete"
                        + " sequence number 258",
                "34 80 the cluster time -9223372032559808505 ms is negative",
                "42 11 the key is 4353 bytes long; it must be 1 to 4096",
                "45 03 condition kind 3 is not supported by this release",
                "46 ff a field of the command has a negative length: -16777213",
            })
    void errorNamesInvalidField(String patch) {
        byte[] b = Arrays.copyOf(
                CommandCodec.encode(new Proposal(
                        STAMP,
                        new CompareAndSet(bytes("k"), new Expect.Value(bytes("old")), bytes("n")))),
                5_000);
        List<String> parts = List.of(patch.split(" ", 3));
        b[Integer.parseInt(parts.get(0))] = (byte) Integer.parseInt(parts.get(1), 16);
        assertThatThrownBy(() -> decode(b))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(parts.get(2));
    }

    @Test
    void anEmptyKeyIsRefused() {
        byte[] b = CommandCodec.encode(new Proposal(STAMP, new Delete(bytes("k"))));
        b[43] = 0;
        assertThatThrownBy(() -> CommandCodec.decode(b, 0, b.length - 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the key is 0 bytes long; it must be 1 to 4096");
    }

    @Test
    void constructorsRejectValuesOutOfRange() {
        assertThatThrownBy(() -> new Put(new byte[0], bytes("v"))).hasMessageContaining("0 bytes");
        assertThatThrownBy(() -> new Delete(new byte[4097])).hasMessageContaining("4097 bytes");
        assertThatThrownBy(() -> new Expect.Revision(-1)).hasMessageContaining("-1 is negative");
        assertThatThrownBy(() -> new SessionStamp(SESSION, 0, 0, 0))
                .hasMessageContaining("between 1 and");
        assertThatThrownBy(() -> new SessionStamp(SESSION, 1, 2, 0))
                .hasMessageContaining("sequence number 1");
        assertThatThrownBy(() -> new SessionStamp(SESSION, 1025, 1, 0))
                .hasMessageContaining("1024");
        assertThatThrownBy(() -> new SessionStamp(SESSION, 1, 1, -1))
                .hasMessageContaining("-1 ms is negative");
        assertThat(new SessionStamp(SESSION, 1024, 1, 0).sequence()).isEqualTo(1024);
        assertThat(new Put(new byte[4096], new byte[0]).key()).hasSize(4096);
    }

    private static Proposal decode(byte[] b) {
        return CommandCodec.decode(b, 0, b.length);
    }
}
