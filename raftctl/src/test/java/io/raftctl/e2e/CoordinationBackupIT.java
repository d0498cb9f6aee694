package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.KeyItem;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how restoring a backup or recovering a cluster affects revisions, the history of changes,
 * locks and expiring keys.
 */
@Tag("gate")
class CoordinationBackupIT {
    private static final long BUMP = 1_000_000_000_000L;
    private static final Duration TTL = Duration.ofHours(1);
    private static final Duration AGE = Duration.ofMillis(1500);

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    Path temp;

    private long token;

    private RaftdClient connect() {
        return RaftdClient.connect(daemons.reach(ProcessCluster.BOUND));
    }

    private String file(String name) {
        return temp.resolve(name).toString();
    }

    private long revision() {
        return daemons.status().getAsJsonObject("history").get("revision").getAsLong();
    }

    @Test
    void tokensAndPlacesAreNeverRepeated() throws IOException, InterruptedException {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        daemons.look("kv", "put", "plain", "saved");
        daemons.look("kv", "put", "expiring", "saved", "--ttl", "1h");
        long saved = revision();
        assertFirstEvent("put");
        ageLease();
        daemons.look("snapshot", "save", file("backup"));
        restoreIntoRunningCluster();

        LiveNode node = daemons.get("n1");
        String data = node.data().toString();
        long start = restoreAsNewCluster(node);
        assertThat(assertNewCluster(node, saved)).isEqualTo(start);

        LiveNode lost = daemons.join("n2");
        daemons.look("member", "add", "n2", lost.address(), "-y");
        ageLease();
        long last = revision();
        lost.kill();
        node.kill();
        Files.writeString(
                temp.resolve("survey"),
                daemons.inside("recover", "survey", "--data-dir", data).out());
        Ended plan = daemons.inside("recover", "plan", file("survey"), "-o", file("plan"));
        assertThat(plan.exit()).as("%s", plan).isZero();
        daemons.look("recover", "apply", file("plan"), "--data-dir", data, "-y");
        assertNewCluster(node, last);

        last = revision();
        restoreAsNewCluster(node);
        assertNewCluster(node, last);

        daemons.look("snapshot", "save", file("backup"), "--overwrite");
        last = daemons.look("snapshot", "inspect", file("backup"))
                .get("revision")
                .getAsLong();
        assertThat(restoreAsNewCluster(node, "--bump-revision=" + BUMP)).isEqualTo(last + BUMP);
    }

    /** Replaces the node's data with the backup, and returns the reported start revision. */
    private long restoreAsNewCluster(LiveNode node, String... options) throws IOException {
        node.kill();
        OperatedCluster.delete(node.data());
        List<String> words = new ArrayList<>(List.of("snapshot", "restore", file("backup"), "-y"));
        words.addAll(List.of("--data-dir=" + node.data(), "--id=n1", "--listen", node.address()));
        words.addAll(List.of(options));
        JsonObject restored = daemons.look(words.toArray(String[]::new));
        return restored.get("startRevision").getAsLong();
    }

    private static Duration leaseAge(RaftdClient client) {
        return TTL.minus(
                client.timeToLive(client.get("expiring").orElseThrow().lease()).orElseThrow());
    }

    /** Waits until the log records that part of the lease's time to live has passed. */
    private void ageLease() {
        try (RaftdClient client = connect()) {
            await().atMost(ProcessCluster.BOUND).until(() -> leaseAge(client).compareTo(AGE) > 0);
            client.delete("missing");
        }
    }

    private void restoreIntoRunningCluster() throws InterruptedException {
        try (RaftdClient client = connect();
                HeldLock lock = client.lock("job")) {
            token = lock.token();
            client.delete("expiring");
            client.put("plain", "later");
            long before = client.put("running", "later", TTL);
            Optional<KeyItem> running = client.get("running");
            assertThat(daemons.inside("snapshot", "restore", file("backup"), "-y")
                            .out())
                    .startsWith("Restored 2 keys from");
            assertThat(client.get("plain").orElseThrow().value()).hasToString("saved");
            assertThat(client.get("expiring").orElseThrow().lease()).isNotZero();
            assertThat(client.get("running")).isEqualTo(running);
            assertThat(client.fenced(lock).put("plain", "fenced")).isEqualTo(before + 4);
            assertThat(daemons.inside("kv", "watch", "--from", "" + (before + 2), "--", "false")
                            .err())
                    .contains("exited with code 1 while handling the put");
            assertThat(daemons.inside("kv", "watch", "--from", "" + (before + 1))
                            .exit())
                    .isEqualTo(7);
            assertFirstEvent("resync");
        }
    }

    /** Starts the node, and returns its first revision. */
    private long assertNewCluster(LiveNode node, long before) throws InterruptedException {
        node.start();
        try (RaftdClient client = connect()) {
            assertThat(leaseAge(client)).as("the key keeps its deadline").isGreaterThan(AGE);
            long first = revision();
            assertThat(first).isGreaterThan(before + 100_000);
            assertThat(client.history(Keys.prefix(""), 0)).isEmpty();
            assertThat(daemons.inside("kv", "watch", "--from", "" + (before + 1))
                            .exit())
                    .isEqualTo(7);
            assertFirstEvent("resync");
            try (HeldLock lock = client.lock("job")) {
                assertThat(lock.token()).isGreaterThan(token);
                token = lock.token();
            }
            return first;
        }
    }

    /**
     * Resumes a watch and checks its first event. The watch runs the command {@code false} for that
     * event. Because this command fails, the watch's saved position does not advance.
     */
    private void assertFirstEvent(String event) {
        Ended ended = daemons.inside("kv", "watch", "--resume", file("place"), "--", "false");
        assertThat(ended.err()).contains("exited with code 1 while handling the " + event);
    }
}
