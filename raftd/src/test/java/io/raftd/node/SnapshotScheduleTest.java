package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests when a quiet node takes a snapshot before it is due. */
class SnapshotScheduleTest {
    private static final long SECOND = 1_000_000_000;
    private static final Entry ENTRY = Entry.genesis(
            new UUID(7, 7),
            Configuration.of(List.of(new Member(new ReplicaId("n1", new UUID(1, 1)), "n1:1"))),
            0);

    private SnapshotSchedule schedule = new SnapshotSchedule(SnapshotPolicy.DEFAULT);
    private long now;

    private void apply(int entries, int perSecond) {
        for (int i = 0; i < entries; i++) {
            now += SECOND / perSecond;
            schedule.applied(ENTRY, now);
        }
    }

    @Test
    void longLogIsCoveredOnceTheLoadIsLight() {
        apply(300_000, 1000);
        assertThat(schedule.isOpportune(0, now)).isFalse();
        apply(400, 20);
        assertThat(schedule.isOpportune(0, now)).isFalse();
        apply(220, 20);
        assertThat(schedule.isDue(0)).isFalse();
        assertThat(schedule.isOpportune(0, now)).isTrue();
        schedule.covered();
        assertThat(schedule.isOpportune(0, now + 3600 * SECOND)).isFalse();
    }

    @Test
    void logThatIsShortBesideTheStateStays() {
        apply(300_000, 1000);
        assertThat(schedule.isOpportune(1L << 30, now + 60 * SECOND)).isFalse();
    }

    @Test
    void lowThresholdsDoNotFallFurther() {
        schedule = new SnapshotSchedule(new SnapshotPolicy(1 << 20, 1000));
        apply(900, 1000);
        assertThat(schedule.isOpportune(0, now + 60 * SECOND)).isFalse();
    }
}
