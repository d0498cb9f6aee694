package io.raftctl.etcd;

import static io.raftctl.etcd.ClientPrograms.awaitOutput;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import io.raftd.testing.Running;
import io.raftd.testing.Subprocess;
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
