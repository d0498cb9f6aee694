package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the pins that protect snapshots from deletion while clients download them. */
class SnapshotPinsTest {
    private static final Configuration CONFIGURATION =
            Configuration.of(List.of(new Member(new ReplicaId("n1", new UUID(1, 1)), "here:1")));

    private final SnapshotPins pins = new SnapshotPins();

    private static Snapshot at(long index) {
        SnapshotPoint point = new SnapshotPoint(index, 1, 0, 0, 0, 1, CONFIGURATION);
        return new Snapshot(point, 10, "digest");
    }

    @Test
    void eachReadRenewsPin() {
        pins.pin(at(1), 0);
        pins.pin(at(1), 5);
        assertThat(pins.pinned(5 + SnapshotPins.DURATION - 1)).containsExactly(at(1));
        assertThat(pins.pinned(5 + SnapshotPins.DURATION)).isEmpty();
    }

    @Test
    void pinsAtMostTwoSnapshots() {
        pins.pin(at(1), 0);
        pins.pin(at(2), 1);
        pins.pin(at(3), 2);
        assertThat(pins.pinned(2)).containsExactly(at(1), at(2));
        pins.pin(at(3), SnapshotPins.DURATION);
        assertThat(pins.pinned(SnapshotPins.DURATION)).containsExactly(at(2), at(3));
    }

    /** System.nanoTime may overflow. */
    @Test
    void toleratesClockOverflow() {
        long now = Long.MAX_VALUE - 1;
        pins.pin(at(1), now);
        assertThat(pins.pinned(now + SnapshotPins.DURATION - 1)).containsExactly(at(1));
        assertThat(pins.pinned(now + SnapshotPins.DURATION)).isEmpty();
    }
}
