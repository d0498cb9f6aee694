package io.raftd.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.NodeStatus.LogPosition;
import io.raftd.node.NodeStatus.StateSize;
import io.raftd.sim.files.CrashableFiles;
import org.junit.jupiter.api.Test;

/**
 * Tests the grace period after an upgrade. During this period, a node's state may exceed the
 * default size limit.
 */
class UpgradeGraceTest {
    private final CrashableFiles directory = new CrashableFiles();

    private UpgradeGrace start(boolean hasData) {
        return new UpgradeGrace(directory, hasData, Runnable::run);
    }

    /** Reports a log of 50 entries and a limit of 100 bytes. */
    private static void observe(UpgradeGrace grace, long applied, long bytes) {
        grace.observe(
                new LogPosition(1, 50, 1, 50, applied, applied),
                new StateSize(bytes, 100, 100, false, ""));
    }

    @Test
    void newNodeGetsNoGraceEvenAfterARestart() {
        assertThat(start(false).isActive()).isFalse();
        assertThat(start(true).isActive()).isFalse();
    }

    @Test
    void graceSurvivesReplayAndRestartWhileTheStateIsLarge() {
        UpgradeGrace grace = start(true);
        observe(grace, 10, 20);
        observe(grace, 50, 80);
        assertThat(grace.isActive()).isTrue();
        assertThat(start(true).isActive()).isTrue();
    }

    @Test
    void graceEndsPermanentlyOnceTheStateIsSmall() {
        UpgradeGrace grace = start(true);
        observe(grace, 50, 79);
        observe(grace, 50, 100);
        assertThat(grace.isActive()).isFalse();
        assertThat(start(true).isActive()).isFalse();
    }
}
