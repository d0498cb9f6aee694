package io.raftctl.backup.etcd;

import static io.raftctl.backup.etcd.ClientPrograms.awaitOutput;
import static io.raftctl.e2e.ProcessCluster.BOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.client.ClusterClient;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.wire.Written;
import io.raftd.testing.OwnThread;
import io.raftd.testing.Running;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests etcdctl against three raftd nodes. This also tests etcd's Go client, which etcdctl uses.
 */
@Tag("etcd")
class EtcdctlIT {
    private static final String WATCHED_NODE = "n3";

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @RegisterExtension
    final ClientPrograms programs = new ClientPrograms();

    @BeforeEach
    void startCluster() {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
    }

    private Running etcdctl(String endpoints, String words) {
        return programs.start(
                ClientPrograms.ETCDCTL,
                "--command-timeout=60s --dial-timeout=60s --endpoints=" + endpoints + " " + words);
    }

    private Running etcdctl(String words) {
        return etcdctl(daemons.endpoints(), words);
    }

    /** Holds a lock until the standard input is closed. */
    private Running raftctlLock(String name) {
        return programs.start(
                Launchers.ROOT.resolve("raftctl/bin/raftctl").toString(),
                "-e " + daemons.endpoints() + " lock " + name + " -- sh -c",
                "echo held; cat");
    }

    private void awaitQueue(String name, int length) {
        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(
                                daemons.inside("kv", "scan", LockKeys.queue(name), "--no-headers")
                                        .out())
                        .hasLineCount(length));
    }

    private static void release(Running raftctl) throws Exception {
        raftctl.process().getOutputStream().close();
        raftctl.finish();
    }

    @Test
    void etcdctlAndRaftctlStandInOneQueue() throws Exception {
        Running first = raftctlLock("a");
        awaitOutput(first, "held");
        Running second = etcdctl("lock /raftctl/locks/a");
        awaitQueue("a", 2);
        Running nested = raftctlLock("a/b");
        awaitOutput(nested, "held");
        Running third = raftctlLock("a");
        awaitQueue("a", 3);
        Running fourth = etcdctl("lock /raftctl/locks/a");
        awaitQueue("a", 4);
        Running nestedWaiter = etcdctl("lock /raftctl/locks/a%2Fb");
        awaitQueue("a/b", 2);
        assertThat(second.output() + third.output() + fourth.output()).isEmpty();

        release(first);
        awaitOutput(second, "/raftctl/locks/a/");
        assertThat(third.output() + fourth.output()).isEmpty();
        second.process().destroy();
        awaitOutput(third, "held");
        assertThat(fourth.output()).isEmpty();
        release(third);
        // The lock a/b has an older key. That key must not count as a holder of the lock a.
        awaitOutput(fourth, "/raftctl/locks/a/");

        assertThat(nestedWaiter.output()).isEmpty();
        release(nested);
        awaitOutput(nestedWaiter, "/raftctl/locks/a%2Fb/");
    }

    @Test
    void watchesAndALeaseSurviveThreeLeaderKillsAndACompaction() throws Exception {
        String follower = daemons.get(WATCHED_NODE).address();
        Running keeper = etcdctl(follower, "lease keep-alive " + putWithLease("kept"));
        // The second watch uses n1, which will be killed. That watch must resume.
        List<Running> watches = List.of(
                etcdctl(follower, "watch --rev=1 counter"),
                etcdctl(daemons.get("n1").address(), "watch --rev=1 counter"));
        long count = 0;
        try (ClusterClient client = daemons.client(BOUND)) {
            for (String leader : List.of("n1", "n2", "n1")) {
                daemons.look("leader", "transfer", leader, "--timeout=60s");
                CompletableFuture<Void> killed = OwnThread.run(daemons.get(leader)::kill);
                Written last = increment(client, 200);
                count += 200;
                killed.join();
                daemons.get(leader).start();
                daemons.awaitHealthy();
                for (Running watch : watches) {
                    awaitOutput(watch, "\n" + count + "\n");
                }
                etcdctl("compact " + last.getRevision()).finish();
            }
            count = increment(client, 1).getValue();
        }
        String expected = LongStream.rangeClosed(1, count)
                .mapToObj(i -> "PUT\ncounter\n" + i + "\n")
                .collect(Collectors.joining());

        putWithLease("abandoned");
        await().atMost(BOUND)
                .until(() -> daemons.inside("kv", "get", "abandoned").exit() == 7);
        assertThat(daemons.inside("kv", "get", "kept").out()).isEqualTo("yes\n");
        assertThat(keeper.process().isAlive()).isTrue();
        for (Running watch : watches) {
            assertThat(watch.output()).isEqualTo(expected);
        }
    }

    private String putWithLease(String key) throws Exception {
        String lease = etcdctl("lease grant 15").finish().split(" ", -1)[1];
        etcdctl("put " + key + " yes --lease=" + lease).finish();
        return lease;
    }

    private static Written increment(ClusterClient client, int times) {
        Written last = Written.getDefaultInstance();
        for (int i = 0; i < times; i++) {
            last = Failure.check(client.increment(ByteString.copyFromUtf8("counter"), 1))
                    .response()
                    .getWritten();
        }
        return last;
    }
}
