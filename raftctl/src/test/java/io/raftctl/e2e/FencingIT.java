package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.CommandSpecs;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.RaftdClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
