package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests what the dashboard says about snapshots and backups. */
class SnapshotsViewTest {
    private static final long HOUR_MS = 3_600_000;

    private final FakeActionRunner actions = new FakeActionRunner();
    private final TestScreen screen = new TestScreen(TestScreen.plain(), actions, 80, 24).type("0");

    /** Returns a cluster with snapshots at index 100, and a backup that is 8 hours old. */
    private static PollFixture backedUp() {
        PollFixture cluster = new PollFixture(3);
        for (String node : List.of("n1", "n2", "n3")) {
            Status.Builder status = cluster.status(node)
                    .setSnapshotIndex(100)
                    .setWallTimeMs(PollFixture.NOON)
                    .setBackupTimeMs(PollFixture.NOON - 8 * HOUR_MS)
                    .setBackupIntervalMs(24 * HOUR_MS);
            status.getArchiveBuilder().setBaseIndex(40).setReachMs(5 * HOUR_MS).setBytes(3 << 20);
        }
        return cluster;
    }

    static PollFixture transferring() {
        PollFixture cluster = backedUp()
                .event("n1", "restored", 3, "scope", "all", "backupIndex", 77)
                .event("n1", "snapshot_taken", 3, "index", 100, "snapshotTerm", 3)
                .event("n2", "snapshot_installed", 3, "index", 100);
        cluster.status("n3")
                .setSnapshotIndex(0)
                .getTransferBuilder()
                .setKind("snapshot")
                .setDoneBytes(16 << 20)
                .setTotalBytes(64 << 20)
                .setEtaMs(12_000);
        return cluster;
    }

    /** Returns a poll in which every node has described a snapshot at index 100. */
    static UiEvent poll(PollFixture cluster) {
        Poll poll = cluster.poll().poll();
        SnapshotInfo file = SnapshotInfo.newBuilder()
                .setIndex(100)
                .setBytes(64 << 20)
                .setWallTimeMs(PollFixture.NOON - 90_000)
                .build();
        return new UiEvent.Polled(poll.withSnapshots(poll.cluster().nodes().stream()
                .collect(Collectors.toMap(NodeState::key, _ -> file))));
    }

    @Test
    void transferHasItsRateAndTheTimeLeft() {
        assertThat(screen.on(poll(transferring())).text())
                .contains("n3 is receiving a snapshot: 16 of 64 MiB, about 12 s left at 4 MiB/s");
    }

    @Test
    void transferWithoutAnEstimateIsTimedByThePolls() {
        PollFixture cluster = transferring();
        cluster.status("n3").getTransferBuilder().clearEtaMs();
        assertThat(screen.on(poll(cluster)).text()).contains("16 of 64 MiB").doesNotContain("left");
        cluster.pass(2000).status("n3").getTransferBuilder().setDoneBytes(32 << 20);
        assertThat(screen.on(poll(cluster)).text()).contains("about 4 s left at 8 MiB/s");
    }

    @Test
    void sizeOfAnOlderSnapshotIsNotShown() {
        assertThat(screen.on(poll(backedUp().change("n2", node -> node.setSnapshotIndex(110))))
                        .text())
                .containsPattern("n1 +100 +64MiB +\\S+s +20 +5h ")
                .containsPattern("n2 +110 +- +- +10 +5h ");
    }

    @Test
    void backupIsOverdueAfterTwoIntervals() {
        assertThat(screen.on(poll(backedUp())).text())
                .contains("Last backup 8h ago")
                .doesNotContain("Overdue");
        PollFixture cluster = backedUp().change("n2", node -> node.setBackupIntervalMs(HOUR_MS));
        assertThat(screen.on(poll(cluster)).text()).contains("Overdue: the last good backup is 8h");
    }

    @Test
    void lastBackupStaysWhenNoNodeAnswers() {
        PollFixture cluster = backedUp();
        screen.on(poll(cluster)).on(poll(cluster.silenceAll().pass(HOUR_MS)));
        assertThat(screen.text()).contains("Last backup 9h ago", "known)").doesNotContain("64MiB");
    }

    @Test
    void lastRestoreOutlastsLaterSnapshots() {
        PollFixture cluster = transferring();
        for (int i = 0; i < 30; i++) {
            cluster.pass(HOUR_MS)
                    .event(
                            "n" + (1 + i % 3),
                            i % 2 == 0 ? "snapshot_taken" : "snapshot_installed",
                            3,
                            "index",
                            i);
        }
        assertThat(screen.on(poll(cluster)).text()).contains("restored all keys", "index 29");
    }

    @Test
    void snapshotKeysActOnTheSelectedNode() {
        screen.on(poll(backedUp())).type("jjS").press(KeyType.Escape).type("I");
        assertThat(actions.planned)
                .containsExactly(new Action.TakeSnapshot("n3"), new Action.InstallSnapshot("n3"));
    }

    @Test
    void everyViewIsNamedAt80Columns() {
        screen.on(poll(backedUp()));
        for (String view : List.of("1", "2", "3", "4", "5", "6", "7", "8", "9", "0")) {
            assertThat(screen.type(view).lines().get(1)).contains("1 Over", "4 Log", "0 Snap");
        }
    }
}
