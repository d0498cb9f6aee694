package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import io.raftd.testing.Ended;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the lock commands in a cluster in which n3 still runs a release that has no locks. */
@Tag("upgrade")
class MixedLockIT {
    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(Release.CURRENT.checkout());

    @Test
    void verbsNameTheNodeToUpgrade() {
        daemons.bootstrap(2);
        daemons.awaitHealthy();
        daemons.look(
                "member",
                "add",
                "n3",
                daemons.join("n3", Release.FIRST.checkout()).address());
        for (String leader : List.of("n1", "n3")) {
            daemons.look("leader", "transfer", leader);
            for (String verb : List.of("lock a", "elect a", "once a --per 1h")) {
                Ended ended = daemons.inside((verb + " -- true").split(" "));
                assertThat(ended.err()).contains("n3 must be upgraded first");
                assertThat(ended.exit()).isEqualTo(125);
            }
        }
    }
}
