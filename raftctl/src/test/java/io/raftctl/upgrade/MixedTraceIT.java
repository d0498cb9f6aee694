package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import io.raftd.fixture.LiveNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests write tracing in a cluster in which n3 still runs an older release. That release does not
 * measure how long each step of a write takes.
 */
@Tag("upgrade")
class MixedTraceIT {
    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(Release.FIRST.checkout());

    @Test
    void stepsOfAnOlderNodeAreUnknown() {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        for (LiveNode node : List.of(daemons.get("n1"), daemons.get("n2"))) {
            node.stop();
            node.use(Release.CURRENT.checkout());
            node.start();
        }
        daemons.awaitHealthy();
        assertThat(traceAt("n1"))
                .containsPattern("n2 +fsync")
                .containsPattern("n3 +round_trip")
                .contains("The steps of n3 are unknown");
        assertThat(traceAt("n3")).contains("its step times are unknown");
    }

    private String traceAt(String leader) {
        daemons.look("leader", "transfer", leader);
        return daemons.succeed("trace", "put", "k", "v", "--wait", "30s").out();
    }
}
