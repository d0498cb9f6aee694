package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests {@code raftctl log rebuild} on a real cluster. A node with a damaged log or snapshot must
 * refuse to start. After the rebuild, it must get its data back from the other nodes.
 */
@Tag("gate")
class RebuildIT {
    private static final int CORRUPT = 65;
    private static final String OLDEST = "log/00000000000000000001.log";

    @RegisterExtension
    private final OperatedCluster daemons = new OperatedCluster("--segment-size", "64KiB");

    private String leader = "";

    /** Stops a follower and returns it. */
    private LiveNode stoppedFollower() {
        leader = daemons.awaitLeader();
        LiveNode follower = daemons.get(followers().get(0));
        follower.stop();
        return follower;
    }

    private List<String> followers() {
        return Stream.of("n1", "n2", "n3").filter(id -> !id.equals(leader)).toList();
    }

    private static void flipABit(Path file, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 1;
        Files.write(file, bytes);
    }

    private static void refusesToStart(LiveNode node, String file) {
        node.launch();
        node.awaitEnd(CORRUPT);
        assertThat(node.stderr()).contains(file + ": offset ", "raftctl log rebuild --data-dir");
    }

    private void rebuild(LiveNode node) {
        String data = node.data().toString();
        Ended plan = daemons.succeed("log", "rebuild", "--data-dir", data, "--dry-run");
        assertThat(plan.out()).startsWith("Now    " + node.id() + " is damaged");
        assertThat(daemons.ctl("log", "rebuild", "--data-dir", data).exit())
                .as("exit code with neither --yes nor a terminal")
                .isEqualTo(2);
        JsonObject done = daemons.json("log", "rebuild", "--data-dir", data, "--yes");
        assertThat(done.get("changed").getAsBoolean()).isTrue();
        node.start();
        daemons.awaitAll("caught-up=" + node.id());
        assertThat(daemons.status(node.id()).get("state").getAsString()).isEqualTo("member");
    }

    @Test
    void rebuildRecoversFromFlippedBitInLog() throws IOException {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        new NumberedKeys(daemons, "large-", 4 << 10).write(100);
        try (BackgroundWriter writer = new BackgroundWriter(daemons)) {
            writer.awaitMore(20);
            LiveNode node = stoppedFollower();
            flipABit(node.data().resolve(OLDEST), 20_000);
            refusesToStart(node, OLDEST);
            assertThat(daemons.ctl(
                                    "log",
                                    "repair",
                                    "--yes",
                                    "--data-dir",
                                    node.data().toString())
                            .exit())
                    .as("repair must not truncate durable entries")
                    .isEqualTo(9);
            writer.awaitMore(20);
            rebuild(node);
            daemons.get(leader).kill();
            writer.awaitMore(50);
            assertThat(daemons.awaitLeader())
                    .as("the leader elected by the two remaining nodes")
                    .isIn(followers());
            daemons.get(leader).start();
            daemons.awaitHealthy();
            writer.check();
            daemons.succeed("log", "verify", "--node", node.id());
        }
    }

    @Test
    void rebuildRecoversFromFlippedBitInSnapshot() throws IOException {
        daemons.bootstrap(3);
        NumberedKeys keys = new NumberedKeys(daemons, "key-", 1 << 10);
        keys.write(200);
        daemons.awaitHealthy();
        daemons.succeed("snapshot", "take", "--all");
        keys.write(200);
        LiveNode node = stoppedFollower();
        Path snapshot;
        try (Stream<Path> files = Files.list(node.data().resolve("snapshots"))) {
            snapshot = files.findFirst().orElseThrow();
        }
        flipABit(snapshot, (int) Files.size(snapshot) / 2);
        // Otherwise the log would stand in for the snapshot.
        try (Stream<Path> segments = Files.list(node.data().resolve("log"))) {
            flipABit(segments.sorted().findFirst().orElseThrow(), 5000);
        }
        refusesToStart(node, "snapshots/" + snapshot.getFileName());
        rebuild(node);
        daemons.get(leader).stop();
        keys.check();
    }
}
