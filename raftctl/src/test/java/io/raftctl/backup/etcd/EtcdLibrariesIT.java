package io.raftctl.backup.etcd;

import static io.raftctl.backup.etcd.ClientPrograms.awaitOutput;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.ProcessCluster;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.LockOptions;
import io.raftd.client.api.RaftdClient;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import io.raftd.testing.Running;
import io.raftd.testing.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests two etcd client libraries, python-etcd3 and jetcd, against a raftd follower. Each test runs
 * a program that uses one library and checks the answers.
 */
@Tag("etcd")
class EtcdLibrariesIT {
    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @RegisterExtension
    final ClientPrograms programs = new ClientPrograms();

    private String follower() {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        return daemons.get(daemons.awaitLeader().equals("n1") ? "n2" : "n1").address();
    }

    @Test
    void pythonEtcd3Works() throws Exception {
        programs.provide("python_client.py");

        assertThat(programs.run("/usr/bin/python3", "python_client.py " + follower()))
                .isEqualTo("passed\n");
        daemons.look(
                "snapshot", "verify", programs.directory().resolve("backup").toString());
    }

    @Test
    void holdersKeepTheirLocksThroughEveryKindOfRestore() throws Exception {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        LiveNode node = daemons.get("n1");
        String earlier = programs.directory().resolve("earlier.snap").toString();
        String later = programs.directory().resolve("later.snap").toString();
        try (RaftdClient client = RaftdClient.connect(daemons.reach(ProcessCluster.BOUND))) {
            // The backup has both locks with other holders, and with time left.
            try (HeldLock _ = client.lock("job")) {
                client.put("/locks/job", "former holder", Duration.ofHours(1));
                daemons.look("snapshot", "save", earlier);
                client.delete("/locks/job");
            }
            programs.provide("python_lock.py");
            LockOptions options = LockOptions.ttl(Duration.ofMinutes(2));
            Running python = programs.start("/usr/bin/python3", "python_lock.py " + node.address());
            awaitOutput(python, "held");
            try (HeldLock ours = client.lock("job", options)) {
                daemons.look("kv", "put", "/plain", "1");
                daemons.look("snapshot", "restore", earlier, "--prefix", "/", "--yes");
                daemons.look("kv", "put", "/plain", "2");
                String revision = daemons.look("snapshot", "restore", earlier, "--yes")
                        .get("revision")
                        .getAsString();
                daemons.look("undo", "--revision", revision, "--yes");
                Path etcd = Files.write(
                        programs.directory().resolve("etcd.db"),
                        new SampleDatabase(1)
                                .lease(7, 600)
                                .put("/locks/job", "in etcd", 7)
                                .put("/other", "", 0)
                                .backup());
                Ended merged = daemons.inside("import", "etcd", "--file", etcd.toString(), "--yes");
                assertThat(merged.exit()).isEqualTo(11);
                assertThat(merged.err()).contains("but skipped 1 key ('/locks/job')");
                client.fenced(ours).put("/plain", "still the holder");

                daemons.look("snapshot", "save", later);
                node.kill();
                OperatedCluster.delete(node.data());
                daemons.look(
                        "snapshot",
                        "restore",
                        later,
                        "--yes",
                        "--data-dir=" + node.data(),
                        "--id=n1",
                        "--listen",
                        node.address());
                node.start();
                daemons.awaitHealthy();
                // Our client stays with its cluster. The new one keeps the lock until that has run
                // out.
                try (RaftdClient rival = RaftdClient.connect(daemons.reach(ProcessCluster.BOUND))) {
                    assertThat(rival.tryLock("job", options, Duration.ZERO)).isEmpty();
                    assertThat(rival.get(ours.key())).isPresent();
                    assertThat(ours.isHeld()).isTrue();
                }
                Files.createFile(programs.directory().resolve("stop"));
                assertThat(python.finish()).isEqualTo("held\npassed\n");
            }
        }
    }

    /** jetcd needs other versions of Netty and protobuf, so it gets its own class path and JVM. */
    @Test
    void jetcdWorks() throws Exception {
        assertThat(jetcd("JetcdClient.java", follower()).finish()).isEqualTo("passed\n");
    }

    @Test
    void jetcdLogsInAndOutlivesTheLeader() throws Exception {
        ProtectedCluster root = ProtectedCluster.start(daemons, "app/");
        Running client = jetcd("JetcdLogin.java", root.endpoints());
        awaitOutput(client, "ready");
        daemons.get(root.awaitLeader()).kill();
        root.look("kv", "put", "app/signal", "go");
        assertThat(client.finish()).isEqualTo("ready\npassed\n");
    }

    private Running jetcd(String program, String endpoints) throws Exception {
        programs.provide("jetcd.xml");
        programs.provide(program);
        programs.run("mvn", "-B -q -f jetcd.xml");
        return programs.start(
                Subprocess.JAVA, "-cp target/dependency/* " + program + " " + endpoints);
    }
}
