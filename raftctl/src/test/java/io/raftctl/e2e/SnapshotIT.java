package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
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
        long part = killInTheMiddleOfTheTransfer(lagging);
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

    /** Returns how many bytes of the snapshot the node had received when it was killed. */
    private static long killInTheMiddleOfTheTransfer(LiveNode node) {
        node.launch();
        awaitEveryMs().until(() -> partBytes(node) > STATE / 8);
        node.kill();
        long part = partBytes(node);
        assertThat(part).as("size of the partial file").isBetween(STATE / 8, STATE);
        return part;
    }

    /**
     * Restarts the node and checks that the transfer resumes. The partly received file must never
     * shrink, and must end up as the newest snapshot.
     */
    private static void resumeTheTransfer(LiveNode node, long part) {
        Path newest = newestSnapshot(node);
        List<Long> sizes = new ArrayList<>(List.of(part));
        node.launch();
        awaitEveryMs().until(() -> {
            long size = partBytes(node);
            if (size != sizes.get(sizes.size() - 1)) {
                sizes.add(size);
            }
            return !newestSnapshot(node).equals(newest);
        });
        assertThat(sizes)
                .as("sizes of the partial file, which count as 0 once the file is renamed")
                .last()
                .isEqualTo(0L);
        assertThat(sizes.subList(0, sizes.size() - 1))
                .as("sizes of the partial file")
                .isSorted();
        node.awaitReady();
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

    private static ConditionFactory awaitEveryMs() {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(ProcessCluster.BOUND);
    }

    /** Returns the size of the partly received snapshot, or 0 if there is none. */
    private static long partBytes(LiveNode node) {
        try {
            List<Path> parts = files(node, ".part");
            return parts.isEmpty() ? 0 : Files.size(parts.get(0));
        } catch (NoSuchFileException renamed) {
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path newestSnapshot(LiveNode node) {
        List<Path> snapshots = files(node, ".snap");
        return snapshots.get(snapshots.size() - 1);
    }

    /** Lists the files with this suffix in the snapshot directory, in index order. */
    private static List<Path> files(LiveNode node, String suffix) {
        try (Stream<Path> all = Files.list(node.data().resolve("snapshots"))) {
            return all.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
