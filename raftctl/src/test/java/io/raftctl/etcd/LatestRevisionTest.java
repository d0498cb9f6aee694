package io.raftctl.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.KeyCursor;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeyValue;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the last look at the source of a finished copy. */
class LatestRevisionTest {
    private record Stopped(long revision, long count, boolean isProtected) implements KeySource {
        @Override
        public long latestRevision() {
            throw new Failure(ErrorCode.UNREACHABLE, "cannot reach etcd");
        }

        @Override
        public KeyCursor<KeyValue> keys() {
            return new KeyCursor<>(last -> new KeyCursor.Page<>(List.of(), false));
        }

        @Override
        public long ttlMs(long lease) {
            return 0;
        }
    }

    @Test
    void stoppedSourceCausesOnlyAWarning() {
        LatestRevision latest = LatestRevision.ofEtcd(new Stopped(5, 0, false), 7);
        assertThat(latest.revision()).isNull();
        assertThat(latest.warnings())
                .contains("warning: etcd may have changed after revision 7: cannot reach etcd");
    }
}
