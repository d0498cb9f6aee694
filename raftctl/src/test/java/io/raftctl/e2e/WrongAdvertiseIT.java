package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.fixture.LiveNode;
import io.raftd.protocol.ErrorCode;
import io.raftd.testing.Ended;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** raftctl reaches the nodes by a host name, so only their peers can tell who is in its place. */
@Tag("gate")
class WrongAdvertiseIT {
    @RegisterExtension
    private final OperatedCluster cluster = new OperatedCluster(Launchers.ROOT);

    @Test
    void wrongAddressIsNeitherAdvisedNorStored() {
        cluster.bootstrap(2);
        LiveNode node = cluster.join("n3");
        cluster.look("member", "add", "n3", node.address());
        String wrong = node.address().replace("127.0.0.1", "127.0.0.9");
        node.stop();
        node.setExtraOptions(List.of("--advertise", wrong));
        node.start();
        cluster.awaitHealthy();

        String byName = cluster.endpoints().replace("127.0.0.1", "localhost");
        assertThat(cluster.ctl("-e", byName, "doctor").out())
                .contains("restart n3 with --advertise " + node.address());
        Ended update = cluster.ctl("member", "update", "n3", wrong, "--yes");
        assertThat(update.exit()).isEqualTo(ErrorCode.UNREACHABLE.exit());
        assertThat(update.err()).contains("restart n3 with the right --advertise");
    }

    @Test
    void leaderWithAWrongAddressFeedsANewMember() {
        cluster.bootstrap(1);
        LiveNode leader = cluster.join("n2");
        cluster.look("member", "add", "n2", leader.address());
        leader.stop();
        leader.setExtraOptions(
                List.of("--advertise", leader.address().replace("127.0.0.1", "127.0.0.9")));
        leader.start();
        cluster.awaitHealthy();
        cluster.look("leader", "transfer", "n2");

        Ended added = cluster.ctl("member", "add", "n3", cluster.join("n3").address(), "--yes");

        assertThat(added.exit()).as(added.err()).isZero();
    }
}
