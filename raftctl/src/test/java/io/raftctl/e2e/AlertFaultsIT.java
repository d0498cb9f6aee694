package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.monitoring.AlertRecording;
import io.raftctl.monitoring.Scrape;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Request;
import io.raftd.testing.Subprocess;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the monitoring alerts on a real cluster. Each test causes the fault that should trigger an
 * alert, and scrapes the metrics before, during and after the fault. Prometheus's checker,
 * promtool, then verifies that the alert fires only during the fault. The tests need root, because
 * they mount a file system for the cluster.
 */
@Tag("monitoring")
class AlertFaultsIT {
    private static final Executable NOTHING = () -> {};

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    Path directory;

    private final MonitoredCluster cluster = new MonitoredCluster(daemons);
    private String faultName = "";

    private Path disk() {
        return directory.resolve("disk");
    }

    @BeforeEach
    void mount(TestInfo test) throws Exception {
        faultName = test.getTestMethod().orElseThrow().getName();
        Files.createDirectory(disk());
        Subprocess.of("mount", "-t", "tmpfs", "-o", "size=1g", "tmpfs", disk().toString())
                .succeed();
        for (String id : MonitoredCluster.IDS) {
            Files.createSymbolicLink(
                    Files.createDirectories(daemons.directory(id)).resolve("data"),
                    Files.createDirectory(disk().resolve(id)));
        }
    }

    @AfterEach
    void unmount() throws Exception {
        Subprocess.of("umount", "--lazy", disk().toString()).succeed();
    }

    /**
     * One phase of a test, such as the time during the fault. {@code first} runs when the phase
     * starts. {@code eachMinute} runs before each scrape, and each scrape counts as one minute.
     */
    private record Phase(Executable first, Executable eachMinute) {}

    private void record(String alert, Executable fault, Executable repair) throws Throwable {
        record(alert, new Phase(fault, this::write), new Phase(repair, this::write));
    }

    private void record(String alert, Phase faulty, Phase repaired) throws Throwable {
        AlertRecording recording = new AlertRecording(alert);
        scrape(recording, 13, repaired.eachMinute);
        recording.expect(false);
        faulty.first.execute();
        scrape(recording, 20, faulty.eachMinute);
        recording.expect(true);
        repaired.first.execute();
        cluster.awaitReady();
        scrape(recording, 20, repaired.eachMinute);
        recording.expect(false);
        recording.check(faultName);
    }

    private void scrape(AlertRecording recording, int minutes, Executable load) throws Throwable {
        for (int minute = 0; minute < minutes; minute++) {
            load.execute();
            Map<String, Scrape> scrapes = new HashMap<>();
            for (String id : MonitoredCluster.IDS) {
                scrapes.put(id, cluster.scrape(id));
            }
            recording.add(scrapes);
        }
    }

    private void write() {
        daemons.look("kv", "put", "key", "value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RaftdDown", "RaftdCannotLoseANode", "RaftdPeerBehind"})
    void deadFollower(String alert) throws Throwable {
        cluster.start(daemons);
        record(
                alert,
                () -> {
                    daemons.get("n3").kill();
                    cluster.awaitValue(
                            "n1", "raftd_peer_contact_seconds{peer='n3'}", seconds -> seconds > 10);
                },
                daemons.get("n3")::start);
    }

