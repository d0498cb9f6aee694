package io.raftctl.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sets up a cluster of the last release as its own production.md says. Then runs the commands of
 * upgrade.md.
 */
@Tag("packages")
class InstalledUpgradeIT {
    /** Counts through the old raftctl until the file {@code stop} exists. Ends at any failure. */
    private static final String CLIENT = """
            count=0
            until [ -e stop ]; do
                count=$((count + 1))
                [ $(cluster/raftd-*/bin/raftctl --context prod kv incr n --timeout 1m) = $count ]
                sleep 3
            done""";

    @TempDir
    private Path directory;

    private ContainerNetwork network;

    @BeforeEach
    void createNetwork() throws Exception {
        network = new ContainerNetwork(directory);
    }

    @AfterEach
    void destroyNetwork() throws Exception {
        network.destroy();
    }

    @Test
    void onePageLeadsToTheNewReleaseAndBack() throws Exception {
        Path old = BuiltPackages.ofLastRelease();
        List<Bash> servers = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            servers.add(network.boot(Debian.TRIXIE, number));
        }
        Bash workstation = network.boot(Debian.TRIXIE, 9, "--bind-ro=" + old + ":/old");
        Debian.TRIXIE.installJava(workstation);
        workstation.run("mkdir -p raftctl/target; cp -r /dist new; cp /old/*_all.deb new");
        workstation.run(setUp(old));
        String oldVersion = workstation.run("dpkg-deb -f /old/*_all.deb Version");
        String newVersion = workstation.run("dpkg-deb -f /dist/*_all.deb Version");
        assertAllRun(servers, oldVersion);
        Path log = directory.resolve("client.log");
        Process client = workstation.start(CLIENT, log);

        // The page runs in one session, so the way back needs the variables of the upgrade.
        String upgrade = unattended(PageScript.ofIntroduction("upgrade.md"));
        System.out.println(workstation.run(
                "cd new\n" + upgrade + "declare -p hosts PATH" + " RAFTCTL_CONTEXT >session"));
        assertAllRun(servers, newVersion);

        String back = unattended(PageScript.of("upgrade.md", "Go back"));
        System.out.println(workstation.run("cd new; . ./session\n" + back));
        assertAllRun(servers, oldVersion);

        workstation.run("touch stop");
        assertThat(client.waitFor()).as(Files.readString(log)).isZero();
    }

    /** Returns the old page's commands up to the alerts, with prebuilt packages. */
    private static String setUp(Path packages) throws Exception {
        String page = Files.readString(packages.resolve("../../docs/production.md"));
        return PageScript.blocks(page.substring(0, page.indexOf("## 4. Set up alerts")))
                .replaceFirst("(?m)^mvn -Pdist .*", "cp -r /old raftctl/target/dist");
    }

    /** Shortens the pauses, and confirms the restarts, for which the test has no terminal. */
    private static String unattended(String script) {
        return script.replace("--pause 2m", "--pause 2s --yes");
    }

    private static void assertAllRun(List<Bash> servers, String version) throws Exception {
        for (Bash server : servers) {
            assertThat(server.run("cat /run/raftd/ready")).contains("version=" + version);
            assertThat(server.run("raftctl wait healthy -q; raftctl kv get greeting"))
                    .endsWith("hello");
            server.run("systemctl is-active raftd-backup.timer; systemctl start raftd-backup");
            assertThat(server.run("journalctl -u raftd"))
                    .doesNotContain("java.lang", "ERROR", "Failed with");
        }
    }
}
