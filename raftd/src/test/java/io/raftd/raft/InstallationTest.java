package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests how the size of a transfer's chunks follows its pace. */
class InstallationTest {
    private static final int SMALL = 256 << 10;
    private static final int LARGE = 1 << 20;
    private static final Settings SETTINGS = Settings.of(1_000_000_000, 100_000_000);
    private static final Configuration MEMBERS =
            Configuration.of(List.of(new Member(new ReplicaId("n1", new UUID(1, 1)), "n1:1")));

    private final Installation transfer = new Installation(
            new Snapshot(new SnapshotPoint(1, 1, 0, 0, 0, 1, MEMBERS), 1 << 30, "d"), false);

    private int chunkAfterAHeartbeatWith(int bytes) {
        transfer.sent(bytes);
        transfer.reached(transfer.next(), transfer.next());
        transfer.isStuck();
        return transfer.chunkBytes(SETTINGS);
    }

    @Test
    void chunksAreLargeOnlyWhileTheLinkIsFast() {
        assertThat(chunkAfterAHeartbeatWith(SMALL)).isEqualTo(SMALL);
        assertThat(chunkAfterAHeartbeatWith(LARGE)).isEqualTo(LARGE);
        assertThat(chunkAfterAHeartbeatWith(SMALL)).isEqualTo(SMALL);
    }

    @Test
    void bytesOfAnEarlierAttemptSayNothingAboutThePace() {
        transfer.reached(100L * LARGE, 0);
        assertThat(chunkAfterAHeartbeatWith(SMALL)).isEqualTo(SMALL);
    }
}
