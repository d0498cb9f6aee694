package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.cluster.TestHost;
import io.raftd.protocol.ErrorCode;
import io.raftd.storage.file.DirectoryLock;
import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the verbs of raftd that init scripts call, and the files that scripts give a node. */
@Tag("launchers")
class StartStopIT extends ScriptedNode {
    private static final String STOP = "raftd stop --data n1";

    private String start;

    @BeforeEach
    void nameTheCommand() {
        start = node.replaceFirst("raftd", "raftd start");
    }

    private String elsewhere(String command) {
        return command.replace(address, "127.0.0.1:" + FreePorts.one());
    }

    @Test
    @Tag("smoke")
    void bothCanBeRepeated() {
        assertThat(succeed(node + " stop").out()).contains("no node is running", "does not exist");
        String both = succeed(start + " & " + start + " && wait $!").out();
        List<Long> pids = nodes();
        assertThat(pids).hasSize(1);
        assertThat(both)
                .containsOnlyOnce("raftd ready")
                .contains("n1 already runs as process " + pids.get(0));

        assertThat(succeed("echo 'data = \"n1\"' | RAFTD_JAVA_OPTS=-Xbogus raftd stop --config -")
                        .out())
                .startsWith("stopped process " + pids.get(0));
        assertThat(nodes()).isEmpty();
        assertThat(succeed(node + " stop").out())
                .isEqualTo("no node is running on " + dir + "/n1\n");
    }

    @Test
    void statusAndReloadHaveTheExitCodesOfInitScripts() {
        String status = "raftd status --data $PWD/n1 --pid-file pid";
        String reload = "raftd reload --data n1";
        assertThat(succeed(status + " || echo $?").out()).endsWith("exist\n3\n");
        assertFails(reload, 7, "no node is running");
        succeed("echo 'leader-priority = 10' >a.toml; " + start + " --config a.toml");
        assertThat(succeed(status).out()).startsWith("n1 at " + address + " runs as process");

        assertThat(succeed("echo 'heartbeat = \"50ms\"' >a.toml; " + reload).out())
                .isEqualTo(
                        "n1 has reloaded, but needs a restart to apply the changes to heartbeat\n");
        assertFails("echo 'leader-priority = 500' >a.toml; " + reload, 6, "leader-priority");
        assertFails("echo 'colour = 1' >a.toml; " + reload, 6, "no setting 'colour'");
        assertFails("raftd reload --config a.toml", 6, "no setting 'colour'");
        assertThat(succeed("raftd status --config absent || echo $?").out()).endsWith("\n4\n");
        assertThat(succeed(": >a.toml; " + reload).out()).isEqualTo("n1 has reloaded\n");

        String killed = "kill -KILL $(cat pid); while " + status + " >out; do :; done; ";
        assertThat(succeed(killed + "until " + status + " || [ $? = 1 ]; do :; done")
                        .out())
                .endsWith("pid exists\n");
        assertThat(succeed("raftd start --data n1").out()).startsWith("raftd ready id=n1");
    }

