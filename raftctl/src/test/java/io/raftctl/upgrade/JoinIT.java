package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.e2e.NumberedKeys;
import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.ProcessCluster;
import io.raftctl.e2e.SnapshotFiles;
import io.raftd.fixture.LiveNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that a node of the current release can join a cluster of the last release, and vice versa.
 * The cluster's log has been compacted, so the joining node must install a snapshot. That node then
 * becomes leader and sends a snapshot to a third node. Finally the test removes the new leader from
 * the cluster.
 */
@Tag("upgrade")
class JoinIT {
    private static final int REMOVED = 68;

    /** Slightly more entries than the log retains after compaction. */
    private static final int MORE_THAN_KEPT = 11_000;

    private static final int LARGE_KEYS = 300;
    private static final int LARGE_BYTES = 256 << 10;

    private static final String[] OPTIONS = {"--snapshot-entries=500", "--segment-size=64KiB"};

    @RegisterExtension
    final OperatedCluster today = new OperatedCluster(Release.CURRENT.checkout(), OPTIONS);

    @RegisterExtension
    final OperatedCluster recent = new OperatedCluster(Release.LAST.checkout(), OPTIONS);

    @Test
    void newNodeJoinsClusterOfTheLastRelease() {
        join(recent, Release.LAST, Release.CURRENT);
    }

    @Test
    void nodeOfTheLastReleaseJoinsNewCluster() {
        join(today, Release.CURRENT, Release.LAST);
    }

    @Test
    void transferFromTheLastReleaseResumes() {
        resume(recent, Release.CURRENT);
    }

    @Test
    void transferToTheLastReleaseResumes() {
        resume(today, Release.LAST);
    }

    private static void resume(OperatedCluster cluster, Release receiving) {
        cluster.bootstrap(1);
        LiveNode learner = cluster.join("n2", receiving.checkout());
        cluster.succeed("member", "add", "n2", learner.address(), "--learner");
        cluster.succeed("snapshot", "take", "n2");
        learner.kill();
        NumberedKeys keys = new NumberedKeys(cluster, "large-", LARGE_BYTES);
        keys.write(LARGE_KEYS);
        await("a log without the learner's next entry")
                .atMost(ProcessCluster.BOUND)
                .until(() -> {
                    keys.write(1);
                    cluster.succeed("snapshot", "take", "n1");
                    return cluster.look("log", "stats", "--node", "n1")
                                    .get("firstIndex")
                                    .getAsLong()
                            > 20;
                });

        long stateBytes = (long) LARGE_KEYS * LARGE_BYTES;
        long part = SnapshotFiles.killInTheMiddleOfTheTransfer(learner, stateBytes);
        SnapshotFiles.resumeTheTransfer(learner, part);

        cluster.awaitAll("healthy", "caught-up=n2");
        cluster.succeed("member", "promote", "n2");
        cluster.succeed("leader", "transfer", "n2");
        keys.check();
    }

    private static void join(OperatedCluster cluster, Release members, Release joining) {
        cluster.bootstrap(1);
        NumberedKeys keys = new NumberedKeys(cluster, "key-", 50);
        keys.write(MORE_THAN_KEPT);
        awaitShortLog(cluster, "n1");

        add(cluster, "n2", joining);
        keys.write(100);
        cluster.succeed("leader", "transfer", "n2");
        keys.check();

        add(cluster, "n3", members);
        keys.write(100);
        cluster.succeed("log", "compare");
        cluster.succeed("member", "remove", "n2", "--yes");
        cluster.get("n2").awaitEnd(REMOVED);
        keys.check();
    }

    private static void add(OperatedCluster cluster, String id, Release release) {
        LiveNode joined = cluster.join(id, release.checkout());
        for (Release ctl : List.of(release, Release.LAST)) {
            assertThat(ctl.ctl(cluster, "member", "add", id, joined.address()).exit())
                    .as("exit code of 'member add %s', run with the raftctl of %s", id, ctl)
                    .isZero();
        }
        cluster.awaitAll("healthy", "caught-up=" + id);
        awaitShortLog(cluster, id);
    }

    /**
     * Waits until the node's log starts after index 1, which proves that the node has a snapshot.
     */
    private static void awaitShortLog(ProcessCluster cluster, String id) {
        await("a log that starts after index 1 on " + id)
                .atMost(ProcessCluster.BOUND)
                .until(() -> cluster.look("log", "stats", "--node", id)
                                .get("firstIndex")
                                .getAsLong()
                        > 1);
    }
}
