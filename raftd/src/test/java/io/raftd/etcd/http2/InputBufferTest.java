package io.raftd.etcd.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class InputBufferTest {
    @Test
    void copiesALargeMessageOnlyAFewTimesOver() {
        InputBuffer input = new InputBuffer();
        byte[] piece = new byte[1 << 20];
        long copied = 0;
        for (int i = 0; i < 64; i++) {
            int before = input.capacity();
            input.keep(input.with(Unpooled.wrappedBuffer(piece)));
            copied += input.capacity() == before ? 0 : before;
        }
        assertThat(input.capacity()).isBetween(64 << 20, 100 << 20);
        assertThat(copied).isLessThan(3 * 64L << 20);
    }
}
