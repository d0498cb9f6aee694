package io.raftd.kv.tree;

import static io.raftd.kv.tree.Value.PIECE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the pieces of a value do not show. */
class ValueTest {
    @ParameterizedTest
    @ValueSource(ints = {1, PIECE_BYTES, PIECE_BYTES + 1, 3 * PIECE_BYTES})
    void givesBackItsBytes(int length) throws IOException {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        Value value = Value.of(bytes.clone());
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        ByteBuffer buffer = ByteBuffer.allocate(value.length());
        value.writeTo(stream);
        value.writeTo(buffer);
        assertThat(bytes).isEqualTo(value.bytes()).isEqualTo(stream.toByteArray());
        assertThat(Value.read(buffer.flip(), length)).isEqualTo(value);
        assertThat(value.prefix(length - 1)).isEqualTo(Arrays.copyOf(bytes, length - 1));
        bytes[length - 1]++;
        assertThat(Value.of(bytes)).isNotEqualTo(value);
    }
}
