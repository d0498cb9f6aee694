package io.raftctl.backup.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeyValue;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the last look at the source of a finished copy. */
class LatestRevisionTest {
    private static final long LIVE_LEASE = 1;
    private static final KeyValue PLAIN = key("a", 2, 0);
    private static final KeyValue LEASED = key("b", 3, LIVE_LEASE);
    private static final KeyValue EXPIRING = key("c", 4, 2);

    /** {@code later} is what the store has after the copy, or null if it has stopped. */
    private record Source(
            long revision, List<KeyValue> items, @Nullable Source later) implements KeySource {
        @Override
        public KeySource latest() {
            if (later == null) {
                throw new Failure(ErrorCode.UNREACHABLE, "cannot reach etcd");
            }
            return later;
        }

        @Override
        public long count() {
            return items.size();
        }

        @Override
        public KeyCursor<KeyValue> keys() {
            return new KeyCursor<>(last -> new KeyCursor.Page<>(items, false));
        }

        @Override
        public long ttlMs(long lease) {
            return lease == LIVE_LEASE ? 1000 : 0;
        }

        @Override
        public boolean isProtected() {
            return false;
        }
    }

    private static KeyValue key(String name, long revision, long lease) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(name))
                .setModRevision(revision)
                .setLease(lease)
                .build();
    }

    private static LatestRevision after(@Nullable List<KeyValue> keys) {
        Source copied = new Source(
                7,
                List.of(PLAIN, LEASED, EXPIRING),
                keys == null ? null : new Source(9, keys, null));
        return LatestRevision.ofEtcd(copied, copied);
    }

    private static void assertPartial(LatestRevision latest, String problem) {
        assertThatThrownBy(latest::checkComplete)
                .isInstanceOfSatisfying(
                        Failure.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PARTLY_DONE))
                .hasMessageContaining(problem);
    }

    @Test
    void missedWriteOrDeletionIsAPartialResult() {
        String changed = "etcd has changed since revision 7, and is now at 9";
        assertPartial(after(List.of(key("a", 8, 0), LEASED, EXPIRING)), changed);
        assertPartial(after(List.of(PLAIN, LEASED, EXPIRING, key("d", 9, 0))), changed);
        assertPartial(after(List.of(LEASED, EXPIRING)), changed);
        assertPartial(after(List.of(PLAIN, EXPIRING)), changed);
    }

    @Test
    void writesToOtherKeysAndExpiredLeasesAreNotMissed() {
        assertThat(after(List.of(PLAIN, LEASED, EXPIRING)).doubt()).isNull();
        assertThat(after(List.of(PLAIN, LEASED)).doubt()).isNull();
    }

    @Test
    void stoppedSourceIsAPartialResult() {
        assertThat(after(null).revision()).isNull();
        assertPartial(after(null), "etcd may have changed since revision 7: cannot reach etcd");
    }
}