    @Test
    void laggingFollower() throws Throwable {
        cluster.start(daemons);
        String lag = "raftd_peer_lag_entries{peer='n3'}";
        record(
                "RaftdPeerBehind",
                () -> {
                    daemons.delayFsyncs(60_000, List.of("n3"));
                    await().atMost(Duration.ofMinutes(1)).until(() -> {
                        daemons.succeed("bench", "put", "--duration=2s", "--keys=100", "--keep");
                        return cluster.scrape("n1").value(lag) > 10_000;
                    });
                },
                () -> {
                    daemons.get("n3").kill();
                    daemons.get("n3").start();
                    cluster.awaitValue("n1", lag, entries -> entries == 0);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"RaftdNoLeader", "RaftdRequestsFail"})
    void lostQuorum(String alert) throws Throwable {
        cluster.start(daemons);
        Executable kill = () -> {
            daemons.get("n2").kill();
            daemons.get("n3").kill();
            cluster.awaitReadiness("n1", "503 no leader");
        };
        Executable restart = () -> {
            daemons.get("n2").start();
            daemons.get("n3").start();
        };
        record(
                alert,
                new Phase(
                        kill, () -> daemons.inside("kv", "put", "key", "value", "--timeout=200ms")),
                new Phase(restart, this::write));
    }

    @Test
    void changingLeader() throws Throwable {
        cluster.start(daemons);
        record(
                "RaftdLeaderChanges",
                new Phase(NOTHING, () -> daemons.look("leader", "step-down", "--yes")),
                new Phase(NOTHING, this::write));
    }

    @ParameterizedTest
    @CsvSource({"RaftdFsyncSlow, 150", "RaftdRequestsSlow, 550"})
    void slowDisks(String alert, int ms) throws Throwable {
        // With a shorter election timeout, the slow disk would make the leader transfer leadership.
        cluster.start(daemons, "--election-timeout=4s");
        record(
                alert,
                () -> daemons.delayFsyncs(ms, MonitoredCluster.IDS),
                () -> daemons.delayFsyncs(0, MonitoredCluster.IDS));
    }

    @Test
    void nearlyFullDisk() throws Throwable {
        cluster.start(daemons);
        record(
                "RaftdDiskFillsUp",
                () -> Subprocess.of("mount", "-o", "remount,size=60m", disk().toString())
                        .succeed(),
                () -> Subprocess.of("mount", "-o", "remount,size=1g", disk().toString())
                        .succeed());
    }

    @Test
    void growingFile() throws Throwable {
        cluster.start(daemons);
        Path file = Files.createFile(disk().resolve("filler"));
        Executable grow = () -> Files.write(file, new byte[15 << 20], StandardOpenOption.APPEND);
        record(
                "RaftdDiskFillsUp",
                new Phase(NOTHING, () -> changeSpace(grow)),
                new Phase(() -> changeSpace(() -> Files.delete(file)), NOTHING));
    }

    /** Waits until each node has measured the change, which it does long before a real scrape. */
    private void changeSpace(Executable change) throws Throwable {
        String space = "raftd_disk_room_bytes";
        Map<String, Double> before = new HashMap<>();
        for (String id : MonitoredCluster.IDS) {
            before.put(id, cluster.scrape(id).value(space));
        }
        change.execute();
        before.forEach((id, old) ->
                cluster.awaitValue(id, space, bytes -> Math.abs(bytes - old) > 10 << 20));
    }

    @Test
    void expiringCertificate() throws Throwable {
        SecuredCluster secured = SecuredCluster.prepare(daemons, directory);
        cluster.start(secured, "--tls=" + directory.resolve("%s"));
        record(
                "RaftdCertificateOrBackup",
                new Phase(() -> certify(secured, 3), NOTHING),
                new Phase(() -> certify(secured, 89), NOTHING));
    }

    /** Gives n2 a certificate for 90 days, of which the given number are left. */
    private void certify(SecuredCluster secured, int daysLeft) throws IOException {
        Instant until = Instant.now().plus(Duration.ofDays(daysLeft));
        Validity validity = new Validity(until.minus(Duration.ofDays(90)), until);
        secured.issue(
                secured.ca(), "n2", CertificateClaims.ofNode("n2", List.of("127.0.0.1")), validity);
        secured.deploy(List.of("n2"));
        cluster.awaitValue(
                "n2",
                "raftd_certificate_expiry_timestamp_seconds",
                time -> (long) time == validity.until().getEpochSecond());
    }

    @Test
    void watchThatIsNotRead() throws Throwable {
        cluster.start(daemons);
        record("RaftdWatchesCancelled", this::overflowWatch, NOTHING);
    }

    private void overflowWatch() throws IOException {
        Hello hello = Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT).build();
        Request.Builder watch = Request.newBuilder();
        watch.getHistoryBuilder()
                .getWatchBuilder()
                .getKeysBuilder()
                .setKey(MonitoredCluster.LARGE_KEY);
        Endpoint node = Endpoint.parse(daemons.get("n1").address());
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.getOutputStream().write(Frame.encode(FrameKind.HELLO, 0, hello, Frame.EMPTY));
            socket.getOutputStream()
                    .write(Frame.encode(FrameKind.REQUEST, 1, watch.build(), Frame.EMPTY));
            cluster.awaitValue("n1", "raftd_watches", open -> open == 1);
            cluster.writeMegabytes(40);
            try (ClusterClient client = daemons.client(ProcessCluster.BOUND)) {
                long newest = client.put(MonitoredCluster.LARGE_KEY, ByteString.EMPTY)
                        .response()
                        .getWritten()
                        .getRevision();
                Request.Builder compact = Request.newBuilder();
                compact.getHistoryBuilder().getCompactBuilder().setRevision(newest);
                assertThat(client.call(compact.build(), ByteString.EMPTY).ok()).isTrue();
            }
            cluster.awaitValue("n1", "raftd_watches", open -> open == 0);
        }
    }

    @Test
    void overdueBackup() throws Throwable {
        Path config =
                Files.writeString(directory.resolve("raftd.toml"), "[backup]\ninterval = \"3s\"\n");
        cluster.start(daemons, "--config=" + config);
        Executable overdue = () ->
                cluster.awaitValue("n1", "raftd_alarm{code='backup_overdue'}", alarm -> alarm == 1);
        Executable backUp = () -> daemons.look(
                "snapshot", "save", Files.createTempDirectory(directory, "backups") + "/");
        record("RaftdCertificateOrBackup", new Phase(overdue, NOTHING), new Phase(NOTHING, backUp));
    }
}
