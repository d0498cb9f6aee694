package io.raftd.storage;

import static io.raftd.storage.history.HistoryDirectory.TAIL_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.history.HistoryDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Tests how much of a long history goes with a snapshot. */
class HistoryTailTest {
    private static final int PART = 200_000;

    private final HistoryDirectory history = new HistoryDirectory(new CrashableFiles(), 1 << 18);

    @Test
    void senderStopsAtTheTail() throws IOException {
        long end = 0;
        for (; end < TAIL_BYTES + PART; end += PART) {
            history.write(end, ByteBuffer.allocate(PART));
        }
        history.mark(1, PART);
        history.mark(2, end);
        assertThat(history.tailBytes(1)).isEqualTo(PART);
        assertThat(history.tailBytes(2)).isEqualTo(TAIL_BYTES);
        assertThat(history.tailBytes(3)).isZero();
        assertThat(history.send(2, TAIL_BYTES - 7, PART)).hasSize(7);
        assertThat(history.send(2, TAIL_BYTES, PART)).isEmpty();
    }

    @Test
    void receivedTailDoesNotJoinUpWithTheOldHistory() throws IOException {
        history.write(0, ByteBuffer.allocate(PART));
        history.receiver().receive(1, 0, new byte[PART]);
        history.receiver().markReceived(1);
        var extent = history.rewind(1);
        assertThat(extent.certain()).isEqualTo(extent.end());
    }

    @Test
    void receiverTakesNoMoreFromAnOlderLeader() {
        assertThat(history.receiver().receive(1, 0, new byte[7])).isTrue();
        assertThat(history.receiver().receive(1, TAIL_BYTES - 7, new byte[7])).isTrue();
        assertThat(history.receiver().receive(1, TAIL_BYTES, new byte[1])).isFalse();
    }
}
