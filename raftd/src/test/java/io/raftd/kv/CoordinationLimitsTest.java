package io.raftd.kv;

import static io.raftd.kv.TestCommands.unconditional;
import static io.raftd.kv.TestLog.bytes;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.raftd.acceptance.Case;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Executed;
import io.raftd.kv.command.MvccCommand.Expire;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.command.TransactionResult;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the limits on transactions, leases and the history of changes (feature level 2). The states
 * in {@link CoordinationModelTest} are too small to reach these limits. Also tests the store's
 * maintenance: the commands that the store itself asks the leader to propose.
 */
class CoordinationLimitsTest {
    private static final KeyRange ALL = KeyRange.prefix(new byte[0]);

    private final TestLog log = new TestLog();
    private final KeyValueStore store = new KeyValueStore();

    CoordinationLimitsTest() {
        store.apply(log.raise());
    }

    private CommandResult apply(Command command) {
        return store.apply(log.command(SessionStamp.NONE, command));
    }

    private static TransactionOp put(String key, int valueBytes) {
        return new TransactionOp.Put(bytes(key), new byte[valueBytes], Expiry.NEVER, 0, false);
    }

    private long leases() {
        return ((QueryResult.Totals) store.query(new Query.Totals())).leases();
    }

    private @Nullable Command maintenance(long nowMs, long maxState) {
        return Stream.of(store.maintenance(nowMs, maxState), store.expiries(nowMs, 32_768))
                .flatMap(List::stream)
                .map(due -> CommandCodec.decode(due, 0, due.length).command())
                .findFirst()
                .orElse(null);
    }

    @Test
    void levelOneHasNoMaintenanceAndStopsAtANewCommand() {
        KeyValueStore old = new KeyValueStore();
        assertThat(old.maintenance(1_000_000, 8000)).isEmpty();
        assertThatIllegalStateException()
                .isThrownBy(() -> old.apply(new TestLog().command(SessionStamp.NONE, new Expire())))
                .withMessageContaining("feature level 2");
    }

    /** Timestamps are rounded down, so a difference of 500 ms may stand for 499.1 ms. */
    @Case("S54")
    @Test
    void leaseEndsOnlyAfterItsLastMillisecond() {
        apply(new Grant(1, 500));
        log.timeMs = 500;
        apply(new Expire());
        assertThat(leases()).isOne();
        assertThat(maintenance(500, Long.MAX_VALUE)).isNull();
        log.timeMs = 501;
        apply(requireNonNull(maintenance(501, Long.MAX_VALUE)));
        assertThat(leases()).isZero();
    }

    @Test
    void oneEntryExpiresAtMost256Leases() {
        for (int i = 0; i < 300; i++) {
            apply(new Grant(0, 1));
        }
        log.timeMs = 2;
        apply(new Expire());
        assertThat(leases()).isEqualTo(44);
        assertThat(maintenance(2, Long.MAX_VALUE)).isEqualTo(new Expire());
    }

    @Test
    void roundOfExpiriesEndsAtItsLimitOfKeys() {
        for (int lease = 1; lease <= 300; lease++) {
            apply(new Grant(lease, 1));
            for (String key : List.of("a" + lease, "b" + lease)) {
                apply(unconditional(new TransactionOp.Put(
                        bytes(key), new byte[0], Expiry.LEASE, lease, false)));
            }
        }
        assertThat(store.expiries(1000, 600)).hasSize(2);
        assertThat(store.expiries(1000, 512)).hasSize(1);
    }

    @Test
    void hugeDeleteIsCompleteButItsAnswersAreBounded() {
        for (int i = 0; i < 17; i++) {
            apply(unconditional(put("k" + i, 1 << 20)));
        }
        TransactionResult result =
                (TransactionResult) apply(unconditional(new TransactionOp.Delete(ALL, true)));
        assertThat(result.summary()).isEqualTo(new Executed(19, Executed.NONE_FAILED, 17));
        assertThat(result.results().get(0).items()).hasSize(4);
        assertThat(result.results().get(0).more()).isTrue();
        assertThat(Contents.changes(store.reader(), ALL, 19)).hasSize(17);
    }

    @Test
    void keyIsDuplicateOnlyIfOneRunCanWriteItTwice() {
        TransactionOp delete = new TransactionOp.Delete(ALL, false);
        Transaction either =
                new Transaction(List.of(), List.of(put("a", 1)), List.of(delete, delete));
        assertThat(either.duplicateKey()).isNull();
        assertThat(unconditional(either, put("b", 1)).duplicateKey()).isEqualTo(bytes("b"));
        assertThat(unconditional(either, delete).duplicateKey()).isEqualTo(bytes("a"));
        assertThat(unconditional(unconditional(put("a", 1), put("a", 2))).duplicateKey())
                .isEqualTo(bytes("a"));
    }
}
