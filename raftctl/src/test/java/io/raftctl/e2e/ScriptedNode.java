package io.raftctl.e2e;

import static io.raftd.fixture.DaemonProcess.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.process.Host;
import io.raftd.fixture.DaemonProcess;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests whose shell scripts run a node through its launcher. */
abstract class ScriptedNode {
    private static final String JAVA_OPTS =
            DaemonProcess.SHORT_RUN_FLAGS + " -Xmx256m -XX:-CreateCoredumpOnCrash";

    final Map<String, String> environment = new HashMap<>();
    final String address = "127.0.0.1:" + FreePorts.one();

    Path dir;
    Path log;

    /** The command that runs a cluster of one node. */
    String node;

    @BeforeEach
    void prepare(@TempDir Path temporary) throws IOException {
        dir = temporary.toRealPath();
        log = dir.resolve("n1/raftd.log");
        node = "raftd --id n1 --listen %1$s --bootstrap n1=%1$s --data n1 --pid-file %2$s/pid"
                .formatted(address, dir);
        environment.put("RAFTD_JAVA_OPTS", JAVA_OPTS);
        environment.putAll(LiveNode.NEW);
        environment.put("RAFTCTL_ENDPOINTS", address);
        environment.put("TMPDIR", Files.createDirectory(dir.resolve("tmp")).toString());
    }

    @AfterEach
    void killNodes() {
        nodes().forEach(pid -> Host.LOCAL.signal("KILL", pid));
        awaitNoProcess();
        assertThat(dir.resolve("tmp")).isEmptyDirectory();
    }

    List<Long> nodes() {
        return Host.LOCAL.processesWith("--pid-file", dir + "/pid");
    }

    void awaitNoProcess() {
        await().atMost(SOON)
                .until(() -> nodes().isEmpty()
                        && Host.LOCAL
                                .processesWith("raftd-output", log.toString())
                                .isEmpty());
    }

    Ended run(String script) {
        return Launchers.script(dir, environment, script);
    }

    Ended succeed(String script) {
        Ended ended = run(script);
        assertThat(ended.exit()).as(ended.err()).isZero();
        return ended;
    }

    void stop() {
        succeed("kill $(cat pid)");
        awaitNoProcess();
    }

    void awaitLog(String text) {
        await().atMost(SOON).untilAsserted(() -> assertThat(log).content().contains(text));
    }

    void assertFails(String command, int exit, String message) {
        List<Long> before = nodes();
        Ended ended = run(command);
        assertThat(ended.exit()).as(ended.err()).isEqualTo(exit);
        assertThat(ended.err()).containsOnlyOnce(message);
        assertThat(ended.out()).isEmpty();
        assertThat(nodes()).isEqualTo(before);
    }
}
