package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.TxnOp;
import io.raftd.fixture.LiveNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Restores backups with users and expiring keys, into their own cluster and into others. */
class ProtectedBackupIT {
    private static final Duration TTL = Duration.ofDays(30);
    private static final int LICENCES = 150;
    private static final String ROOT = " --user root:pw";

    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    @TempDir
    private Path temp;

    private Cli.Result attempt(String words) {
        return new Cli()
                .with("RAFTCTL_ENDPOINTS", cluster.endpoints())
                .with("RAFTCTL_TIMEOUT", "1m")
                .run(words.split(" ", -1));
    }

    private Cli.Result run(String words) {
        Cli.Result result = attempt(words);
        assertThat(result.exit()).as(result.err()).isZero();
        return result;
    }

    private void assertRefused(String words, String... reasons) {
        Cli.Result result = attempt(words);
        assertThat(result.exit()).as(result.err()).isEqualTo(6);
        assertThat(result.err()).contains(reasons);
    }

    /** Kills the node, and starts it again with what {@code fill} puts into its empty directory. */
    private void startOver(Runnable fill) throws IOException {
        cluster.get("n1").kill();
        OperatedCluster.delete(cluster.get("n1").data());
        fill.run();
        cluster.get("n1").start();
        run("wait leader");
    }

    @Test
    void keysStayBehindTheirPasswords() throws IOException {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        Path file = temp.resolve("b.snap");
        for (String line : List.of(
                "kv put pay/key secret",
                "user add root:pw",
                "user add app:pw",
                "role add pay",
                "role grant-permission pay read pay/ --prefix",
                "user grant-role app pay",
                "user grant-role app monitor",
                "auth enable --yes")) {
            run(line);
        }
        run("snapshot save " + file + ROOT);
        String users = run("user list" + ROOT).out();
        assertThat(run("snapshot inspect " + file).out())
                .containsPattern("users +2\n")
                .containsPattern("auth +on\n");
        String whole = "snapshot restore " + file + " --yes";
        assertThat(run(whole + ROOT).err())
                .contains("2 users")
                .doesNotContain("not require a password");

        checkThatOnlyAnAdminExportsAnEndedLease();
        run("auth disable --yes" + ROOT);
        for (String restore : List.of(whole, whole + " --prefix pay/")) {
            run("kv del pay/key");
            assertRefused(
                    restore + " --force", "would be unprotected", "auth enable", "--insecure");
            assertRefused(restore + " --dry-run", "would be unprotected");
            assertThat(attempt("kv get pay/key").exit()).isEqualTo(7);
            Cli.Result done = run(restore + " --insecure -o json");
            assertThat(done.json().get("unprotected").getAsBoolean()).isTrue();
        }

        startOver(() -> {});
        run("kv put alive 1 --ttl 1h");
        assertRefused(whole, "require a login", "--force");
        run("kv del alive");
        run("kv put pay/other 1");
        assertRefused(whole + " --prefix pay/", "another cluster", "would be unprotected");
        assertRefused(whole + " --prefix pay/ --insecure", "another cluster", "--force");
        assertRefused(whole, "another cluster", "--force");
        // This is what a restore leaves if it is killed while it copies the users.
        run("user add raftctl-restore:lost");
        run("user add app:half");
        assertThat(run(whole + " --force").err()).contains("gets the file's 2 users");
        assertThat(attempt("kv get pay/key").err()).contains("login");
        assertThat(run("kv get pay/key --user app:pw").out()).isEqualTo("secret\n");
        assertThat(run("user list" + ROOT).out()).isEqualTo(users);

        // This is what it leaves if it is killed later, while it sends the keys.
        run("user add raftctl-restore:lost" + ROOT);
        run("user grant-role raftctl-restore root" + ROOT);
        run(whole + " --force" + ROOT);
        assertThat(run("user list" + ROOT).out()).isEqualTo(users);
    }

    private void checkThatOnlyAnAdminExportsAnEndedLease() {
        String export = "kv export pay/ --at "
                + run("kv put pay/token t --ttl 1h" + ROOT).out().strip();
        run("kv del pay/token" + ROOT);

        Cli.Result reader = attempt(export + " --user app:pw");

        assertThat(reader.exit()).as(reader.err()).isEqualTo(11);
        assertThat(reader.err()).contains("'pay/token'", "as an admin");
        assertThat(reader.out()).contains("pay/key", "exportFailed");
        assertThat(run(export + ROOT).out()).contains("pay/token", "expiresAt");
    }

    @Test
    void expiringKeysComeBackAndLocksDoNot() throws IOException, InterruptedException {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        Path file = temp.resolve("b.snap");
        Path export = temp.resolve("keys.jsonl");
        try (RaftdClient client = RaftdClient.connect(cluster.reach(ProcessCluster.BOUND));
                HeldLock lock = client.lock("job")) {
            client.put(
                    TxnOp.put("/etcd/lock/" + Long.toHexString(lock.id()), "").lease(lock.id()));
            for (int i = 0; i < LICENCES; i++) {
                client.put("/licence/" + i, "valid", TTL);
            }
            client.put("/brief", "", Duration.ofSeconds(2));
            run("snapshot save " + file);
            Files.write(export, run("kv export").bytes());
            await().atMost(ProcessCluster.BOUND)
                    .until(() -> client.get("/brief").isEmpty());
        }
        Path fromBackup = Files.write(
                temp.resolve("b.jsonl"), run("kv export --snapshot " + file).bytes());
        String whole = "snapshot restore " + file + " --yes";

        startOver(() -> {});
        for (String line : List.of(
                whole, whole + " --prefix /", "kv import " + export, "kv import " + fromBackup)) {
            run(line);
            try (RaftdClient client = RaftdClient.connect(cluster.reach(ProcessCluster.BOUND))) {
                assertThat(client.list(Keys.prefix("")).items()).as(line).hasSize(LICENCES);
                assertThat(client.timeToLive(
                                        client.get("/licence/7").orElseThrow().lease())
                                .orElseThrow())
                        .isBetween(TTL.minusHours(1), TTL.minusSeconds(1));
            }
            assertThat(run("kv import " + export).out()).isEqualTo("unchanged\n");
            run("kv del --prefix / --yes");
        }

        LiveNode node = cluster.get("n1");
        startOver(() ->
                run(whole + " --id n1 --listen " + node.address() + " --data-dir " + node.data()));
        run("kv put /licence/7 spoilt");
        run(whole + " --prefix /licence/");
        assertThat(run("kv get /licence/7").out()).isEqualTo("valid\n");
        run("kv put /licence/7 taken --ttl 1h");
        assertThat(run(whole).err()).contains("Left unchanged", "'/licence/7'");
        assertThat(run("kv get /licence/7").out()).isEqualTo("taken\n");
    }
}
