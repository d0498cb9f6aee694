package io.raftd.kv;

import static io.raftd.kv.TestLog.bytes;
import static io.raftd.kv.TestLog.session;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Delete;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link KeyValueStore#growth}, which predicts how much a command will change the store's
 * estimated heap size.
 */
class StateGrowthTest {
    private final TestLog log = new TestLog();
    private final KeyValueStore store = new KeyValueStore();
    private long sequence;

    private void assertGrowth(long expected, Command command) {
        SessionStamp stamp = new SessionStamp(session(1), ++sequence, sequence, 0);
        long before = store.keys().table().bytes();
        byte[] encoded = CommandCodec.encode(new Proposal(stamp, command));
        assertThat(store.growth(encoded)).isEqualTo(expected);
        store.apply(log.command(stamp, command));
        assertThat(store.keys().table().bytes() - before).isEqualTo(expected);
        assertThat(store.growth(encoded))
                .as("growth from a command that has already been executed")
                .isZero();
    }

    @Test
    void predictedGrowthMatchesActualGrowth() {
        assertGrowth(128 + 3 + 5, new Put(bytes("abc"), new byte[5]));
        assertGrowth(2, new Put(bytes("abc"), new byte[7]));
        assertGrowth(-7, new Put(bytes("abc"), new byte[0]));
        assertGrowth(1, new CompareAndSet(bytes("abc"), new Expect.Revision(3), new byte[1]));
        assertGrowth(-128 - 3 - 1, new Delete(bytes("abc")));
        assertGrowth(0, new Delete(bytes("abc")));
        assertGrowth(128 + 1 + 1, new Increment(bytes("n"), 1));
        assertGrowth(0, new Increment(bytes("n"), 1));
    }
}
