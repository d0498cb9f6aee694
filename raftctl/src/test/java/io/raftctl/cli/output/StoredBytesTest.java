package io.raftctl.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a value reads the same in pieces as it does as a whole. */
class StoredBytesTest {
    @ParameterizedTest
    @ValueSource(strings = {"é", "猫", "🦔", "\\x41", "\\\\x41", "\"\n", "\u202e"})
    void endOfAPieceMayFallAnywhere(String middle) {
        for (int before = 0; before < 7; before++) {
            byte[] value = ("a".repeat(StoredBytes.PIECE_BYTES - before) + middle.repeat(3) + "z")
                    .getBytes(UTF_8);
            assertSameAsWhole(value);
            value[value.length - 1] = (byte) 0xff;
            assertSameAsWhole(value);
        }
    }

    @Test
    void lastByteDecidesWhetherTheFirstCharacterIsText() {
        byte[] value = "é".repeat(2 * StoredBytes.PIECE_BYTES).getBytes(UTF_8);
        assertSameAsWhole(value);
        assertSameAsWhole(Arrays.copyOf(value, value.length - 1));
    }

    private static void assertSameAsWhole(byte[] value) {
        StoredBytes stored = new StoredBytes(ByteBuffer.wrap(value));
        StringBuilder printable = new StringBuilder();
        stored.printable(printable::append);
        assertThat(printable).hasToString(Text.printable(value));
        assertThat(stored.start()).isEqualTo(Text.start(Text.printable(value)));
        assertThat(Json.object(json -> json.bytes("v", stored)))
                .isEqualTo(Json.object(json -> json.put("v", Text.utf8(value))
                        .put("vBase64", Base64.getEncoder().encodeToString(value))));
    }
}
