package io.raftctl.e2e;

import static io.raftctl.e2e.SnapshotFiles.awaitEveryMs;
import static io.raftctl.e2e.SnapshotFiles.files;
import static io.raftctl.e2e.SnapshotFiles.killInTheMiddleOfTheTransfer;
import static io.raftctl.e2e.SnapshotFiles.newestSnapshot;
import static io.raftctl.e2e.SnapshotFiles.resumeTheTransfer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that real nodes take snapshots automatically, send snapshots to each other, and restart
 * from a snapshot.
 */
class SnapshotIT {
    /** How many times the single-node test kills its node. */
    private static final int KILLS = TestRun.scaled(3);

    private static final int CORRUPT = 65;

    /** Slightly more entries than the log retains when it is compacted. */
    private static final int MORE_THAN_KEPT = 11_000;

    private static final int SMALL = 100;
    private static final int LARGE = 512 << 10;

    /** Enough large values that a snapshot transfer takes a while. */
    private static final int MANY = 64;

    private static final long STATE = (long) LARGE * MANY;

    @RegisterExtension
    final OperatedCluster daemons =
            new OperatedCluster("--snapshot-entries=500", "--segment-size=64KiB");

    private final NumberedKeys small = new NumberedKeys(daemons, "small-", SMALL);
    private final NumberedKeys large = new NumberedKeys(daemons, "large-", LARGE);

    @Test
    void nodeThatNeedsCompactedEntriesReceivesSnapshot() throws IOException {
        daemons.bootstrap(3);
        small.write(MORE_THAN_KEPT);
        for (String id : List.of("n1", "n2", "n3")) {
            awaitLogStartsAfter(1, id);
            assertThat(files(daemons.get(id), ".snap"))
                    .as("snapshots of %s", id)
                    .isNotEmpty();
            assertThat(snapshotIndex(id)).isPositive();
        }
        LiveNode lagging = daemons.get("n3");
        long last = goOnWithout(lagging);
        long part = killInTheMiddleOfTheTransfer(lagging, STATE);
        resumeTheTransfer(lagging, part);
        daemons.awaitAll("caught-up=n3", "healthy");
        awaitLogStartsAfter(last, "n3");
        assertThat(snapshotIndex("n3")).isGreaterThan(last);

        LiveNode joined = daemons.join("n4");
        daemons.succeed("member", "add", "n4", joined.address());
        awaitLogStartsAfter(1, "n4");
        assertThat(snapshotIndex("n4")).isGreaterThan(last);

        restartAll();
        small.check();
        large.check();
        flipABitOfTheNewestSnapshot(joined);
    }

    /**
     * Kills a node, then writes until the other nodes have compacted the entries that the killed
     * node needs next. Returns the killed node's last index.
     */
    private long goOnWithout(LiveNode node) {
        node.kill();
        String data = node.data().toString();
        long last = number(daemons.json("log", "stats", "--data-dir", data).get("lastIndex"));
        large.write(MANY);
        small.write(MORE_THAN_KEPT);
        await().atMost(ProcessCluster.BOUND).until(() -> {
            small.write(500);
            return firstIndex("n1") > last + 1 && firstIndex("n2") > last + 1;
        });
        return last;
    }

    private void restartAll() {
        List<LiveNode> all = Stream.of("n1", "n2", "n3", "n4").map(daemons::get).toList();
        all.forEach(LiveNode::stop);
        all.forEach(LiveNode::launch);
        all.forEach(LiveNode::awaitReady);
        daemons.awaitHealthy();
        all.forEach(node -> assertThat(snapshotIndex(node.id())).isPositive());
    }

    private static void flipABitOfTheNewestSnapshot(LiveNode node) throws IOException {
        node.stop();
        Path newest = newestSnapshot(node);
        byte[] bytes = Files.readAllBytes(newest);
        bytes[bytes.length / 2] ^= 1;
        Files.write(newest, bytes);
        node.launch();
        node.awaitEnd(CORRUPT);
        assertThat(node.stderr())
                .contains("snapshots/" + newest.getFileName() + ": offset ", "raftctl log rebuild");
    }

    @Test
    @Tag("gate")
    void killDuringSnapshotLosesNoData() {
        daemons.bootstrap(1);
        large.write(MANY / 2);
        LiveNode alone = daemons.get("n1");
        int cutShort = 0;
        try (BackgroundWriter writer = new BackgroundWriter(daemons)) {
            for (int i = 0; i < KILLS; i++) {
                writer.awaitMore(5);
                awaitEveryMs().until(() -> !files(alone, ".tmp").isEmpty());
                alone.kill();
                cutShort += files(alone, ".tmp").size();
                alone.start();
            }
            writer.check();
        }
        large.check();
        assertThat(cutShort).as("snapshots that a kill left unfinished").isPositive();
        await().atMost(ProcessCluster.BOUND).until(() -> files(alone, ".tmp").isEmpty());
        daemons.succeed("log", "verify");
    }

    private void awaitLogStartsAfter(long index, String id) {
        await().atMost(ProcessCluster.BOUND).until(() -> firstIndex(id) > index);
    }

    private long firstIndex(String id) {
        return number(daemons.look("log", "stats", "--node", id).get("firstIndex"));
    }

    private long snapshotIndex(String id) {
        return number(daemons.status(id).get("snapshotIndex"));
    }

    /** Returns the number, or 0 for a JSON null. */
    private static long number(JsonElement element) {
        return element.isJsonNull() ? 0 : element.getAsLong();
    }
}
