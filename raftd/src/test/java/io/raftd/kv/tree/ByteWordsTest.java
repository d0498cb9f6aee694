package io.raftd.kv.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests {@link ByteWords}. The digests in stored snapshots depend on its exact results. */
class ByteWordsTest {
    @Test
    void wordIsPaddedWithZerosAtEveryLengthAndOffset() {
        Random random = new Random(1);
        for (int length = 0; length <= 20; length++) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            ByteBuffer padded = ByteBuffer.wrap(Arrays.copyOf(bytes, 40));
            for (int at = 0; at <= 30; at++) {
                assertThat(ByteWords.at(bytes, at))
                        .as("offset %d of %d", at, length)
                        .isEqualTo(padded.getLong(at));
            }
        }
    }
}
