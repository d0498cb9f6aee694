package io.raftctl.e2e;

import static io.raftctl.house.RequiredPrograms.needs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftd.client.api.LockOptions;
import io.raftd.client.api.RaftdClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tries the daily commands that people guess, and the dashboard's four uses, on real nodes. */
class HabitsIT {
    @RegisterExtension
    private final OperatedCluster daemons =
            new OperatedCluster(SecuredCluster.LONG_ELECTION_TIMEOUT);

    @BeforeEach
    void form() {
        daemons.bootstrap(2);
        daemons.awaitHealthy();
        out("leader transfer n1");
    }

    private String out(String line) {
        var ended = daemons.inside(line.split(" "));
        assertThat(ended.exit()).as(ended.err()).isZero();
        return ended.out();
    }

    @Test
    void guessesShowTheLogAndTheEvents() throws InterruptedException {
        out("kv put key value");
        assertThat(daemons.inside("log", "show").err()).doesNotContain("feature-level");
        assertThat(out("log show 1 --no-headers")).hasLineCount(1).contains("new cluster");
        assertThat(out("log -n 1 --no-headers")).hasLineCount(1).contains("put key");
        try (RaftdClient client = RaftdClient.connect(daemons.reach(ProcessCluster.BOUND))) {
            client.lock(
                    "job",
                    LockOptions.ttl(Duration.ofSeconds(30)).renewEvery(Duration.ofMillis(100)));
            await().atMost(ProcessCluster.BOUND)
                    .until(() -> out("log show")
                                    .lines()
                                    .filter(line -> line.contains("renew"))
                                    .count()
                            > 10);
        }
        assertThat(out("log show --last 10 --no-headers")).hasLineCount(10);

        Cli terminal = new Cli().with("RAFTCTL_STDOUT_TTY", "1").with("COLUMNS", "120");
        daemons.environment().forEach(terminal::with);
        assertThat(terminal.run("log", "show").out())
                .contains("put key")
                .containsPattern("\\d+ renewals and expiry checks");
        assertThat(terminal.run("log", "show", "--last", "10").out()).contains("put key");
        assertThat(out("events n2 --type config_changed -n 1 --no-headers"))
                .hasLineCount(1)
                .contains(" n2 ", "voters n1 n2");
    }

    @Test
    void dryRunsChangeNothing() {
        Path backups = daemons.directory().resolve("backups");
        out("snapshot save " + backups + "/");
        assertThat(out("status")).contains("last backup");
        assertThat(out("snapshot save " + backups + " --keep 1 --dry-run"))
                .contains("Would delete");
        assertThat(out("snapshot verify " + backups + " --no-headers")).hasLineCount(1);
        assertThat(out("snapshot inspect " + backups)).contains("n2");

        String before = out("log show");
        assertThat(out("snapshot install --node n2 --force --dry-run")).contains("n2 will replace");
        assertThat(out("log show")).isEqualTo(before);
        assertThat(out("snapshot install n1 --dry-run")).contains("unchanged");
        assertThat(daemons.inside("snapshot", "install", "n1", "--force", "--dry-run")
                        .err())
                .contains("n1 is the leader");

        Path pki = daemons.directory().resolve("pki");
        out("tls init " + pki + " n1=127.0.0.1:1");
        String certificates = out("tls show " + pki + " -o json");
        assertThat(out("tls renew " + pki + " --days 5 --dry-run")).startsWith("Would renew");
        assertThat(out("tls rotate-ca " + pki + " --dry-run")).startsWith("Would perform step 1");
        assertThat(out("tls show " + pki + " -o json")).isEqualTo(certificates);
    }

    @Test
    void dashboardAddsAWaitingNodeAndInstallsASnapshot() throws IOException {
        needs("tmux");
        daemons.join("n3");
        try (Tmux tmux =
                new Tmux(daemons.directory(), Map.of("RAFTCTL_ENDPOINTS", daemons.endpoints()))) {
            tmux.line(Launchers.ROOT + "/raftctl/bin/raftctl dashboard --interval 200ms");
            tmux.await(screen -> screen.contains("is waiting to join; press A"));
            confirm(tmux, "A", "Add", "n3 is a voter now");
            confirm(tmux, "I", "Install", "n2 has installed");
        }
        assertThat(out("events n2")).contains("snapshot_installed");
    }

    @Test
    void shellOnADumbTerminalHidesPasswordsAndKnowsTheEndOfInput() throws IOException {
        needs("tmux");
        try (Tmux tmux =
                new Tmux(daemons.directory(), Map.of("RAFTCTL_ENDPOINTS", daemons.endpoints()))) {
            tmux.line("TERM=dumb " + Launchers.ROOT
                    + "/raftctl/bin/raftctl shell --no-history; echo code=$?");
            tmux.await(screen -> screen.strip().endsWith(">"));
            tmux.line("user add web");
            tmux.await(screen -> screen.strip().endsWith("New password of web:"));
            tmux.line("secret");
            tmux.await(screen -> screen.strip().endsWith("again:"));
            tmux.line("secret");
            tmux.await(screen -> screen.contains("Added the user web"));
            tmux.press("C-d");
            assertThat(tmux.await(screen -> screen.contains("code=0"))).doesNotContain("secret");
        }
    }

    private static void confirm(Tmux tmux, String key, String button, String result) {
        tmux.press(key);
        tmux.await(screen -> screen.contains("[ " + button + " ]"));
        tmux.press("Right");
        tmux.await(screen -> screen.contains("\u25b8[ " + button + " ]"));
        tmux.press("Enter");
        tmux.await(screen -> screen.contains(result));
        tmux.press("Escape");
        tmux.await(screen -> !screen.contains("[ Close ]"));
    }
}
