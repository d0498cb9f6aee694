package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests moving a real cluster to another network. Every node keeps its disk but gets a new address.
 */
class MoveIT {
    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    private final NumberedKeys keys = new NumberedKeys(daemons, "key-", 100);

    /**
     * The nodes restart with unchanged options, so {@code --bootstrap} still lists the old
     * addresses.
     */
    @Test
    void allMembersFindEachOtherAtTheirNewAddresses() {
        daemons.bootstrap(2);
        daemons.awaitHealthy();
        keys.write(50);
        List.of("n1", "n2").forEach(id -> daemons.get(id).stop());
        LiveNode n1 = daemons.move("n1", 4);
        LiveNode n2 = daemons.move("n2", 5);
        List.of(n1, n2).forEach(LiveNode::start);

        Ended diagnosis = daemons.ctl("doctor");
        assertThat(diagnosis.out()).contains("member update n1 " + n1.address());
        Ended first = daemons.succeed("member", "update", "n1", n1.address(), "--timeout", "60s");
        assertThat(first.err()).contains("raftctl member update n2 " + n2.address());
        daemons.succeed("member", "update", "n2", n2.address(), "--timeout", "60s");
        daemons.awaitHealthy();
        keys.check();

        List.of(n1, n2).forEach(LiveNode::stop);
        List.of(n1, n2).forEach(LiveNode::start);
        daemons.awaitHealthy();
        keys.write(10);
        keys.check();
    }
}
