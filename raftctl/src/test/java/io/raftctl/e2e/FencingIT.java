package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cli.CommandSpecs;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.fixture.LiveNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs every verb that writes keys in a job that has lost its lock. */
class FencingIT {
    private static final List<String> WRITES = List.of(
            "kv put k x",
            "kv put k x --ttl 1h",
            "kv del k",
            "kv del --prefix k",
            "kv cas k x --expect new",
            "kv incr n",
            "kv txn --put k x",
            "kv compact 2",
            "kv import DIR/keys.jsonl",
            "trace put k x",
            "undo --revision REVISION",
            "snapshot restore DIR/backup.snap",
            "snapshot restore DIR/backup.snap --prefix k",
            "leases revoke LEASE",
            "locks break other --force",
            "import etcd --endpoints ETCD",
            "export etcd --endpoints ETCD",
            "bench put",
            "bench get",
            "bench mixed",
            "bench W1",
            "bench W2",
            "bench W3",
            "bench W4",
            "bench W5",
            "bench W6",
            "bench W10");

    /** The verbs that change no keys, or only those of a lock that they take themselves. */
    private static final String OTHERS =
            "(member|leader|user|role|auth|feature-level|read-lease) .*"
                    + "|snapshot (take|save|install)|lock|elect|once|restart";

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    /** A second cluster serves as etcd. */
    @RegisterExtension
    final OperatedCluster etcd = new OperatedCluster();

    @TempDir
    private Path directory;

    @Test
    void everyVerbThatChangesSomethingIsAccountedFor() {
        CommandSpecs.changing().forEach((verb, spec) -> {
            if (!CommandSpecs.isLocal(verb) && !verb.matches(OTHERS)) {
                assertThat(WRITES).as(verb).anyMatch(line -> (line + " ").startsWith(verb + " "));
                assertThat(spec.findOption("--no-fence")).as(verb).isNotNull();
            }
        });
    }

    @Test
    void noVerbWritesAfterTheLockIsLost() throws Exception {
        daemons.bootstrap(1);
        etcd.bootstrap(1);
        daemons.awaitLeader();
        etcd.awaitLeader();
        for (int i = 0; i < 20; i++) {
            etcd.look("kv", "put", "k", "of etcd");
        }
        Files.writeString(directory.resolve("keys.jsonl"), "{\"key\":\"k\",\"value\":\"x\"}\n");
        String backup = directory.resolve("backup.snap").toString();
        daemons.look("kv", "put", "k", "old", "--ttl", "1h");
        daemons.look("kv", "put", "k", "old");
        daemons.look("snapshot", "save", backup);
        String revision = daemons.look("kv", "put", "k", "new").get("revision").getAsString();
        try (RaftdClient client = RaftdClient.connect(daemons.endpoints());
                HeldLock other = client.lock("other")) {
            Cli lost = job(client, "deploy", other);
            for (String write : WRITES) {
                String line = write.replace("REVISION", revision)
                        .replace("LEASE", Long.toHexString(other.id()))
                        .replace("ETCD", etcd.endpoints())
                        .replace("DIR", directory.toString());
                Cli.Result result = lost.run((line + " --yes").split(" "));
                assertThat(result.err()).as(write).contains("lock 'deploy' is no longer held");
                assertThat(result.exit()).as("%s: %s", write, result.err()).isEqualTo(7);
                assertThat(daemons.inside("kv", "get", "k").out()).as(write).isEqualTo("new\n");
            }
            assertThat(etcd.inside("kv", "get", "k").out()).isEqualTo("of etcd\n");

            Cli holder = job(client, "other", other);
            assertThat(holder.run("export", "etcd", "--endpoints", etcd.endpoints(), "-y")
                            .exit())
                    .isZero();
            Cli.Result restored = holder.run("snapshot", "restore", backup, "--yes");
            assertThat(restored.exit()).as(restored.err()).isZero();
            assertThat(daemons.inside("kv", "get", "k").out()).isEqualTo("old\n");
        }
    }

    @Test
    void jobIsFencedInAClusterThatHasReplacedItsOwn() throws Exception {
        daemons.bootstrap(1);
        etcd.bootstrap(1);
        daemons.awaitLeader();
        etcd.awaitLeader();
        String backup = directory.resolve("backup.snap").toString();
        daemons.look("snapshot", "save", backup);
        Cli job = new Cli().with("RAFTCTL_CONFIG", contextAt(daemons.endpoints()));
        try (LockJobs jobs = new LockJobs(daemons, directory)) {
            String[] words = jobs.words("lock deploy --context main", "env | grep ^RAFTCTL_L >env");
            Cli caller = jobs.cli().with("RAFTCTL_CONFIG", contextAt(daemons.endpoints()));
            assertThat(jobs.start(() -> caller.run(words)).get().exit()).isZero();
            jobs.lines("env")
                    .forEach(line -> job.with(line.split("=", 2)[0], line.split("=", 2)[1]));
        }
        LiveNode node = daemons.get("n1");
        node.kill();
        OperatedCluster.delete(node.data());
        String place = " --data-dir " + node.data() + " --id n1 --listen " + node.address();
        daemons.look(("snapshot restore -y " + backup + place).split(" "));
        node.start();
        daemons.awaitLeader();

        Cli.Result refused = job.run("kv", "put", "k", "x", "-e", node.address());
        assertThat(refused.exit()).as(refused.err()).isEqualTo(7);
        assertThat(refused.err()).contains("is no longer held", "has since replaced that cluster");
        assertThat(job.run("kv", "put", "k", "x", "-e", etcd.endpoints()).exit())
                .as("an unrelated cluster")
                .isZero();
        contextAt(etcd.endpoints());
        assertThat(job.run("kv", "put", "k", "x", "--context", "main").exit())
                .as("a successor on other machines")
                .isEqualTo(7);
    }

    /** Points the context "main" to these endpoints, and returns its file. */
    private String contextAt(String endpoints) throws IOException {
        String toml = "[contexts.main]\nendpoints = [\"" + endpoints + "\"]\n";
        return Files.writeString(directory.resolve("config.toml"), toml).toString();
    }

    @Test
    void benchStopsWhenTheLockIsLost() throws Exception {
        daemons.bootstrap(1);
        daemons.awaitLeader();
        try (RaftdClient client = RaftdClient.connect(daemons.endpoints());
                LockJobs jobs = new LockJobs(daemons, directory)) {
            CompletableFuture<Cli.Result> bench;
            try (HeldLock lock = client.lock("deploy")) {
                Cli job = job(client, "deploy", lock);
                bench = jobs.start(() -> job.run("bench put --rate 50 --duration 30s".split(" ")));
                await().atMost(ProcessCluster.BOUND)
                        .until(() -> !client.list(Keys.prefix("bench/")).items().isEmpty());
            }
            assertThat(bench.get().err()).contains("bench has stopped: lock 'deploy'");
            assertThat(bench.get().exit()).isEqualTo(7);
            assertThat(client.list(Keys.prefix("bench/")).items()).isEmpty();
        }
    }

    /** Returns the environment of a job that believes that it holds the lock with this name. */
    private Cli job(RaftdClient client, String name, HeldLock lock) {
        return new Cli()
                .with("RAFTCTL_ENDPOINTS", daemons.endpoints())
                .with("RAFTCTL_LOCK", name)
                .with("RAFTCTL_LOCK_TOKEN", Long.toString(lock.token()))
                .with(
                        "RAFTCTL_LOCK_FENCE",
                        client.cluster().orElseThrow() + ":" + Long.toHexString(lock.id()));
    }
}