    @Test
    void startReplacesANodeThatIsEnding() {
        succeed(start);
        for (String signal : List.of("KILL", "TERM")) {
            assertThat(succeed("kill -s " + signal + " $(cat pid); " + start).out())
                    .startsWith("raftd ready");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RAFTD_JAVA_OPTS", "JAVA_TOOL_OPTIONS"})
    @Tag("gate")
    void portOfAnAgentHindersNeitherStartNorStop(String variable) {
        environment.put(
                variable,
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:"
                        + FreePorts.one());
        Ended both = succeed(start + " & " + start + " && wait $!");
        assertThat(both.out()).containsOnlyOnce("raftd ready").contains("n1 already runs");
        assertThat(both.err()).doesNotContain("ERROR");
        assertThat(succeed("kill $(cat pid); " + start).out()).startsWith("raftd ready");
        succeed(STOP);
    }

    @Test
    void refusalOfTheJvmIsShownOnce() {
        assertFails("RAFTD_JAVA_OPTS=-Xbogus " + start, 1, "Unrecognized option: -Xbogus");
    }

    @Test
    void nodeUnderNohupSurvivesAHangUpAtAnyMomentAndReloads() {
        succeed("trap '' HUP; " + node + " >messages 2>&1 &"
                + " until grep -qs 'log level reloaded' messages; do kill -HUP $! || exit; done");
    }

    @Test
    void anotherIdOrAddressIsAnError() {
        succeed(start);
        assertFails(elsewhere(start), 64, "as n1 at " + address + ", not as n1 at");
        assertFails(start.replace("--id n1", "--id n2").replace("n1=", "n2="), 64, "not as n2 at");
    }

    @Test
    void storedProcessIdsAreNeverSignalled() {
        succeed(start);
        String forge = "echo $$ | tee pid n1/lock >n1/.raftd; ";
        // This also overwrites the node's note in its lock.
        assertThat(succeed(forge + start).out())
                .contains("already runs as process " + nodes().get(0));
        assertThat(succeed(forge + STOP).out()).startsWith("stopped");
        assertThat(nodes()).isEmpty();
        assertThat(succeed(forge + STOP).out()).startsWith("no node is running");
    }

    @Test
    void nodeThatCannotBeStoppedIsAFailure() {
        succeed(start + " && kill -STOP $(cat pid)");
        succeed("until grep -q '^State:.T' /proc/$(cat pid)/status; do sleep 0.01; done");
        assertFails(STOP, 64, "is suspended");
        assertFails(start, 64, "is suspended");
        succeed("kill -CONT $(cat pid); raftctl kv put key value --timeout 50s");
        succeed("sed 's/^READY   /STOPPING/' n1/.raftd >note; cat note >n1/.raftd");
        assertFails(STOP + " --timeout 200ms", 64, "still holds");
        assertFails("cat pid >n1/.raftd; rm n1/lock n1/.raftd; " + STOP, 64, "were deleted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm -r n1/*", "mv n1 old; rm -r old; mkdir n1"})
    void lastCopyIsGivenUpOnlyByForce(String accident) {
        succeed(start + " && raftctl kv put precious 1 --timeout 50s");
        String backup = "raftctl -e " + address + " snapshot save rescue.snap --stale";
        assertFails(accident + "; " + STOP, 64, backup);
        assertFails(STOP, 64, backup);
        assertThat(succeed(backup + " -q >&2"
                                + " && raftctl kv get precious --snapshot rescue.snap")
                        .out())
                .startsWith("1");
        assertThat(run("raftctl doctor").out()).doesNotContain("data directory of n1 back");
        assertThat(succeed(STOP + " --force").out()).startsWith("stopped process");
        assertThat(nodes()).isEmpty();
    }

    @Tag("gate")
    @ParameterizedTest
    @CsvSource({
        "mv srv/n1 old, mv old srv/n1, data directory of n1 back",
        "chmod 0 srv, chmod 700 srv, give n1 access",
        "chmod 0 srv/n1/log, chmod 700 srv/n1/log, give n1 access",
        "chmod 500 srv/n1/log; rm srv/n1/log/*, chmod 700 srv/n1/log, give n1 access"
    })
    void nodeWaitsForItsDirectoryAndDoctorAdvisesNoMore(String accident, String cure, String advice)
            throws IOException {
        TestHost.needsMounts();
        // Without its capabilities, root cannot enter a checkout in another user's home directory.
        succeed("mkdir copy && cp -rL '%1$s/raftd/bin' '%1$s/raftctl/target/stage/lib' copy"
                        .formatted(Launchers.ROOT)
                + " && cp -r '" + Launchers.ROOT + "/common/bin' copy/libexec");
        succeed("setpriv --bounding-set -all copy/bin/"
                + start.replace("--data n1", "--data srv/n1")
                + " && raftctl kv put precious 1 --timeout 50s");
        run(accident + "; raftctl kv put during 1 --timeout 2s");
        assertFails("raftd stop --data srv/n1", 64, "was not stopped");
        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(() -> assertThat(run("raftctl doctor").out())
                        .contains(advice)
                        .doesNotContain("snapshot restore"));
        succeed(cure + " && raftctl wait healthy && raftctl kv put after 1"
                + " && raftctl kv get precious && raftd stop --data srv/n1");
    }

    @Test
    void stopAndRestartNameAMissingRight() throws IOException {
        TestHost.needsMounts();
        succeed(start);
        String reader =
                "setpriv --reuid 65534 --inh-caps +dac_override --ambient-caps +dac_override"
                        + " --securebits +no_setuid_fixup ";
        assertFails(reader + STOP, 64, "no permission to signal process " + nodes().get(0));
        assertFails(reader + start.replaceFirst("start", "restart"), 64, "runs as another user");
        assertFails("unshare --pid --fork --mount-proc " + STOP, 64, "is not visible from here");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash", "busybox sh"})
    void nodeKeepsNeitherLocksNorIgnoredSignalsOfItsCaller(String shell) throws IOException {
        TestHost.needs("sh", "-c", shell + " -c true");
        Files.writeString(
                dir.resolve("job"),
                "exec 200>high; flock 200; trap '' TERM; nohup flock low "
                        + start.replaceFirst("raftd", shell + " \"\\$(command -v raftd)\"")
                        + " --config <(echo 'log-level = \"info\"')");

        succeed("bash job && flock -n low true && flock -n high true && kill -HUP $(cat pid)");

        awaitLog("log level reloaded");
        succeed(STOP);
    }

    @Test
    void descriptorThatOnlyTheConfigurationNamesIsKeptOrRefused() {
        succeed("echo 'log-file = \"/dev/fd/7\"' >toml; echo kept >input");
        assertFails(start + " --ready-file /dev/fd/7 7<input", 2, "is not open for writing");
        assertFails(start + " --ready-file /dev/fd/777", 2, "is not open for writing");
        succeed("flock lock " + node + " --config toml --detach 7>messages && flock -n lock true");
        assertThat(dir.resolve("messages")).content().contains("ready, listening");
    }

    @Test
    void onlyTheFirstOfTwoStopsSignals() throws IOException {
        succeed(start);
        try (FileChannel first =
                FileChannel.open(dir.resolve("n1/.raftd"), StandardOpenOption.WRITE)) {
            assertThat(first.tryLock(DirectoryLock.LOCKED_BYTES, 1, false)).isNotNull();
            assertFails(STOP + " --timeout 1s", 64, "still holds");
        }
        assertFails(
                "mkdir copy; ln n1/.raftd copy; raftd stop --data copy",
                64,
                "shares hard-linked files");
        assertThat(log).content().doesNotContain("stopping");
        succeed(STOP);
    }

    @Test
    void checkWarnsOfRequestsThatTheHeapCannotTake() {
        assertThat(succeed("RAFTD_JAVA_OPTS=-Xmx96m " + node + " check --max-request 7MiB")
                        .err())
                .contains("too small for requests of 7 MiB");
    }

    @Test
    void filesOfARunningNodeStay() {
        succeed(start + " --ready-file ready");
        String other = start.replace("--data n1", "--data other");
        assertFails(other + " --ready-file ready", 67, "is in use by");
        assertFails(elsewhere(other), 2, "belongs to process " + nodes().get(0));
        assertThat(dir.resolve("pid")).hasContent(nodes().get(0).toString());
        assertThat(dir.resolve("ready")).exists();
    }

    @Test
    void filesWithAnotherUseAreRefused() {
        succeed("mkfifo pipe; printf '#\\n#\\n' >notes");
        assertFails(start + " --ready-file notes", 2, "would be overwritten");
        assertFails(start + " --config notes --endpoints-file notes", 2, "also used for --config");
        assertFails(start + " --ready-file n1/lock", 2, "overwrite the node's data");
        assertFails(
                "echo secret >key; ln -s key link; " + start + " --endpoints-file link",
                2,
                "would be overwritten");
        assertFails(start + " --ready-file pipe", 2, "is a named pipe");
        assertFails(start + " --ready-file tmp", 2, "is not a regular file");
        assertThat(dir.resolve("notes")).hasContent("#\n#");
    }

    @Test
    void devicesAndLinksAreWrittenToAndStay() throws IOException {
        TestHost.needsMounts();
        succeed("mknod null c 1 3; ln -s real pid; echo earlier >out");
        succeed(start + " --endpoints-file null --ready-file /dev/fd/5 5>>out");
        assertThat(dir.resolve("real")).hasContent(nodes().get(0).toString());

        succeed("raftctl wait healthy && " + STOP
                + " && [ -c null ] && [ -L pid ] && [ ! -e real ]");
        assertThat(dir.resolve("out")).content().startsWith("earlier\nraftd ready");
    }

    @Test
    void journalGetsThePriorityOfEachLine() {
        String journal = "export JOURNAL_STREAM=$(stat -Lc %d:%i /proc/$$/fd/2); ";
        for (String failing :
                List.of("raftd --bogus", node.replace("--bootstrap n1=" + address, ""))) {
            Ended ended = run(journal + failing);
            assertThat(ended.err().lines()).hasSize(2).allMatch(line -> line.startsWith("<3>"));
        }
        assertThat(run(journal + "raftd --bogus 2>&1").out()).startsWith("raftd: ");
    }

    @Test
    @Tag("gate")
    void followedLogEndsWhenAnotherClusterAnswers() {
        succeed(start + " && raftctl wait leader");
        Ended followed = run("timeout 50 raftctl log show --follow >entries &"
                + " until [ -s entries ]; do sleep 0.1; done; " + STOP + "; rm -r n1; " + start
                + "; wait $!");
        assertThat(followed.exit()).as(followed.err()).isEqualTo(ErrorCode.MISMATCH.exit());
    }
}
