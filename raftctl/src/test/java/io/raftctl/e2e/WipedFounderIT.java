package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.LiveNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The first node of a cluster that has grown loses its disk, and starts as it always has. */
class WipedFounderIT {
    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    @Test
    void waitsToBeAddedInsteadOfFoundingASecondCluster() throws IOException {
        cluster.bootstrap(1);
        LiveNode founder = cluster.get("n1");
        cluster.succeed("member", "add", "n2", cluster.join("n2").address(), "--force");
        founder.kill();
        LiveCluster.delete(founder.data());

        founder.start();

        assertThat(founder.process().out()).contains("state=waiting cluster=none");
        assertThat(cluster.ctl("-e", founder.address(), "kv", "put", "a", "1", "--timeout", "1s")
                        .err())
                .contains("node's data directory does not belong");
    }
}
