package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.port.DiskCapacity;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests whose disk limits the size of the state. */
class DiskLimitTest {
    private static final DiskCapacity LARGE = new DiskCapacity(9000, 8000);

    private static DiskLimit limit(long state, DiskCapacity... disks) {
        Configuration voters = Configuration.of(IntStream.range(0, disks.length)
                .mapToObj(i -> new Member(new ReplicaId("n" + i, new UUID(1, i)), "n" + i + ":1"))
                .toList());
        return DiskLimit.of(
                voters, voter -> disks[(int) voter.disk().getLeastSignificantBits()], state);
    }

    @Case("S51")
    @Test
    void smallestDiskAppliesUntilTheStateHasOutgrownIt() {
        DiskCapacity small = new DiskCapacity(800, 800);
        assertThat(limit(850, LARGE, small, LARGE)).isEqualTo(new DiskLimit(800, "n1"));
        assertThat(limit(1000, LARGE, small, LARGE).bytes()).isEqualTo(8000);
        assertThat(limit(1000, LARGE, small, small).bytes()).isEqualTo(800);
    }

    @Case("S51")
    @Test
    void otherProgramsCountOnlyWhereAQuorumNeedsTheSpace() {
        DiskCapacity crowded = new DiskCapacity(9000, 50);
        assertThat(limit(0, LARGE, crowded, LARGE).bytes()).isEqualTo(8000);
        assertThat(limit(0, LARGE, crowded, crowded).bytes()).isEqualTo(50);
        assertThat(limit(0, crowded)).isEqualTo(new DiskLimit(50, "n0"));
        assertThat(limit(0, DiskCapacity.UNKNOWN)).isEqualTo(DiskLimit.NONE);
    }
}
