package io.raftctl.e2e;

import static io.raftd.fixture.DaemonProcess.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.process.Host;
import io.raftd.cluster.TestHost;
import io.raftd.cluster.Volume;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code raftd --detach} and {@code --log-file} through the launcher. */
@Tag("launchers")
class DetachIT extends ScriptedNode {
    private void assertFailsDetached(String command, int exit, String message) {
        assertFails(command + " --detach", exit, message);
    }

    @Test
    @Tag("smoke")
    void returnsWhenReadyAndHoldsNoStreamOfTheCaller() throws IOException {
        Ended started = succeed("yes | env --default-signal=HUP " + node
                + " --ready-file ready --detach 2>&1 | cat");

        long pid = Long.parseLong(Files.readString(dir.resolve("pid")).strip());
        assertThat(nodes()).containsExactly(pid);
        assertThat(FileSystemWarning.removeFrom(started.out()))
                .startsWith("raftd ready id=n1 ")
                .isEqualTo(Files.readString(dir.resolve("ready")) + "raftd: running as process "
                        + pid + "; messages go to " + log + "\n");
        succeed("kill -HUP " + pid);
        awaitLog("log level reloaded");
        stop();
        assertThat(log).content().contains("ready, listening").containsOnlyOnce("stopping");
        assertThat(dir.resolve("pid")).doesNotExist();
    }

    @Test
    void failsAsTheNodeDoes() throws IOException {
        assertFailsDetached(node + " --bogus", 2, "no option '--bogus'");
        assertFailsDetached(node + " -d", 2, "use raftd start");
        assertFailsDetached("echo detach=true | " + node + " --config -", 2, "on the command line");
        assertFailsDetached("RAFTD_JAVA_OPTS=-Xbogus " + node, 1, "Unrecognized option: -Xbogus");
        assertFailsDetached("RAFTD_JAVA_OPTS=-Xmx1k " + node, 1, "Too small maximum heap");
        assertFailsDetached(
                node + " --log-file none/log", 2, "there is no directory " + dir + "/none");
        assertFailsDetached(node + " --log-file n1/identity", 2, "could overwrite the node's data");
        assertFailsDetached(node + " --log-file tmp", 2, "Is a directory");
        assertFailsDetached("ln -s none/log link; " + node + " --log-file link", 2, "No such file");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String busy = "127.0.0.1:" + taken.getLocalPort();
            assertFailsDetached(node + " --metrics-listen " + busy, 67, "change --metrics-listen");
            assertFailsDetached(
                    node.replace(address, busy).replace("--data n1", "--data other"),
                    67,
                    "change --listen");
        }

