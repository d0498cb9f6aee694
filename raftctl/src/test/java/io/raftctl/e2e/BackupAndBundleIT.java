package io.raftctl.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftctl.house.RequiredPrograms;
import io.raftd.cluster.TestHost;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three features with real nodes: backups, the file that lists the cluster's endpoints, and
 * the support bundle (an archive of diagnostic data).
 */
@Tag("gate")
class BackupAndBundleIT {
    private static final String SECRET = "swordfish";

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    private Path dir;

    private static Ended raftctl(Map<String, String> environment, String line) {
        return Launchers.inside(environment, List.of((line + " --timeout 60s").split(" ")));
    }

    /** Runs a program in the test's directory. The result's {@code out} includes stderr. */
    private Ended runWithOwnMounts(String script) {
        return run(
                Stream.concat(TestHost.unshare("--mount").stream(), Stream.of("sh", "-c", script))
                        .toArray(String[]::new));
    }

    private Ended run(String... command) {
        return Subprocess.of(command)
                .in(dir)
                .env(daemons.environment())
                .env("RAFTCTL_TLS", "off")
                .env("PATH", Launchers.ROOT + "/raftctl/bin:" + System.getenv("PATH"))
                .mergeErrors()
                .run();
    }

    @Test
    void timersBackupEndsTheWarningAndRestoresIntoANewCluster() throws IOException {
        SecuredCluster cluster = SecuredCluster.prepare(daemons, dir);
        Path config = Files.writeString(
                dir.resolve("raftd.toml"), """
                bootstrap = "%s"
                tls = "%2$s/n1"
                endpoints-file = "%2$s/raftctl.toml"
                [backup]
                dir = "%2$s/backups"
                keep = 1
                """.formatted(daemons.bootstrapList(1), dir));
        Path data = Files.createDirectories(daemons.directory("n1").resolve("data"));
        Files.writeString(data.resolve(".backup-time"), "made 1");
        daemons.bootstrap(1, node -> node.setExtraOptions(List.of("--config=" + config)));
        cluster.awaitHealthy();

        Path endpoints = dir.resolve("raftctl.toml");
        await().atMost(ProcessCluster.BOUND).until(() -> Files.exists(endpoints));
        assertThat(Files.getPosixFilePermissions(endpoints))
                .contains(PosixFilePermission.OTHERS_READ);
        Map<String, String> server = Map.of("RAFTCTL_NODE_FILES", endpoints.toString());
        assertThat(raftctl(server, "kv put colour blue").exit()).isZero();
        Ended overdue = raftctl(server, "health");
        assertThat(overdue.exit()).isEqualTo(5);
        assertThat(overdue.out()).contains("The last good backup is");
        assertThat(raftctl(server, "doctor").out()).contains("WARNING BACKUP_OVERDUE");

        String timer = "snapshot save --config " + config;
        assertThat(raftctl(Map.of(), timer).out()).startsWith("Saved ");
        assertThat(raftctl(Map.of(), timer).err()).contains("Deleted ");
        assertThat(raftctl(server, "health").out()).contains("leader n1").doesNotContain("backup");

        daemons.get("n1").kill();
        LiveNode restored = daemons.add("n2");
        Ended restore = run(
                "sh",
                "-c",
                "raftctl snapshot restore backups/*.snap --data-dir " + restored.data()
                        + " --id n2 --listen " + restored.address() + " --yes");
        assertThat(restore.exit()).as(restore.out()).isZero();
        restored.start();
        assertThat(raftctl(daemons.environment(), "kv get colour").out().strip())
                .isEqualTo("blue");
    }

    @Test
    void fullDiskKeepsTheGoodBackups() throws IOException {
        RequiredPrograms.needs("unshare");
        Files.createDirectory(dir.resolve("disk"));
        String mount = "mount -t tmpfs -o size=256k none disk";
        assumeTrue(runWithOwnMounts(mount).exit() == 0, "no user namespaces");
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        daemons.look("kv", "put", "large", "x".repeat(100_000));
        for (int i = 0; i < 2; i++) {
            daemons.look("snapshot", "save", dir + "/good/");
        }

        Ended full = runWithOwnMounts(
                mount + " && cp good/* disk && raftctl snapshot save disk/ --keep 2 --timeout 60s;"
                        + " echo exit $?; diff -r good disk");

        assertThat(full.out()).contains("No space left on device", "exit 1\n");
        assertThat(full.exit()).as(full.out()).isZero();
    }

    @Test
    void bundleWaitsForASlowHandshake() throws IOException {
        SecuredCluster cluster = SecuredCluster.start(daemons, dir);
        daemons.get("n3").pause();
        CompletableFuture<Void> resumed = CompletableFuture.runAsync(
                () -> daemons.get("n3").resume(),
                CompletableFuture.delayedExecutor(4, TimeUnit.SECONDS));

        Ended saved = cluster.inside("debug", "bundle", dir + "/b.tar.gz", "--timeout=3s");

        resumed.join();
        assertThat(saved.out()).as(saved.err()).endsWith(" from n1, n2 and n3\n");
    }

    @Test
    void bundleOfABrokenClusterIsCompleteAndHoldsNoSecret() throws IOException {
        SecuredCluster cluster = SecuredCluster.prepare(daemons, dir);
        daemons.bootstrap(3, node -> {
            node.setExtraOptions(List.of("--tls=" + dir.resolve(node.id())));
            node.setVariable("RAFTD_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Dpassword=" + SECRET);
        });
        cluster.awaitHealthy();
        cluster.look("kv", "put", SECRET, SECRET);
        cluster.tls("client", "app", "--role=writer", "--prefix=" + SECRET);
        assertThat(cluster.as("app")
                        .inside(
                                "kv",
                                "get",
                                "not-" + SECRET,
                                "--stale",
                                "-e",
                                daemons.get("n1").address())
                        .exit())
                .isEqualTo(8);
        daemons.get("n2").kill();
        daemons.get("n3").pause();

        Ended saved = cluster.inside("debug", "bundle", dir + "/b.tar.gz", "--timeout=3s");

        assertThat(saved.out()).as(saved.err()).endsWith(" from n1\n");
        assertThat(run("tar", "xzf", "b.tar.gz").exit()).isZero();
        Map.of(
                        "status.txt",
                        "unavailable",
                        "doctor.txt",
                        "NO_QUORUM",
                        "events.jsonl",
                        "\"started\"",
                        "missing.txt",
                        "n3: ",
                        "nodes/n1/status.json",
                        "\"commitIndex\"",
                        "nodes/n1/log-stats.json",
                        "\"segments\"",
                        "nodes/n1/configuration.txt",
                        "id = n1",
                        "nodes/n1/threads.txt",
                        "\"raftd-loop",
                        "nodes/n1/jvm.txt",
                        "-Dpassword=(omitted)")
                .forEach((file, text) -> assertThat(dir.resolve("raftd-bundle").resolve(file))
                        .content()
                        .contains(text));
        assertThat(dir.resolve("raftd-bundle/nodes/n1/messages.txt"))
                .content()
                .contains("ready, listening on", "refused a request");
        byte[] secret = SECRET.getBytes(UTF_8);
        assertThat(run("tar", "xzOf", "b.tar.gz").out())
                .doesNotContain(
                        SECRET,
                        HexFormat.of().formatHex(secret),
                        Base64.getEncoder().encodeToString(secret),
                        Files.readAllLines(dir.resolve("n1/tls.key")).get(1));
    }
}
