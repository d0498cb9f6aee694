package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.cluster.TestHost;
import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that {@code raftd status}, {@code stop} and {@code reload} reach the node that is meant and
 * no other, whatever has happened to its configuration file, and that their answers are true.
 */
@Tag("launchers")
class RunningNodeIT extends ScriptedNode {
    private static final String STATUS = "raftd status --config a.toml";
    private static final String RELOAD = "raftd reload --config a.toml";
    private static final String STOP = "raftd stop --config a.toml";

    /** Runs a command as another user, who may read all files but not inspect the node. */
    private static final String AS_READER =
            "setpriv --reuid 65534 --inh-caps +dac_override --ambient-caps +dac_override"
                    + " --securebits +no_setuid_fixup ";

    /** Starts a node. The option lets {@link #nodes} find it. */
    private String start;

    @BeforeEach
    void writeTheFile() throws IOException {
        start = "raftd start --pid-file " + dir + "/pid";
        Files.writeString(dir.resolve("a.toml"), """
            id = "n1"
            listen = "%1$s"
            bootstrap = ["n1=%1$s"]
            data = "n1"
            """.formatted(address));
    }

    /** Starts the node n2, which takes over the pid file, and returns its process id. */
    private long startAnother(String options) {
        String own = "--id n2 --listen %1$s --bootstrap n2=%1$s "
                .formatted("127.0.0.1:" + FreePorts.one());
        return Long.parseLong(succeed("rm -f pid; mkdir -p other; cd other; " + start + " " + own
                        + options + " >&2 && cat ../pid")
                .out()
                .strip());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo 'leader-priorty = 10' >>a.toml",
                "echo 'keep-log = 2d' >>a.toml",
                "sed -i /^data/d a.toml",
                "sed -i '/^data/s,n1,~/n1,' a.toml",
                "rm a.toml"
            })
    void nodeIsFoundInSpiteOfAnUnusableFile(String accident) {
        succeed(start + " --config a.toml; " + accident);

        assertThat(succeed(STATUS).out()).startsWith("n1 at " + address + " runs as process");
        assertFails(RELOAD, 6, "The node keeps running");
        assertThat(succeed(STOP).out()).startsWith("stopped process");

        assertThat(nodes()).isEmpty();
        assertThat(run(STOP).exit()).isEqualTo(2);
    }

    @Test
    void valueThatCannotBeUsedCountsAsAbsent() {
        succeed(start + " --config a.toml; sed -i '/^id/s/n1/n1 (rack 4)/' a.toml");
        succeed("echo 'pid-file = \"\"' >>a.toml; " + STATUS);
        assertFails(STOP + " --id 'n 2'", 2, "--id");
        assertThat(succeed(STOP).out()).startsWith("stopped process");
        assertThat(run(STATUS).exit()).isEqualTo(3);
    }

    @Test
    void stopFailsIfItsWordsLeadNowhereButHaveStartedANode() {
        // Other tests run at the same time, so the name is this test's own.
        String data = " --data " + dir.getFileName();
        succeed("raftd stop" + data + "; " + start + " --config a.toml" + data);

        assertOnlyMentioned("cd tmp; raftd stop" + data + "/");
        assertThat(run("cd tmp; raftd status" + data).exit()).isEqualTo(3);
        succeed("cd tmp; raftd stop --id n2" + data);
    }

    @Test
    void pathsAreRelativeToTheFile() {
        succeed("echo 'log-file = \"messages\"' >>a.toml; cd tmp; " + start
                + " --config ../a.toml");
        assertThat(dir.resolve("messages")).isNotEmptyFile();
        succeed("raftd stop --data n1; mkdir etc; cp a.toml etc; ln -s ../a.toml etc/link");

        for (String command : List.of(start, "raftd check")) {
            assertFails(command + " --config etc/a.toml", 2, "write data = \"" + dir + "/n1\"");
        }
        assertFails("cd tmp; " + start + " --config ../etc/link", 2, dir + "/n1 does");
    }

    @Test
    void protectionIsNeitherPretendedNorDropped() {
        String plain = start + " --config a.toml";
        String tls = plain + " --tls pki/n1";
        succeed("raftctl tls init pki n1=" + address + "; " + plain);
        assertFails(tls, 64, "without the new setting for tls");
        assertFails(RELOAD + " --tls pki/n1", 6, "without the new setting for tls");

        succeed(STOP + "; " + tls + " --accept-plain && " + tls + " --accept-plain");
        assertFails(tls, 64, "setting for accept-plain");
        assertFails(RELOAD + " --tls pki/n1", 6, "setting for accept-plain");
        succeed(STOP + "; raftd check --config a.toml && " + tls);

        succeed("cp a.toml saved; echo 'deny = [\"web\"]' >>a.toml");
        assertFails(tls, 64, "setting for deny");
        succeed(RELOAD + " && " + tls + " && echo 'tls-min-version = \"1.3\"' >>a.toml");
        assertFails(RELOAD, 6, "setting for tls-min-version");

        succeed(STOP + "; cp saved a.toml");
        assertFails(plain, 2, "has run with TLS");
        assertFails("raftd check --config a.toml", 2, "has run with TLS");
        succeed(plain + " --insecure");
    }

    @Test
    void nodeIsFoundAfterItsPathsWereEditedAndFromAnyDirectory() {
        succeed(start + " --config=a.toml; ln -s a.toml link");
        succeed("sed -i '/^data/s/n1/new/' a.toml; echo 'pid-file = \"new.pid\"' >>a.toml");

        assertThat(succeed("cd tmp; raftd status --config ../link").out()).contains("runs as");
        assertThat(succeed(RELOAD).out()).contains("needs a restart to apply the changes to data");
        assertThat(succeed(STOP).out()).startsWith("stopped").endsWith(" on " + dir + "/n1\n");

        assertThat(nodes()).isEmpty();
        assertStopFindsNoNode("a.toml");
    }

    @Test
    void nodeThatHasLostItsFileAndItsDataIsStoppedOnlyByForce() {
        succeed(start + " --config a.toml && raftctl kv put precious 1 --timeout 50s");
        assertFails("rm -r a.toml n1; " + STOP, 64, "may hold the last copy");
        assertThat(succeed(STOP + " --force").out()).startsWith("stopped process");
    }

    @Test
    void directoryOnTheCommandLineNeedsNoFile() {
        String options = " --config a.toml --data d";
        succeed(start + options + "; echo bogus >>a.toml; raftd status" + options);
        assertThat(succeed("raftd stop" + options).out()).startsWith("stopped process");
        assertThat(run("raftd status" + options).exit()).isEqualTo(3);
    }

    @Test
    void fileThatNamesTheDirectoryOfAnotherNodeDoesNotStopIt() {
        succeed(start + " --config a.toml");
        long other = startAnother("--data n2");

        succeed("sed -i '/^data/s,n1,other/n2,' a.toml; " + STOP);

        assertThat(nodes()).containsExactly(other);
        assertFails(STOP, 64, "specify node n1, but the node running on");
    }

    @Test
    void otherNodeWithTheSameFileIsLeftAlone() {
        succeed(start + " --config a.toml");
        long other = startAnother("--config ../a.toml --data ../n2");

        assertThat(succeed(STOP + " && " + STOP).out()).contains("stopped", "no node is running");
        assertFails("echo bogus >>a.toml; " + STOP, 2, "--data ");

        assertThat(nodes()).containsExactly(other);
    }

    @Test
    void twoNodesOfOneFileAreToldApartByTheirDirectories() {
        succeed(start + " --config a.toml; sed -i '/^data/s,n1,n2,' a.toml");
        startAnother("--config ../a.toml");

        assertFails("echo bogus >>a.toml; " + STOP, 2, "2 nodes were started with");
        assertFails(STOP + " --id n2", 2, "--data " + dir + "/n2");
        assertThat(succeed(STOP + " --data n2").out()).endsWith(" on " + dir + "/n2\n");

        assertThat(succeed(STATUS).out()).startsWith("n1 at");
    }

    @Test
    void fileThatNowDescribesAnotherNodeDoesNotStopTheFormerOne() {
        succeed("ln -s a.toml link; " + start + " --config link; sed s/n1/n2/ a.toml >b.toml");
        succeed("ln -sf b.toml link");
        assertStopFindsNoNode("b.toml");
        assertThat(nodes()).hasSize(1);
    }

    @Test
    void nodeWithFlagsOfItsOwnIsNamedOnceTheFileHasLostItsData() {
        succeed("echo \"data = '$PWD/other/data'\" >b.toml");
        startAnother("--config ../b.toml");
        assertFails(
                "sed -i s,other/,, b.toml; raftd stop --config b.toml",
                2,
                "--data " + dir + "/other/data");
    }

    @Test
    void descriptorIsNotTheSameFileInAnotherProcess() {
        succeed(start + " --config /dev/fd/7 7<a.toml; echo 'data = \"d\"' >b.toml");
        assertThat(succeed("raftd stop --config /dev/fd/7 7<b.toml").out())
                .startsWith("no node is running");
    }

    @Test
    void nodeOfAnotherUserIsNotReportedAsAbsent() throws IOException {
        TestHost.needsMounts();
        succeed(start + " --config $PWD/a.toml; sed -i '/^data/s/n1/new/' a.toml");
        assertFails(AS_READER + STOP, 2, "as the node's user");
        assertThat(succeed(AS_READER + STOP + " --listen 127.0.0.1:1").out()).startsWith("no node");
    }

    @Test
    void nodeWhoseIdAndDataWereBothEditedIsMentioned() {
        succeed(start + " --config a.toml; sed -i s/n1/n2/ a.toml");
        assertOnlyMentioned(STOP);
        assertThat(run(STATUS).out()).containsPattern(mention());
        assertThat(run(RELOAD).err()).containsPattern(mention());
        succeed("cp a.toml c.toml");
        assertStopFindsNoNode("c.toml");
    }

    @Test
    void nodeWhoseWorkingDirectoryWasRelinkedIsMentioned() {
        succeed("mkdir v1 v2; cp a.toml v1; cp a.toml v2; ln -s v1 current");
        succeed("(cd current; " + start + " --config a.toml); ln -sfn v2 current");
        assertOnlyMentioned("cd current; " + STOP);
    }

    @Test
    void nodeOfAnotherUserWithARelativeFileIsMentioned() throws IOException {
        TestHost.needsMounts();
        succeed(start + " --config a.toml; sed -i '/^data/s/n1/new/' a.toml");
        assertOnlyMentioned(AS_READER + STOP);
    }

    /**
     * Asserts that a stop with the file succeeds, and finds no node. The file gets a name of this
     * test's own, because the stop fails if any other test has started a node with the same words.
     */
    private void assertStopFindsNoNode(String file) {
        String stop = "ln -s %s %s; raftd stop --config %2$s".formatted(file, dir.getFileName());
        assertThat(succeed(stop).out()).startsWith("no node is running");
    }

    /** Asserts that the command fails, leaves the one node running, and names it. */
    private void assertOnlyMentioned(String stop) {
        Ended ended = run(stop);
        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.err()).contains("no node is running").containsPattern(mention());
    }

    /** Returns a pattern, because the nodes of other tests may be named beside this one. */
    private String mention() {
        assertThat(nodes()).hasSize(1);
        return "if you mean process " + nodes().get(0) + ": --data ";
    }

    @Test
    void reloadRefusesOptionsThatWouldHaveNoEffect() {
        String options = " --config a.toml --log-level debug --heartbeat 50ms";
        succeed(start + options);
        assertThat(succeed("raftd reload" + options).out()).isEqualTo("n1 has reloaded\n");

        assertFails(RELOAD + " --leader-priority 9", 2, "set leader-priority in " + dir);
        assertFails(RELOAD + " --zone east", 2, "set zone in " + dir);
        assertFails(RELOAD + " --log-level info", 2, "restart the node with --log-level info");
        String byCopy = "raftd reload --config b.toml";
        succeed("cp a.toml b.toml; " + byCopy);
        assertFails("echo 'deny = [\"web\"]' >>b.toml; " + byCopy, 2, "not started with");
        assertThat(succeed(RELOAD + " --heartbeat 60ms").out())
                .isEqualTo("n1 has reloaded\n--heartbeat can change only with a restart\n");

        succeed("echo 'leader-priority = 9' >>a.toml; " + RELOAD + " --leader-priority 9");
    }

    @Test
    void reloadKeepsTheSettingsThatCameThroughAPipe() {
        succeed("cat a.toml | " + start + " --config /dev/fd/7 7<&0");
        assertThat(succeed("raftd reload --data n1").out()).isEqualTo("n1 has reloaded\n");
    }

    @Test
    void supervisorReloadsByTheProcessId() {
        succeed(start + " --config a.toml");
        assertThat(succeed("raftd reload --pid $(cat pid)").out()).isEqualTo("n1 has reloaded\n");
        assertFails("echo bogus >>a.toml; raftd reload --pid $(cat pid)", 6, "not reloaded");
        assertFails("raftd reload --pid $$", 7, "no node is running as process");
        assertFails("raftd reload --pid pid", 2, "is not a valid process id");
    }
}
