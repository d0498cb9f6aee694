package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.cluster.TestHost;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code raftd start --data DIR}, which starts a node as it last ran. */
@Tag("launchers")
class StoredSettingsIT extends ScriptedNode {
    private static final String SHORT = "raftd start --data n1";
    private static final String STOP = "raftd stop --data n1 >/dev/null";

    private String start;

    @BeforeEach
    void nameTheCommand() {
        start = node.replaceFirst("raftd", "raftd start");
    }

    private String commandLine() throws IOException {
        return Files.readString(Path.of("/proc/" + nodes().getFirst(), "cmdline"))
                .replace('\0', ' ');
    }

    @Test
    void nodeKeepsItsOptionsAndItsHeapFromAnyDirectory() throws IOException {
        succeed("raftctl tls init pki n1=" + address);
        succeed("export RAFTD_JAVA_OPTS=\"$RAFTD_JAVA_OPTS -Xmx200m -Dname=kept\"; " + start
                + " --tls pki/n1 --accept-plain --zone a --enable-fault-injection");
        succeed("raftctl kv put key value --timeout 50s; kill -9 $(cat pid)");
        awaitNoProcess();

        String elsewhere = "unset RAFTD_JAVA_OPTS; cd pki; raftd ";
        assertThat(succeed(elsewhere + "start --data ../n1").err())
                .contains("using the settings in", ".last-start");
        assertThat(commandLine())
                .contains("-Xmx200m", "-Dname=kept", "--zone a")
                .doesNotContain("fault-injection");
        assertThat(succeed(SHORT).out()).contains("already runs");

        succeed("RAFTD_JAVA_OPTS=-Xmx210m raftd restart --data n1 --zone b --accept-plain=false");
        succeed(elsewhere + "restart --data ../n1");
        assertThat(commandLine())
                .contains("-Xmx210m", "-Dname=kept", "--zone b")
                .doesNotContain("-Xmx200m");
        assertThat(succeed("raftctl kv get key --tls pki/admin --timeout 50s").out())
                .startsWith("value");
        assertThat(run("raftctl kv get key --timeout 2s").exit()).isNotZero();
        assertThat(succeed("raftd check --data n1").out()).contains("ok: certificate");
    }

    @Test
    void heapMayComeFromAVariableForAllJavaPrograms() {
        String general = "unset RAFTD_JAVA_OPTS; JAVA_TOOL_OPTIONS=";
        String limit = " >&2; raftctl member settings n1 | grep max-state";
        String small = succeed(general + "-Xmx200m " + start + limit).out();
        assertThat(succeed(general + " raftd restart --data n1" + limit).out()).isEqualTo(small);
        assertThat(succeed(general + "-Xmx300m raftd restart --data n1" + limit).out())
                .isNotEqualTo(small);
    }

    @Test
    void restoredNodeDoesNotInheritTheSettingsOfAnEarlierOne() {
        succeed(start + " && raftctl snapshot save a.snap --timeout 50s && " + STOP
                + "; rm -r n1/*");
        succeed("raftctl snapshot restore a.snap --data-dir n1 --id n1 --listen 127.0.0.1:"
                + FreePorts.one() + " --yes");
        assertFails(SHORT, 2, "has no stored settings");
    }

    @Test
    void fullCommandInheritsNothingAndAFailedOneIsNotStored() throws IOException {
        succeed(start + " --zone a && " + STOP + " && " + start + " --history 1h && " + STOP);
        assertFails(start.replace("n1=", "n2=").replace("--id n1", "--id n2"), 66, "belongs to");
        succeed(SHORT);
        assertThat(commandLine()).contains("--id n1", "--history 1h").doesNotContain("--zone");
    }

    @Test
    void newAddressReplacesTheOneInTheBootstrapList() {
        String moved = "127.0.0.2:" + FreePorts.one();
        succeed(start + " && raftd restart --data n1 --listen " + moved);
        assertThat(succeed("raftd status --data n1").out()).startsWith("n1 at " + moved + " runs");

        succeed(start.replace("start", "restart") + " && raftd restart --data n1 --advertise "
                + moved);
        assertThat(succeed("raftd status --data n1").out()).contains("advertised as " + moved);
    }

    @Test
    void neverCreatesACluster() {
        assertFails(SHORT, 2, "contains no node data");
        succeed("echo 'bootstrap = [\"n1=" + address + "\"]' >n1.toml");
        succeed(start.replace("--bootstrap n1=" + address, "--config n1.toml"));
        assertThat(succeed("raftd restart --data n1").err()).contains(dir + "/n1.toml");
        assertThat(succeed("raftctl member settings n1").out()).containsPattern("join-only .*true");
        assertFails(SHORT + " --bootstrap n1=" + address, 2, "not create a cluster");

        succeed(STOP + "; rm -r n1/*");
        assertFails(SHORT, 2, "--join HOST:PORT");
        assertThat(succeed(SHORT + " --join 127.0.0.1:" + FreePorts.one()).out())
                .contains("state=waiting cluster=none");
        assertThat(succeed("raftd restart --data n1").out()).contains("state=waiting cluster=none");
    }

