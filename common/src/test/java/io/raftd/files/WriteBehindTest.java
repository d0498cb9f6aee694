package io.raftd.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteBehindTest {
    private static final int MIB = 1 << 20;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, MIB, 20 * MIB + 7})
    void flushDeliversAllBytesInOrder(int size) throws IOException {
        Random random = new Random(size);
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        ByteArrayOutputStream disk = new ByteArrayOutputStream();
        try (WriteBehind out = new WriteBehind(disk)) {
            for (int at = 0; at < size; ) {
                int length = Math.min(size - at, random.nextInt(MIB));
                out.write(bytes, at, length);
                at += length;
            }
            out.flush();
            assertThat(Arrays.mismatch(disk.toByteArray(), bytes)).isEqualTo(-1);
        }
    }

    /** A disk whose first write fails, and that would accept the later ones. */
    private static final class FailsOnce extends OutputStream {
        final AtomicInteger writes = new AtomicInteger();
        final IOException failure = new IOException("No space left on device");

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (writes.incrementAndGet() == 1) {
                throw failure;
            }
        }
    }

    @Test
    void failureOfTheLastWriteReachesEveryFlush() throws IOException {
        FailsOnce disk = new FailsOnce();
        try (WriteBehind out = new WriteBehind(disk)) {
            out.write(1);
            assertThatThrownBy(out::flush).isSameAs(disk.failure);
            assertThatThrownBy(out::flush).isSameAs(disk.failure);
        }
    }

    @Test
    void failureStopsTheCallerWithinTheLimitAndNothingFollowsIt() {
        FailsOnce disk = new FailsOnce();
        try (WriteBehind out = new WriteBehind(disk)) {
            assertThatThrownBy(() -> out.write(new byte[16 * MIB])).isSameAs(disk.failure);
        }
        assertThat(disk.writes).hasValue(1);
    }
}
