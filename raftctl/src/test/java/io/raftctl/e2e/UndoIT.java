package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.raftd.client.ClusterClient;
import io.raftd.client.api.HeldLease;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnRequest;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.DeleteRangeResponse;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.testing.OwnThread;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finds and undoes mistakes on real nodes. */
@Tag("gate")
class UndoIT {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final int KEYS = 100_000;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(SecuredCluster.LONG_ELECTION_TIMEOUT);

    @TempDir
    Path temp;

    private static JsonObject newest(ProcessCluster cluster, String... options) {
        String[] words = Stream.concat(Stream.of("log", "show", "--last", "1"), Stream.of(options))
                .toArray(String[]::new);
        return cluster.look(words).getAsJsonArray("entries").get(0).getAsJsonObject();
    }

    private static String newestIndex(ProcessCluster cluster, String prefix) {
        return newest(cluster, "--prefix", prefix).get("index").getAsString();
    }

    private static void dropHistory(ProcessCluster cluster) {
        String revision = cluster.look("kv", "put", "mark", "").get("revision").getAsString();
        cluster.look("kv", "compact", revision, "--yes");
    }

    private static Map<String, String> scan(RaftdClient client) {
        return client.list(Keys.prefix("app/")).items().stream()
                .collect(Collectors.toMap(
                        item -> item.key().toString(), item -> item.value().toString()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesWhoDeletedKeysAtAFollowerAndBringsTheRestBack(boolean historyDropped)
            throws Exception {
        SecuredCluster cluster = SecuredCluster.start(daemons, temp);
        cluster.tls("client", "web", "--role", "writer");
        Endpoint follower = Endpoint.parse(
                daemons.get(daemons.othersThan(cluster.awaitLeader()).get(0)).address());
        try (RaftdClient client = RaftdClient.connect(cluster.reach(BOUND));
                GrpcClient web = GrpcClient.connect(
                        follower, cluster.as("web").reach(BOUND).tls(), BOUND)) {
            Map<String, String> expected = fill(client);
            web.call(
                    "/etcdserverpb.KV/DeleteRange",
                    DeleteRangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("app/"))
                            .setRangeEnd(ByteString.copyFromUtf8("app0"))
                            .build(),
                    DeleteRangeResponse.parser());
            JsonObject entry = newest(cluster, "--prefix", "app/");
            assertThat(entry.get("by").getAsString()).isEqualTo("web");
            AtomicBoolean done = new AtomicBoolean();
            CompletableFuture<Void> others = OwnThread.run(() -> write(client, expected, done));
            if (historyDropped) {
                dropHistory(cluster);
            }

            String index = entry.get("index").getAsString();
            killHalfway(cluster, client, "undo", "--index", index, "--yes");
            String said = cluster.inside("undo", "--index", index, "--yes").out();

            done.set(true);
            others.join();
            assertThat(scan(client)).containsExactlyInAnyOrderEntriesOf(expected);
            // The second run also deletes a key, if the killed one brought it back too late.
            assertThat(said)
                    .containsPattern("(Brought back|Undid the changes to) [0-9,]+ keys")
                    .contains("changed later, and", "already reverted");
        }
    }

    @Test
    void bringsBackADeletionThatIsLargerThanTheHistoryOfAReplay() {
        daemons.bootstrap(1, node -> node.setVariable("RAFTD_JAVA_OPTS", "-Xmx512m"));
        daemons.awaitHealthy();
        try (RaftdClient client = RaftdClient.connect(daemons.endpoints())) {
            IntStream.range(0, 75).forEach(i -> client.put("app/" + i, "v".repeat(1_000_000)));
            client.delete(Keys.prefix("app/"));
            String index = newestIndex(daemons, "app/");
            dropHistory(daemons);

            assertThat(daemons.look("undo", index, "--dry-run").getAsJsonArray("keys"))
                    .hasSize(75);
        }
    }

    @Test
    void undoOfARetryNamesTheEntryThatTookEffect() throws IOException {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        Request.Builder put = Request.newBuilder().setTimeoutMs((int) BOUND.toMillis());
        put.getPutBuilder().setKey(ByteString.copyFromUtf8("app/k"));
        put.getSessionBuilder().setHigh(7).setSequence(1).setFirstIncomplete(1);
        String original = send(put.build());
        IntStream.range(0, 9).forEach(i -> daemons.look("kv", "put", "other", "" + i));
        send(put.build());
        String retry = send(put.build());

        assertThat(daemons.inside("undo", "--index", retry, "--yes").err())
                .contains("was only a retry of entry " + original + "; undo the original");
    }

    @Test
    void undoesARevision() {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        for (String key : List.of("a", "b", "c", "d")) {
            daemons.look("kv", "put", key, "wrong");
        }
        daemons.look("snapshot", "take");
        assertThat(daemons.inside("undo", "--revision", "3..4", "--dry-run").out())
                .contains("(revision 3..4)", "\n  - b  - c\n");
        assertThat(daemons.inside("undo", "4", "--dry-run").err()).contains("use --revision 4");
        assertThat(daemons.inside("undo", newestIndex(daemons, "d"), "--dry-run")
                        .err())
                .doesNotContain("--revision");
        assertThat(daemons.inside("undo", "--revision", "5", "--yes").err()).contains("\n  - d\n");
        JsonObject undo = newest(daemons, "--prefix", "d");
        assertThat(undo.get("description").getAsString()).isEqualTo("txn: del d (conditional)");
        assertThat(undo.get("summary").getAsString()).isEqualTo("txn: a nested txn");

        JsonObject change = daemons.look("kv", "history", "d")
                .getAsJsonArray("changes")
                .get(1)
                .getAsJsonObject();
        assertThat(change.get("index")).isEqualTo(undo.get("index"));
        assertThat(daemons.look("undo", "--revision", change.get("revision").getAsString(), "--yes")
                        .get("from"))
                .isEqualTo(undo.get("index"));
        assertThat(daemons.inside("kv", "get", "d").out()).contains("wrong");
        assertThat(daemons.inside("undo", "--revision", "99").err())
                .contains("there is no revision 99: the newest is 7");
        assertThat(daemons.inside("undo", "3", "--revision", "1").err()).contains("only one of");
        assertThat(daemons.inside("undo").err()).contains("--index or --revision is missing");
    }

    /** Sends a write with its own session, and returns the index of its entry. */
    private String send(Request write) throws IOException {
        String before = newest(daemons).get("index").getAsString();
        Endpoint node = Endpoint.parse(daemons.endpoints());
        try (Socket socket = new Socket(node.host(), node.port())) {
            Hello hello = Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT).build();
            socket.getOutputStream().write(Frame.encode(FrameKind.HELLO, 0, hello, Frame.EMPTY));
            assertThat(socket.getInputStream().read()).isNotNegative();
            socket.getOutputStream().write(Frame.encode(FrameKind.REQUEST, 1, write, Frame.EMPTY));
            return await().atMost(BOUND)
                    .until(
                            () -> newest(daemons).get("index").getAsString(),
                            index -> !index.equals(before));
        }
    }

    private static Map<String, String> fill(RaftdClient client) {
        Map<String, String> written = new HashMap<>();
        for (int first = 0; first < KEYS; first += 125) {
            TxnOp[] puts = IntStream.range(first, first + 125)
                    .mapToObj(i -> {
                        written.put("app/" + i, "old " + i);
                        return TxnOp.put("app/" + i, "old " + i);
                    })
                    .toArray(TxnOp[]::new);
            client.txn(TxnRequest.of(puts));
        }
        return written;
    }

    /** Writes keys, and deletes some of them again. */
    private static void write(
            RaftdClient client, Map<String, String> expected, AtomicBoolean done) {
        for (Random random = new Random(1); !done.get(); ) {
            String key = "app/" + random.nextInt(KEYS);
            client.put(key, "new");
            expected.put(key, "new");
            if (random.nextBoolean()) {
                client.delete(key);
                expected.remove(key);
            }
        }
    }

    private static void killHalfway(SecuredCluster cluster, RaftdClient client, String... words) {
        Process undo = Subprocess.of(Launchers.ROOT + "/raftctl/bin/raftctl")
                .with(words)
                .env(cluster.environment())
                // A JVM's first handshake is slow beside three nodes under load.
                .env("RAFTCTL_DIAL_TIMEOUT", "20s")
                .env("RAFTCTL_TIMEOUT", "1m")
                .mergeErrors()
                .start();
        try {
            await().atMost(BOUND.multipliedBy(3))
                    .failFast(() -> assertThat(
                                    undo.isAlive()
                                            ? ""
                                            : new String(
                                                    undo.getInputStream().readAllBytes(),
                                                    StandardCharsets.UTF_8))
                            .isEmpty())
                    .until(() -> client.list(Keys.prefix("app/100")).items().stream()
                            .anyMatch(item -> item.value().toString().startsWith("old")));
        } finally {
            Subprocess.kill(undo);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bringsExpiringKeysBackAndLocksNever(boolean historyDropped) throws InterruptedException {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        try (RaftdClient client = RaftdClient.connect(daemons.endpoints());
                HeldLease lease = client.lease(BOUND)) {
            client.put("app/leased", "v", lease);
            client.put("app/timed", "v", Duration.ofHours(1));
            client.put("app/lock/" + Long.toHexString(lease.id()), "", lease);
            client.put("app/plain", "v");
            client.delete(Keys.prefix("app/"));
            String deletion = newestIndex(daemons, "app/");
            client.put("brief", "v", Duration.ofSeconds(1));
            String created = newestIndex(daemons, "brief");
            await().atMost(BOUND).until(() -> client.get("brief").isEmpty());
            client.put("kept", "right");
            client.put("kept", "wrong", Duration.ofSeconds(1));
            String expiring = newestIndex(daemons, "kept");
            await().atMost(BOUND).until(() -> client.get("kept").isEmpty());
            if (historyDropped) {
                dropHistory(daemons);
            }

            assertThat(daemons.succeed("undo", "--index", deletion, "--yes").out())
                    .contains("Brought back 3 keys", "a lock: app/lock/");
            assertThat(daemons.succeed("undo", expiring, "--dry-run").out())
                    .contains("changed 1 key");
            daemons.succeed("undo", "--index", expiring, "--yes");
            assertThat(daemons.succeed("undo", created, "--dry-run").err())
                    .contains("only created keys that have since expired");

            assertThat(scan(client)).containsOnlyKeys("app/leased", "app/plain", "app/timed");
            assertThat(daemons.look("kv", "get", "kept").get("value").getAsString())
                    .isEqualTo("right");
            client.revoke(lease.id());
            assertThat(scan(client)).containsOnlyKeys("app/plain", "app/timed");
        }
    }

    @Test
    void reversesARestoreAndAWrite() {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        String backup = temp.resolve("old.snap").toString();
        daemons.look("kv", "put", "app/a", "1");
        daemons.look("kv", "put", "app/b", "1");
        daemons.look("snapshot", "save", backup);
        daemons.look("kv", "put", "app/a", "2");
        daemons.look("kv", "del", "app/b");
        daemons.look("kv", "put", "app/c", "2");
        daemons.look("kv", "put", "app/c", "wrong");
        String put = newestIndex(daemons, "app/c");
        assertThat(daemons.succeed("undo", put, "--dry-run").out())
                .contains("changed 1 key", "~ app/c");
        daemons.look("undo", "--index", put, "--yes");
        daemons.look("snapshot", "restore", backup, "--yes");

        daemons.look("undo", "--index", newestIndex(daemons, "app/"), "--yes");

        try (RaftdClient client = RaftdClient.connect(daemons.endpoints())) {
            assertThat(scan(client)).isEqualTo(Map.of("app/a", "2", "app/c", "2"));
        }
    }

    @Test
    void onlyAMemberSpeaksForAnotherCallerAndAStoppedNodeKnowsTheNames() throws IOException {
        SecuredCluster cluster = SecuredCluster.start(daemons, temp);
        Request.Builder forged =
                Request.newBuilder().setPut(Put.newBuilder().setKey(ByteString.copyFromUtf8("k")));
        forged.getCallerBuilder().setName("somebody else").setProven(true);
        try (ClusterClient client = cluster.client(BOUND)) {
            assertThat(client.call(forged.build(), ByteString.copyFromUtf8("v")).ok())
                    .isTrue();
        }
        cluster.awaitAll("caught-up=n1");
        daemons.get("n1").stop();

        JsonObject entry = newest(
                cluster,
                "--by",
                "admin",
                "--values",
                "--data-dir",
                daemons.get("n1").data().toString());

        assertThat(entry.get("operations").toString())
                .contains("\"op\":\"put\"", "\"value\":\"v\"");
    }
}
