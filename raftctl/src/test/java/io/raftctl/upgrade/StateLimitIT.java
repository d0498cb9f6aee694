package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.NumberedKeys;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.fixture.LiveNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the size limit of the key-value state. The oldest release has no such limit, so these tests
 * use data and clients from that release.
 */
@Tag("upgrade")
class StateLimitIT {
    private static final int VALUE_BYTES = 64 << 10;

    @RegisterExtension
    final OperatedCluster old = new OperatedCluster(Release.FIRST.checkout());

    @RegisterExtension
    final OperatedCluster small = new OperatedCluster("--max-state=1MiB");

    @Test
    void upgradedNodeJustAboveTheDefaultLimitAcceptsWrites() {
        old.bootstrap(1);
        NumberedKeys keys = new NumberedKeys(old, "key-", VALUE_BYTES);
        // Write 182 MiB. With the default heap size, the limit is about 178 MiB.
        keys.write(182 * 16);
        LiveNode node = old.get("n1");
        node.use(Release.CURRENT.checkout());
        for (int start = 0; start < 2; start++) {
            node.stop();
            node.start();
            keys.write(2);
            assertThat(Release.CURRENT.ctl(old, "status").out())
                    .containsPattern("MiB \\(10[0-5]%\\)");
            keys.write(2);
        }
    }

    @Test
    void oldClientReportsAFullStateAsFailed() {
        small.bootstrap(1);
        NumberedKeys keys = new NumberedKeys(small, "key-", VALUE_BYTES);
        for (int i = 0; i < 15; i++) {
            keys.write(1);
        }
        assertRefused(Release.FIRST, "FAILED");
        assertRefused(Release.CURRENT, "STATE_FULL");
    }

    private void assertRefused(Release client, String error) {
        VerbResult result = VerbResult.of(
                client.ctl(small, "kv", "put", "k", "x".repeat(VALUE_BYTES), "-o", "json"));
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.error()).isEqualTo(error);
    }
}
