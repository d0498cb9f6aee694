package io.raftctl.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.client.api.KeyWatch;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.StateMachine;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.Request;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.SnapshotReader;
import io.raftd.storage.snapshot.SnapshotWriter;
import io.raftd.testing.OwnThread;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forces snapshot installs on real nodes, and damages their snapshots. */
@Tag("gate")
class SnapshotRepairIT {
    private static final Duration BOUND = Duration.ofSeconds(60);

    @TempDir
    Path temp;

    private OperatedCluster cluster;
    private String leader;
    private String follower;

    @BeforeEach
    void start() {
        cluster = OperatedCluster.ofThree(temp.resolve("cluster"));
        leader = cluster.awaitLeader();
        follower = cluster.othersThan(leader).get(0);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void clientsOfAForcedNodeSeeNoOlderRevisionAndEachEventOnce() throws InterruptedException {
        AtomicBoolean done = new AtomicBoolean();
        try (RaftdClient client = RaftdClient.connect(cluster.get(follower).address());
                KeyWatch watch = client.watch(Keys.prefix("key-"));
                BackgroundWriter writer = new BackgroundWriter(cluster)) {
            CompletableFuture<Void> reader = OwnThread.run(() -> readUntil(done));
            for (int i = 0; i < 3; i++) {
                writer.awaitMore(200);
                JsonObject result = cluster.json("snapshot", "install", follower, "--force");
                assertThat(result.get("installed").getAsBoolean()).isTrue();
                assertThat(cluster.status(follower).get("snapshotIndex"))
                        .isEqualTo(result.get("index"));
            }
            writer.awaitMore(200);
            done.set(true);
            reader.join();
            writer.check();

            long last = client.put("key-end", "");
            List<Long> seen = new ArrayList<>();
            while (!seen.contains(last)) {
                watch.poll(BOUND).orElseThrow().events().forEach(e -> seen.add(e.revision()));
            }
            assertThat(seen)
                    .isEqualTo(LongStream.rangeClosed(watch.startRevision() + 1, last)
                            .boxed()
                            .toList());
        }
    }

    private void readUntil(AtomicBoolean done) {
        Request read = Request.newBuilder()
                .setGet(Get.newBuilder().setKey(ByteString.copyFromUtf8("any")).setStale(true))
                .build();
        try (ClusterClient client = cluster.client(BOUND)) {
            for (long seen = 0; !done.get(); ) {
                Outcome outcome = client.ask(cluster.get(follower).address(), read);
                assertThat(outcome.response().getGot().getRevision()).isGreaterThanOrEqualTo(seen);
                seen = outcome.response().getGot().getRevision();
            }
        }
    }

    @Test
    void forcedInstallCuresANodeWhoseDataDiffers() throws IOException {
        byte[] before = Files.readAllBytes(snapshotOfFollower());
        cluster.succeed("kv", "put", "k", "right");
        Path file = snapshotOfFollower();
        cluster.get(follower).stop();
        falsify(before, file);
        cluster.get(follower).start();
        cluster.awaitAll("caught-up=" + follower);
        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(cluster.ctl("doctor").out())
                        .contains("raftctl snapshot install " + follower + " --force"));
        assertThat(cluster.ctl("health").out()).contains("have different data");
        cluster.succeed("leader", "transfer", follower);
        assertThat(cluster.ctl("snapshot", "install", leader, "--force").err())
                .contains("leader's data may be wrong");
        cluster.succeed("leader", "transfer", leader);

        cluster.succeed("snapshot", "install", follower, "--force");

        assertThat(cluster.succeed(
                                "-e", cluster.get(follower).address(), "kv", "get", "k", "--stale")
                        .out())
                .startsWith("right");
        assertThat(cluster.ctl("doctor").out()).doesNotContain("DIVERGED");

        await().atMost(BOUND).until(() -> Files.notExists(file));
        Path cured = snapshotOfFollower();
        cluster.get(follower).stop();
        Files.writeString(cured, "rotten");
        cluster.get(follower).start();
        cluster.awaitAll("caught-up=" + follower);
        assertThat(cluster.succeed(
                                "-e", cluster.get(follower).address(), "kv", "get", "k", "--stale")
                        .out())
                .as("the value after a start from the archive")
                .startsWith("right");
    }

    /** Rewrites a snapshot as if the entries since an earlier one had put another value. */
    private static void falsify(byte[] earlier, Path file) throws IOException {
        SnapshotReader old = new SnapshotReader(new ByteArrayInputStream(earlier));
        StateMachine store = old.load(new KeyValueStore());
        SnapshotHeader header =
                new SnapshotReader(new ByteArrayInputStream(Files.readAllBytes(file))).header();
        SnapshotPoint end = header.point();
        byte[] put = CommandCodec.encode(new Proposal(
                new SessionStamp(new UUID(1, 1), 1, 1, end.clusterTimeMs()),
                new Command.Put("k".getBytes(UTF_8), "wrong".getBytes(UTF_8))));
        for (long index = old.header().point().index() + 1; index <= end.index(); index++) {
            Entry.Place place = new Entry.Place(index, end.term(), 0, end.clusterTimeMs(), 0);
            store.apply(Entry.encode(EntryType.COMMAND, place, put));
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            SnapshotWriter writer = new SnapshotWriter(out, header.cluster(), end);
            store.view().writeTo(writer);
            writer.end();
        }
    }

    private Path snapshotOfFollower() {
        cluster.succeed("wait", "caught-up=" + follower);
        return snapshotOf(follower);
    }

    private Path snapshotOf(String node) {
        JsonObject taken = cluster.json("snapshot", "take", node)
                .getAsJsonArray("snapshots")
                .get(0)
                .getAsJsonObject();
        return cluster.get(node)
                .data()
                .resolve(SnapshotHeader.file(
                        taken.get("index").getAsLong(), taken.get("term").getAsLong()));
    }

    private static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 60] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void commandsFallBackFromADamagedSnapshotAsTheNodeDoes() throws IOException {
        cluster.succeed("kv", "put", "k", "v");
        flip(snapshotOfFollower());
        cluster.succeed("kv", "put", "k", "later");
        cluster.succeed("wait", "caught-up=" + follower);
        String data = cluster.get(follower).data().toString();
        String backup = temp.resolve("backup").toString();

        cluster.succeed("snapshot", "save", backup, "--node", follower, "--at", "-0s");
        cluster.get(follower).stop();

        assertThat(cluster.ctl("log", "verify", "--data-dir", data).err())
                .contains("next: start the node");
        cluster.succeed("snapshot", "save", backup, "--overwrite", "--data-dir", data);
        assertThat(cluster.succeed("kv", "get", "k", "--snapshot", backup).out())
                .startsWith("later");
        assertThat(cluster.succeed("recover", "survey", "--data-dir", data).out())
                .contains("\"damaged\":false");
    }

    @Test
    void damagedSnapshotEndsNoNodeAndRaisesAnAlarm() throws IOException {
        cluster.succeed("kv", "put", "k", "v");
        flip(snapshotOf(leader));
        flip(snapshotOfFollower());

        cluster.succeed("snapshot", "verify", snapshotOf(leader).toString());
        cluster.get(follower).stop();
        cluster.get(follower).start();

        cluster.awaitHealthy();
        assertThat(cluster.ctl("health").out())
                .contains(leader + " has detected that its snapshot is damaged")
                .contains(follower + " has detected that its snapshot is damaged");
        assertThat(cluster.succeed(
                                "-e", cluster.get(follower).address(), "kv", "get", "k", "--stale")
                        .out())
                .startsWith("v");
    }
}