    @Test
    void nodeThatIsStillFormingNeedsItsFirstCommand() {
        succeed(start.replace(
                "n1=" + address, "n1=" + address + ",n2=127.0.0.1:" + FreePorts.one()));
        assertThat(succeed(SHORT).out()).contains("already runs");
        assertFails("raftd restart --data n1", 2, "n1 is not in a cluster yet");
    }

    @Test
    void neverDropsAProtection() {
        succeed("raftctl tls init pki n1=" + address + "; echo 'tls = \"pki/n1\"' >n1.toml");
        succeed(start + " --config n1.toml --insecure && " + STOP + "; : >n1.toml");
        assertFails(SHORT, 2, "the node last ran with TLS");
        succeed("rm n1.toml");
        assertFails(SHORT, 2, "cannot read " + dir + "/n1.toml");

        succeed("echo 'etcd = false' | " + start + " --tls pki/n1 --config - && " + STOP);
        assertFails(SHORT, 2, "from a pipe");

        succeed(start + " --tls pki/n1 && " + STOP + "; sed -i '$d' n1/.last-start");
        assertFails(SHORT, 2, "is damaged");
    }

    @Test
    void turningOnTlsDropsThePermissionToRunWithoutIt() throws IOException {
        succeed("raftctl tls init pki n1=" + address + "; " + start + " --insecure");
        succeed("raftd restart --data n1 --tls pki/n1");
        assertThat(commandLine()).contains("--tls ").doesNotContain("--insecure");
    }

    @Test
    void turningOnTlsKeepsAnOptionThatOverridesAnInsecureFile() throws IOException {
        succeed("raftctl tls init pki n1=" + address + "; echo 'insecure = true' >n1.toml");
        succeed(start + " --config n1.toml --insecure=false");
        succeed("raftd restart --data n1 --tls pki/n1");
        assertThat(commandLine()).contains("--tls ", "--insecure=false");
    }

    @Test
    void storesNoSecret() throws IOException {
        String secret = "RAFTD_JAVA_OPTS=\"$RAFTD_JAVA_OPTS -Dstore.password=hunter2\" ";
        succeed(secret + start + " && " + STOP);
        assertThat(dir.resolve("n1/.last-start")).content().doesNotContain("hunter2");
        assertFails(SHORT, 2, "-Dstore.password contains a secret");
        succeed(secret + SHORT);
        assertThat(commandLine()).contains("hunter2");
    }

    @Test
    void neverTrustsACopyOrADirectoryThatOthersCanWrite() {
        succeed(start + " && " + STOP + "; cp -a n1 copy; chmod g+w n1");
        assertFails(SHORT, 2, "other users can write");
        assertFails("raftd start --data copy", 2, "was copied or moved");
        assertFails("chmod g-w n1; mv n1 moved; raftd start --data moved", 2, "copied or moved");
        assertFails("rm -r moved; cp -a copy n1; " + SHORT, 2, "was copied or moved");
    }

    @Test
    void rootNeverTrustsAnotherUsersSettings() {
        TestHost.needsRoot("give a file to another user");
        succeed(start + " && " + STOP + "; chown nobody n1/.last-start");
        assertFails(SHORT, 2, "n1/.last-start belongs to nobody");
        assertFails("chown root n1/.last-start; chown nobody n1; " + SHORT, 2, "runuser -u nobody");
    }

    /** 2.0.0 keeps no file of settings, and its note in the lock lacks the last line. */
    @Test
    void takesTheSettingsOfRelease200FromItsProcessOrItsLock() throws IOException {
        String older = "; grep -v ^remembers n1/.raftd >note; cat note >n1/.raftd";
        succeed("raftctl tls init pki n1=" + address);
        succeed(start + " --zone stale && " + STOP + "; cp n1/.last-start stale");
        succeed(start + " --tls pki/n1 --history 1h; cat stale >n1/.last-start" + older);
        succeed("unset RAFTD_JAVA_OPTS; raftd check --data n1 && " + STOP + older + "; " + SHORT);
        assertThat(commandLine()).contains("-Xmx256m", "--tls ").doesNotContain("stale");

        succeed(STOP + "; cat stale >n1/.last-start" + older);
        assertThat(run("raftctl log rebuild --data-dir n1 --yes").exit()).isEqualTo(6);
        assertFails(
                start.replace("n1=", "n2=").replace("--id n1", "--id n2") + " --insecure",
                66,
                "belongs to");
        assertThat(succeed(SHORT).err()).contains("2.0.0 did not store the node's Java options");
        assertThat(commandLine()).contains("--tls ", "--history 1h");

        succeed(STOP + "; echo 'deny = [\"thief\"]' >n1.toml");
        succeed(start + " --tls pki/n1 --config n1.toml && " + STOP + older);
        assertFails(SHORT, 2, "did not store these settings of the node: deny");

        // The raftctl of 2.0.0 leaves only its process id.
        assertFails("echo 1 >n1/.raftd; " + SHORT, 2, "has no stored settings");
    }
}
