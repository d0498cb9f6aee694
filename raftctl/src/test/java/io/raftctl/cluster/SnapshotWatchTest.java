package io.raftctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Sighting;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Status;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SnapshotWatchTest {
    @Test
    void unreportedWorkCountsOnlyForAFewPasses() {
        SnapshotWatch watch = new SnapshotWatch();

        assertThat(LongStream.rangeClosed(0, 30)
                        .filter(bytes -> watch.hasAdvanced(node(bytes)))
                        .count())
                .isEqualTo(8);
    }

    private static NodeView node(long writtenBytes) {
        Status status = Status.newBuilder()
                .setNode("n1")
                .setDisk(Uuids.bytes(new UUID(0, 1)))
                .setAddress("n1:7001")
                .setSnapshotWrittenBytes(writtenBytes)
                .build();
        return ClusterView.ofNode(Sighting.answered(status.getAddress(), status, 0), 0)
                .nodes()
                .get(0);
    }
}
