package io.raftd.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.wire.StatusResponse;
import io.raftd.fixture.DaemonProcess;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Subprocess;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the answers of a raftd follower with those of etcd 3.5.30. The tests that are tagged
 * "etcd" start a real etcd, whose path is given by {@code -Detcd.binary}.
 */
class EtcdAnswersIT {
    private static final Path RECORDED = Path.of("src/test/resources/etcd/answers.txt");
    private static final int RECORDED_STEPS = 1000;
    private static final int RANDOM_STEPS = TestRun.scaled(5_000);
    private static final int MOST_STEPS_TO_AN_ERROR = 20_000;

    @TempDir
    private Path directory;

    private final List<AutoCloseable> started = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Test
    @Tag("smoke")
    void raftdGivesTheRecordedAnswers() throws Exception {
        assertAnswers(recordedCalls(raftd()), Files.readAllLines(RECORDED));
    }

    @Test
    @Tag("etcd")
    void etcdGivesTheRecordedAnswers() throws Exception {
        AnswerLog log = recordedCalls(etcd());
        if (TestRun.updates()) {
            Files.write(RECORDED, log.answers);
        }
        assertAnswers(log, Files.readAllLines(RECORDED));
    }

    @Test
    @Tag("etcd")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void raftdAndEtcdAnswerRandomCallsAlike() throws Exception {
        long seed = TestRun.freshSeed();
        RandomCalls ours = new RandomCalls(raftd(), seed);
        RandomCalls theirs = new RandomCalls(etcd(), seed);
        for (int i = 0; i < RANDOM_STEPS; i++) {
            for (RandomCalls side : List.of(ours, theirs)) {
                side.log.calls.clear();
                side.log.answers.clear();
                side.step();
            }
            assertAnswers(ours.log, theirs.log.answers);
        }
    }

    @Test
    @Tag("etcd")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void raftdAndEtcdTreatRandomUsersAlike() throws Exception {
        long seed = TestRun.freshSeed();
        Set<String> unseen = new TreeSet<>(List.of(
                "PERMISSION_DENIED etcdserver: permission denied",
                "UNAUTHENTICATED etcdserver: invalid auth token",
                "INVALID_ARGUMENT etcdserver: user name is empty"));
        RandomUsers ours = new RandomUsers(raftd(), seed);
        RandomUsers theirs = new RandomUsers(etcd(), seed);
        for (int i = 0;
                i < RANDOM_STEPS / 5 || !unseen.isEmpty() && i < MOST_STEPS_TO_AN_ERROR;
                i++) {
            for (RandomUsers side : List.of(ours, theirs)) {
                side.log.calls.clear();
                side.log.answers.clear();
                side.step();
            }
            assertAnswers(ours.log, theirs.log.answers);
            ours.log.answers.forEach(unseen::remove);
        }
        assertThat(unseen).as("errors that never occurred").isEmpty();
    }

    private static AnswerLog recordedCalls(EtcdTestClient client) throws Exception {
        RandomCalls calls = new RandomCalls(client, 1);
        for (int i = 0; i < RECORDED_STEPS; i++) {
            calls.step();
        }
        calls.catchUp();
        new ScriptedCalls(client, calls.log).run();
        return calls.log;
    }

    private static void assertAnswers(AnswerLog log, List<String> expected) {
        for (int i = 0; i < Math.min(log.answers.size(), expected.size()); i++) {
            assertThat(log.answers.get(i))
                    .as("answer %d, to %s", i + 1, log.calls.get(i))
                    .isEqualTo(expected.get(i));
        }
        assertThat(log.answers).hasSameSizeAs(expected);
    }

    private static Endpoint freeAddress() throws IOException {
        return new Endpoint("127.0.0.1", FreePorts.one());
    }

    private EtcdTestClient raftd() throws Exception {
        List<Endpoint> nodes = List.of(freeAddress(), freeAddress());
        for (int i = 0; i < nodes.size(); i++) {
            started.add(new DaemonProcess(
                    directory,
                    "raftd",
                    "--id=n" + i,
                    "--listen=" + nodes.get(i),
                    "--data=" + directory.resolve("n" + i),
                    "--election-timeout=3s",
                    "--bootstrap=n0=" + nodes.get(0) + ",n1=" + nodes.get(1)));
        }
        EtcdTestClient first = connect(nodes.get(0));
        StatusResponse status = first.status();
        return status.getLeader() == status.getHeader().getMemberId()
                ? connect(nodes.get(1))
                : first;
    }

    private EtcdTestClient etcd() throws Exception {
        Endpoint clients = freeAddress();
        String peers = "http://" + freeAddress();
        Process etcd = Subprocess.of(
                        System.getProperty("etcd.binary", "etcd"),
                        "--data-dir=" + directory.resolve("etcd"),
                        "--unsafe-no-fsync",
                        "--bcrypt-cost=4",
                        "--auth-token-ttl=86400",
                        "--listen-client-urls=http://" + clients,
                        "--advertise-client-urls=http://" + clients,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=default=" + peers)
                .mergeErrors()
                .output(directory.resolve("etcd.log"))
                .start();
        started.add(() -> Subprocess.kill(etcd));
        return connect(clients);
    }

    private EtcdTestClient connect(Endpoint address) throws Exception {
        EtcdTestClient client = await().atMost(EtcdTestClient.BOUND)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> EtcdTestClient.connect(address), connected -> true);
        started.add(client);
        await().atMost(EtcdTestClient.BOUND).until(() -> client.status().getLeader() != 0);
        assertThat(client.status().getVersion()).isIn("3.5.30", RpcApi.ETCD_VERSION);
        return client;
    }
}