        succeed(node + " --detach && raftctl kv put key value --timeout 50s");
        assertFailsDetached(node, 64, "stop it first");
        assertThat(log).content().doesNotContain("stop it first");
        stop();
        assertFailsDetached(
                node.replace("n1 --listen", "n9 --listen").replace("n1=", "n9="), 66, "not n9");
        Files.writeString(dir.resolve("n1/identity"), "damaged");
        assertFailsDetached(node, 65, "ERROR");
    }

    @Test
    void checkAndHelpStayInTheForeground() {
        Ended checked = succeed(node + " --detach check");
        assertThat(checked.out()).startsWith("ok: configuration of n1\n");
        assertThat(FileSystemWarning.removeFrom(checked.err())).isEmpty();
        assertThat(dir.resolve("n1")).doesNotExist();
        assertThat(run(node + " check --log-file none/log").exit()).isEqualTo(2);
        assertThat(succeed("raftd --detach --help").out())
                .isEqualTo(succeed("raftd --help").out());
    }

    /** The node waits for its configuration, and so is not ready when the signal arrives. */
    @ParameterizedTest
    @CsvSource({"HUP, 129", "INT, 130", "TERM, 143", "KILL, 137"})
    void signalToTheWaitingLauncherLeavesNothingRunning(String signal, int exit) throws Exception {
        // The tests themselves may have been started with SIGINT ignored.
        List<String> command = new ArrayList<>(List.of("env", "--default-signal"));
        command.addAll(List.of((node + " --config - --detach").split(" ")));
        command.set(2, Launchers.ROOT + "/raftd/bin/raftd");
        Process launcher = Subprocess.of(command).in(dir).env(environment).start();
        await().atMost(SOON)
                .until(() -> launcher.children()
                        .anyMatch(child -> child.info().command().orElse("").endsWith("java")));

        Host.LOCAL.signal(signal, launcher.pid());

        assertThat(launcher.onExit()).succeedsWithin(SOON);
        assertThat(launcher.exitValue()).isEqualTo(exit);
        if (signal.equals("KILL")) {
            // Java has closed the node's input, so it starts, and finds that nobody waits.
            awaitLog("exited before the node was ready");
            awaitNoProcess();
        }
        assertThat(nodes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"HUP", "USR1"})
    void earlySignalDoesNotEndANodeInTheForeground(String signal) {
        succeed("env --default-signal " + node + " --ready-file ready >out 2>&1 &"
                + " until grep -q io.raftd.Main /proc/$!/cmdline; do :; done; kill -" + signal
                + " $!;"
                + " until [ -e ready ]; do grep -q . /proc/$!/cmdline || exit 1; sleep 0.05; done");
        assertThat(succeed("raftd reload --data n1").out()).contains("n1 has reloaded");
    }

    @Test
    void stopBeforeReadinessIsAFailure() {
        // Opening the pipe blocks the node after it has installed its signal handlers.
        Ended ended = run("mkfifo pipe; " + node + " --log-file pipe --detach & launcher=$!\n"
                + "until [ -s n1/lock ]; do sleep 0.1; done; kill $(cat n1/lock); wait $launcher");
        assertThat(ended.exit()).isEqualTo(1);
        assertThat(ended.err()).contains("stopped before it was ready");
    }

    @Test
    void survivesTheEndOfItsCallersProcessGroup() {
        Ended ended = run("setsid -w sh -c '" + node + " --detach; kill -KILL 0'");
        assertThat(ended.out()).startsWith("raftd ready ");
        succeed("raftctl kv put key value --timeout 50s && kill -QUIT $(cat pid)");
        awaitLog("Full thread dump");
    }

    @Test
    void lastWordsOfTheJvmReachTheCurrentFile() {
        log = dir.resolve("odd \\n name");
        succeed("printf %s \"log-file = '" + log + "'\" | " + node + " --config - --detach");
        succeed("mv odd* moved; kill -USR1 $(cat pid)");
        awaitLog("SIGUSR1");

        succeed("kill -SEGV $(cat pid)");

        awaitNoProcess();
        assertThat(log).content().contains("A fatal error has been detected", "hs_err_pid");
    }

    @Test
    void directoryWithOnlyMessagesIsEmpty() {
        succeed(node + " --detach && raftctl kv put key value --timeout 50s");
        succeed("raftctl snapshot save backup.snap");
        stop();
        succeed("raftctl log verify --data-dir n1");
        String wipe = "cp n1/raftd.log n1/raftd.log.old;"
                + " find n1 -mindepth 1 ! -name 'raftd.log*' -delete; ";

        assertThat(succeed(wipe + node + " check").out()).contains("n1 is empty");
        assertThat(run(node + " --detach && raftctl kv get key --timeout 50s").exit())
                .isEqualTo(7);
        stop();
        succeed(wipe + "raftctl snapshot restore backup.snap --data-dir n1 --id n1 --yes --listen "
                + address);
        assertThat(succeed(node + " --detach && raftctl kv get key --timeout 50s")
                        .out())
                .contains("value");
    }

    @Test
    void nodeInTheForegroundStillReportsWhyItEnds() {
        log = dir.resolve("messages");
        Ended ended = run(node.replace("--bootstrap n1=" + address, "") + " --log-file messages");
        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.err()).contains("n1 is empty");
        assertThat(log).content().isEqualTo(ended.err());
    }

    @Test
    void fullDiskOnlyDropsMessages() throws Exception {
        TestHost.needsMounts();
        try (Volume volume = Volume.tmpfs(dir.resolve("small"), 64 << 10)) {
            volume.fill();
            log = dir.resolve("small/log");
            try {
                succeed(node + " --log-file small/log --detach");
                succeed("raftctl kv put key value --timeout 50s");
                volume.resize(1 << 20);
                succeed("kill -USR1 $(cat pid)");
                awaitLog("lines dropped here");
            } finally {
                killNodes();
            }
        }
    }
}
