package io.raftctl.e2e;

import static io.raftctl.house.RequiredPrograms.needs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code raftctl dashboard} in a real terminal (tmux) against real raftd processes. */
class DashboardIT {
    private static final Pattern LEADER = Pattern.compile("leader (n[123])\\b");

    private static final String NODE_PAGE = "Esc back";

    private final String unusedAddress = "127.0.0.1:" + FreePorts.one();

    @TempDir
    private Path dir;

    @BeforeEach
    void terminal() {
        needs("tmux");
        needs("stty");
    }

    private Tmux tmux(String endpoints) {
        return new Tmux(dir, Map.of("RAFTCTL_ENDPOINTS", endpoints));
    }

    /**
     * Starts the dashboard. The shell saves the dashboard's exit code in the file "code". It saves
     * the terminal settings before and after the run in the files "before" and "after".
     */
    private static void dashboard(Tmux tmux, String options) {
        tmux.line("modes() { stty -a | sed 's/rows .* columns [0-9]*;//'; }");
        tmux.line("clear; modes >before; " + Launchers.ROOT + "/raftctl/bin/raftctl dashboard "
                + options + "; echo $? >code; modes >after; touch ended");
    }

    private static String leader(String screen) {
        Matcher leader = LEADER.matcher(screen);
        return leader.find() ? leader.group(1) : "";
    }

    private void assertClean(Tmux tmux, int exit) throws IOException {
        await().atMost(ProcessCluster.BOUND).until(() -> Files.exists(dir.resolve("ended")));
        assertThat(dir.resolve("code")).as(tmux.screen()).content().isEqualTo(exit + "\n");
        assertThat(dir.resolve("after")).hasSameTextualContentAs(dir.resolve("before"));
        assertThat(tmux.state()).isEqualTo("alternate 0 cursor 1");
    }

    @Test
    void tracksClusterThroughFailoverOutageAndRestart() throws IOException {
        try (OperatedCluster cluster = OperatedCluster.ofThree(
                        dir.resolve("cluster"), SecuredCluster.LONG_ELECTION_TIMEOUT);
                Tmux tmux = tmux(cluster.endpoints())) {
            dashboard(tmux, "--refresh 200ms --record recording");
            String first = leader(tmux.await(screen -> !leader(screen).isEmpty()));
            assertThat(tmux.state()).isEqualTo("alternate 1 cursor 0");
            checkKeys(tmux);
            first = transferLeadership(cluster, tmux, first);
            cluster.get(first).kill();
            List<String> others = cluster.othersThan(first);
            tmux.await(screen -> others.contains(leader(screen)));
            tmux.resize(120, 40);
            tmux.await(screen -> screen.lines().count() == 40
                    && screen.lines().anyMatch(line -> line.length() > 100));
            for (String other : others) {
                cluster.get(other).kill();
            }
            tmux.await(screen -> leader(screen).isEmpty());
            for (String node : List.of("n1", "n2", "n3")) {
                cluster.get(node).start();
            }
            tmux.await(screen -> !leader(screen).isEmpty());
            tmux.press("q");
            assertClean(tmux, 0);
            Ended replay = Launchers.raftctl(
                    Map.of("LC_ALL", "C.UTF-8"),
                    List.of("dashboard", "--once", "--replay", dir.resolve("recording") + ""));
            assertThat(replay.exit()).as(replay.err()).isZero();
            assertThat(leader(replay.out())).isNotEmpty();
            assertThat(replay.err()).isEmpty();
        }
    }

