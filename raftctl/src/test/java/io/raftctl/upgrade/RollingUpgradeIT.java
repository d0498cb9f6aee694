package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests rolling upgrades and downgrades between the last and the current release. The nodes switch
 * release one at a time, while clients of both releases use the cluster. No request may fail and no
 * write may be lost.
 */
@Tag("upgrade")
class RollingUpgradeIT {
    /**
     * The number of bytes that each client must print before the test takes its next step. This
     * much output corresponds to about a hundred writes.
     */
    private static final int SOME_BYTES = 3_000;

    @TempDir
    private Path directory;

    /**
     * The nodes take snapshots and start new log segments often, so that each data directory holds
     * files written by both releases.
     */
    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(
            Release.LAST.checkout(), "--snapshot-entries=500", "--segment-size=64KiB");

    private final List<ClientProgram> loads = new ArrayList<>();

    /** Whether the read lease is on. The test toggles the lease after each restart. */
    private boolean leased;

    @Test
    @Timeout(900)
    void noWriteIsLostAndNoOperationFails() throws Exception {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        daemons.look("kv", "put", "undone", "right");
        daemons.look("kv", "put", "undone", "wrong");
        String mistake = daemons.status().get("commitIndex").getAsString();
        List<String> order = new ArrayList<>(List.of("n1", "n2", "n3"));
        try (ClientProgram before = load(Release.LAST);
                ClientProgram today = load(Release.CURRENT)) {
            loads.addAll(List.of(before, today));
            for (String id : order) {
                restart(daemons.get(id), Release.CURRENT);
            }
            String since = mistake + ".." + daemons.status().get("commitIndex").getAsLong();
            daemons.look("undo", since, "--by", "127.0.0.1", "--dry-run");
            daemons.look("undo", "--index", mistake, "--yes");
            Collections.rotate(order, 1);
            for (String id : order) {
                restart(daemons.get(id), Release.LAST);
            }
            assertThat(daemons.inside("kv", "get", "undone").out())
                    .isEqualToIgnoringNewLines("right");
            AcknowledgedWrites acknowledged = new AcknowledgedWrites();
            for (ClientProgram load : loads) {
                acknowledged.add(load.end());
            }
            acknowledged.check(daemons);
        }
        daemons.succeed("log", "compare");
    }

    private ClientProgram load(Release library) throws Exception {
        return new ClientProgram(
                library, ClientLoad.class, directory, library.name(), daemons.endpoints());
    }

    /**
     * Restarts a node with the given release. Checks that the node can catch up, become leader and
     * take a snapshot.
     */
    private void restart(LiveNode node, Release next) throws Exception {
        System.out.println(node.id() + " goes on with the release of " + next);
        node.stop();
        node.use(next.checkout());
        node.start();
        daemons.awaitAll("healthy", "caught-up=" + node.id());
        awaitMore();
        leased = !leased;
        for (Release release : List.of(Release.LAST, Release.CURRENT)) {
            Path script = Files.writeString(directory.resolve("script"), """
                    leader transfer %s
                    read-lease %s
                    snapshot take --all
                    kv put by-hand %s
                    kv get by-hand
                    """.formatted(
                            node.id(), leased ? "on" : "off", release));
            Ended ended = release.ctl(daemons, "shell", "-f", script.toString());
            assertThat(ended.exit())
                    .as("exit code of the raftctl of %s: %s", release, ended)
                    .isZero();
            assertThat(ended.out()).endsWith("\n" + release + "\n");
        }
        awaitMore();
    }

    private void awaitMore() throws Exception {
        for (ClientProgram load : loads) {
            load.awaitMore(SOME_BYTES);
        }
    }
}
