package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.ProcessCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades clusters of the last release with {@code raftctl restart}, while a client writes.
 * Whatever goes wrong on the way, no operation may fail, and every node must end up upgraded.
 */
@Tag("upgrade")
@Timeout(600)
class RestartIT {
    private static final int SOME_BYTES = 1_000;

    @TempDir
    private Path directory;

    /** The long election timeout keeps a busy machine from adding changes of leader. */
    @RegisterExtension
    final OperatedCluster daemons =
            new OperatedCluster(Release.LAST.checkout(), "--election-timeout=3s");

    private final Set<String> upgraded = ConcurrentHashMap.newKeySet();
    private final RestartHook hook = new RestartHook(this::upgrade);
    private final List<ClientProgram> loads = new ArrayList<>();
    private final List<String> order = new ArrayList<>();

    RestartIT() throws IOException {}

    @AfterEach
    void close() throws IOException {
        loads.forEach(ClientProgram::close);
        hook.close();
    }

    private void start(int nodes) throws IOException {
        daemons.bootstrap(nodes);
        daemons.awaitHealthy();
        String leader = daemons.awaitLeader();
        for (int i = 1; i <= nodes; i++) {
            order.add("n" + i);
        }
        order.remove(leader);
        order.add(leader);
        loads.add(new ClientProgram(
                Release.LAST, ClientLoad.class, directory, "load", daemons.endpoints()));
        loads.get(0).awaitMore(SOME_BYTES);
    }

    private int upgrade(String id) {
        LiveNode node = daemons.get(id);
        if (node.isAlive()) {
            node.stop();
        }
        node.use(Release.CURRENT.checkout());
        node.start();
        upgraded.add(id);
        return 0;
    }

    private void checkFinished() throws Exception {
        assertThat(upgraded).containsExactlyInAnyOrderElementsOf(order);
        daemons.awaitHealthy();
        loads.get(0).awaitMore(SOME_BYTES);
        AcknowledgedWrites acknowledged = new AcknowledgedWrites();
        acknowledged.add(loads.get(0).end());
        acknowledged.check(daemons);
        assertThat(daemons.inside("kv", "get", "/raftctl/restart").exit()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void upgradesWithOneChangeOfLeader(int nodes) throws Exception {
        start(nodes);
        long term = daemons.status().get("term").getAsLong();
        Ended ended = daemons.inside(nodes == 3 ? hook.restart("--pause", "2s") : hook.restart());
        assertThat(ended.out())
                .as("%s", ended)
                .contains(order.get(nodes - 1) + "  leader    handed over to n")
                .endsWith("Restarted " + nodes + " nodes with 1 leader change\n");
        assertThat(hook.asked()).isEqualTo(order);
        JsonObject status = daemons.status();
        assertThat(status.get("term").getAsLong()).isEqualTo(term + 1);
        assertThat(status.get("featureLevel").getAsInt()).isEqualTo(5);
        checkFinished();
    }

    @Test
    void continuesAfterTheCommandHasFailed() throws Exception {
        start(3);
        hook.on(id -> id.equals(order.get(1)) ? 42 : upgrade(id));
        finish(stopped(order.get(1) + " exited with 42"));
        assertThat(hook.asked())
                .containsExactly(order.get(0), order.get(1), order.get(1), order.get(2));
    }

    @Test
    void doesNotContinueBesideACommandThatHangs() throws Exception {
        start(3);
        CompletableFuture<Integer> release = new CompletableFuture<>();
        hook.on(id -> release.join());
        try {
            stopped(order.get(0) + " is still running", "--timeout", "2s");
            assertThat(daemons.inside(hook.restart()).err())
                    .contains("the command of an earlier restart is still running");
        } finally {
            release.complete(1);
        }
    }

    @Test
    void continuesAfterANodeHasNotComeBack() throws Exception {
        start(3);
        hook.on(id -> {
            daemons.get(id).stop();
            return 0;
        });
        String next = stopped(order.get(0) + " has not come back", "--timeout", "10s");
        assertThat(hook.asked()).containsExactly(order.get(0));
        finish(next.replace("--timeout 10s", ""));
    }

    @Test
    void continuesAfterAnotherNodeHasDied() throws Exception {
        start(3);
        hook.on(id -> {
            upgrade(id);
            if (id.equals(order.get(1))) {
                daemons.awaitAll("caught-up=" + id);
                daemons.get(order.get(0)).kill();
            }
            return 0;
        });
        String next = stopped(order.get(0) + " is down");
        assertThat(hook.asked()).containsExactly(order.get(0), order.get(1));
        finish(next);
    }

    @Test
    void keepsOutASecondOperatorAndContinuesAfterBeingKilled() throws Exception {
        start(3);
        CompletableFuture<Integer> release = new CompletableFuture<>();
        hook.on(id -> id.equals(order.get(1)) ? release.join() : upgrade(id));
        Path err = directory.resolve("err");
        Process first = shell("exec raftctl \"$@\"", err, hook.restart()).start();
        String next;
        try {
            await().atMost(ProcessCluster.BOUND).until(() -> hook.asked().size() == 2);
            Ended second = daemons.inside(hook.restart());
            assertThat(second.exit()).isEqualTo(6);
            assertThat(second.err()).contains("is restarting this cluster");

            Subprocess.kill(first);
            next = Files.readAllLines(err).get(0).split("continue with: ", 2)[1];
            assertThat(shell(next, err).run().exit()).isEqualTo(6);
            assertThat(err)
                    .content()
                    .contains("the command of an earlier restart is still running");
            daemons.get(order.get(1)).stop();
        } finally {
            first.destroyForcibly();
            release.complete(1);
        }
        finish(next);
        assertThat(hook.asked())
                .containsExactly(order.get(0), order.get(1), order.get(1), order.get(2));
    }

    /** Runs a restart that must stop with this message, and returns the command that continues. */
    private String stopped(String message, String... options) {
        Ended ended = daemons.inside(
                hook.restart(Stream.concat(Stream.of(options), Stream.of("-q", "-o", "json"))
                        .toArray(String[]::new)));
        assertThat(ended.exit()).as("%s", ended).isEqualTo(11);
        JsonObject error = JsonParser.parseString(ended.err()).getAsJsonObject();
        assertThat(error.get("message").getAsString()).contains(message);
        return error.get("next").getAsString();
    }

    private void finish(String printed) throws Exception {
        hook.on(this::upgrade);
        Path err = directory.resolve("err");
        int exit = shell(printed, err).run().exit();
        assertThat(exit).as(Files.readString(err)).isZero();
        checkFinished();
    }

    private Subprocess shell(String line, Path err, String... arguments) {
        return Subprocess.of("sh", "-c", line, "sh")
                .with(arguments)
                .env(daemons.environment())
                .env("PATH", Launchers.ROOT.resolve("raftctl/bin") + ":" + System.getenv("PATH"))
                .output(Redirect.DISCARD)
                .errors(err);
    }
}