    @Test
    void findsAnOldDeletionAndUndoesIt() throws IOException {
        try (OperatedCluster cluster = OperatedCluster.ofThree(dir.resolve("cluster"));
                Tmux tmux = tmux(cluster.endpoints())) {
            raftctl(cluster, "kv put app/precious 1");
            raftctl(cluster, "kv del --prefix app/ --yes");
            raftctl(cluster, "kv put lapsing 1 --ttl 1s");
            raftctl(cluster, "bench put --rate 500 --duration 1s");
            dashboard(tmux, "--view log");
            tmux.await(screen -> screen.contains("following"));

            tmux.line("/app/precious");
            tmux.await(screen ->
                    screen.contains("Searched entries 1 to") && screen.contains("2 matches"));
            tmux.press("U");
            tmux.await(screen -> screen.contains("Bring back 1 key?"));
            tmux.press("Tab");
            tmux.press("Enter");
            tmux.await(screen -> screen.contains("Brought back 1 key"));
            assertThat(raftctl(cluster, "kv get app/precious").strip()).isEqualTo("1");
            tmux.press("Enter");
            tmux.await(screen -> screen.contains("3 matches"));

            tmux.line("e/lapsing");
            tmux.await(screen -> screen.contains("del lapsing: the lease"));
            tmux.press("q");
            assertClean(tmux, 0);
        }
    }

    private static String raftctl(OperatedCluster cluster, String line) {
        Ended ended = Launchers.raftctl(
                Map.of("RAFTCTL_ENDPOINTS", cluster.endpoints()), List.of(line.split(" ")));
        assertThat(ended.exit()).as(ended.err()).isZero();
        return ended.out();
    }

    private static void checkKeys(Tmux tmux) {
        for (int view = 1; view <= 6; view++) {
            String tab = "[" + view + " ";
            tmux.press(Integer.toString(view));
            tmux.await(screen -> screen.contains(tab));
        }
        tmux.press("1");
        tmux.press("Enter");
        tmux.await(screen -> screen.contains(NODE_PAGE));
        tmux.press("Escape");
        tmux.await(screen -> !screen.contains(NODE_PAGE));
        tmux.press("Down");
        tmux.await(screen -> screen.lines().anyMatch(line -> line.matches(".*\u25b8 . n2 .*")));
    }

    /** Transfers leadership through the dialog and returns the new leader. */
    private static String transferLeadership(OperatedCluster cluster, Tmux tmux, String leader) {
        tmux.press("T");
        tmux.await(screen -> screen.contains(leader + " stays a voter"));
        tmux.press("Right");
        tmux.await(screen -> screen.contains("\u25b8[ Transfer ]"));
        tmux.press("Enter");
        List<String> others = cluster.othersThan(leader);
        String next = leader(tmux.await(screen -> screen.contains(" is now the leader, in term ")
                && others.contains(leader(screen))));
        tmux.press("Escape");
        tmux.await(screen -> !screen.contains("[ Close ]"));
        return next;
    }

    @ParameterizedTest
    @CsvSource({"q, , 0", "C-c, , 130", ", INT, 130", ", TERM, 143", ", HUP, 129"})
    void restoresTerminalOnEveryKindOfExit(String key, String signal, int exit) throws Exception {
        try (Tmux tmux = tmux(unusedAddress)) {
            dashboard(tmux, "--refresh 200ms");
            tmux.await(screen -> screen.contains(unusedAddress + "  connection refused"));
            if (key != null) {
                tmux.press(key);
            } else {
                String pid = Long.toString(tmux.program().pid());
                Subprocess.of("kill", "-" + signal, pid).succeed();
            }
            assertClean(tmux, exit);
        }
    }

    @Test
    void exitsWhenTerminalCloses() throws Exception {
        ProcessHandle program;
        try (Tmux tmux = tmux(unusedAddress)) {
            dashboard(tmux, "--refresh 200ms");
            tmux.await(screen -> screen.contains(unusedAddress + "  connection refused"));
            program = tmux.program();
        }
        await().atMost(ProcessCluster.BOUND).until(() -> !program.isAlive());
    }

    @Test
    void worksInATurkishLocale() throws IOException {
        try (Tmux tmux = tmux(unusedAddress)) {
            tmux.line("export RAFTCTL_JAVA_OPTS=-Duser.language=tr");
            dashboard(tmux, "");
            tmux.await(screen -> screen.contains("refused"));
            tmux.press("q");
            assertClean(tmux, 0);
        }
    }
}
