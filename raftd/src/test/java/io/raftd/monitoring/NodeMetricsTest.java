package io.raftd.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the metrics of made-up node states. */
class NodeMetricsTest {
    @Test
    void spaceIsTheFreeSpaceUntilTheNodeHasMeasuredItsFiles() {
        MonitoringPages pages = new MonitoringPages(Path.of("."), Thread::new);
        pages.started(new NodeSampler(Runnable::run, () -> SampledNodes.follower(false)));
        assertThat(pages.build("/metrics", List.of()).body())
                .containsPattern("(?s)\nraftd_disk_free_bytes (\\d+\n).*raftd_disk_room_bytes \\1");
    }
}
