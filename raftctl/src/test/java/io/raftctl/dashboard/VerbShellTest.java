package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.Globals;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.TextRenderer;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftctl.dashboard.ui.Dashboard;
import io.raftctl.dashboard.ui.FakeActionRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Types commands into a dashboard that runs them against a fake cluster. */
class VerbShellTest {
    private final FakeCluster cluster = new FakeCluster();
    private final UiEventQueue events = new UiEventQueue();
    private final List<VerbShell> shells = new ArrayList<>();
    private final List<Dashboard> dashboards = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void close() {
        shells.forEach(VerbShell::close);
        cluster.close();
    }

    private void open(boolean readonly) {
        Globals globals = cluster.cli()
                .with("XDG_STATE_HOME", home.toString())
                .with("XDG_CONFIG_HOME", home.toString())
                .globals();
        shells.add(new VerbShell(globals, events, readonly, () -> {}));
        DashboardOptions options = new DashboardOptions(readonly, false, false, null, 1000, null);
        dashboards.add(
                new Dashboard(options, new FakeActionRunner(), null, null, shells.getLast()));
        screen();
    }

    private void contexts(String settings) throws IOException {
        Files.writeString(
                Files.createDirectories(home.resolve("raftctl")).resolve("config.toml"),
                "[contexts.prod]\nendpoints = [\"" + cluster.endpoints().replace(",", "\", \"")
                        + "\"]\n" + settings);
    }

    private String screen() {
        return TextRenderer.of(dashboards.getLast(), 100, 30, false);
    }

    private void type(String keys) {
        keys.chars()
                .forEach(key -> dashboards
                        .getLast()
                        .on(new UiEvent.Pressed(
                                switch (key) {
                                    case '\t' -> new KeyStroke(KeyType.Tab);
                                    case '\n' -> new KeyStroke(KeyType.Enter);
                                    case '\033' -> new KeyStroke(KeyType.Escape);
                                    case '\3' -> new KeyStroke('c', true, false);
                                    default -> new KeyStroke((char) key, false, false);
                                })));
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat(deadline - System.nanoTime()).as(screen()).isPositive();
            events.next(1000).forEach(dashboards.getLast()::on);
        }
    }

    /** Types keys, and returns the first screen that has a text. */
    private String until(String keys, String wanted) throws InterruptedException {
        type(keys);
        await(() -> screen().contains(wanted));
        return screen();
    }

    private String run(String line) throws InterruptedException {
        return until(":" + line + "\n", "Esc close");
    }

    @Test
    void showsOutputAndErrors() throws InterruptedException {
        open(false);
        assertThat(run("raftctl member list --color always"))
                .contains("n1", "n3", " done ")
                .doesNotContain("\\x1b");
        assertThat(run("member remove n9")).contains("no member 'n9'", "exit code 7");
        assertThat(run("kv get 'a")).contains("the opening ' is not closed", "exit code 2");
    }

    @Test
    void keysBeforeAQuestionDoNotAnswerIt() throws InterruptedException {
        open(false);
        assertThat(until(":member remove n3\ny\n", "waiting for you")).contains("[y/N]");
        assertThat(until("\n", "Esc close")).contains("not confirmed");
        assertThat(cluster.changes()).isEmpty();

        until(":member remove n3\n", "waiting for you");
        until("y\n", " done ");
        assertThat(cluster.members(true)).containsExactly("n1", "n2");
    }

    @Test
    void productionDemandsItsName() throws InterruptedException, IOException {
        contexts("production = true");
        open(false);
        assertThat(until(":member remove n3\n", "waiting for you")).contains("Type its name");
        assertThat(until("y\n", "Esc close")).contains("not confirmed");
        until(":member remove n3\n", "waiting for you");
        until("prod\n", " done ");
        assertThat(cluster.members(true)).containsExactly("n1", "n2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"member remove n3 --yes", "kv put a 1", "put a 1", "kv watch a -- true"})
    void readonlyRefusesChanges(String line) throws InterruptedException {
        open(true);
        assertThat(run(line)).contains("--readonly does not allow", "exit code 6");
        assertThat(run("member list")).contains(" done ");
        assertThat(cluster.changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shell",
                "dashboard",
                "lock a -- true",
                "kv watch a -- true",
                "restart -- true {id}"
            })
    void refusesCommandsThatNeedTheTerminal(String line) throws InterruptedException {
        open(false);
        assertThat(run(line)).contains("needs exclusive use of the terminal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\033", "\3"})
    void stopsACommandThatNeverEnds(String key) throws InterruptedException {
        open(false);
        assertThat(until(":status --follow\n", "n3")).contains(" running ").doesNotContain("\\x1b");
        assertThat(until(key, "Esc close")).contains("exit code 130");
        assertThat(dashboards.getLast().hasQuit()).isFalse();
    }

    @Test
    void stopsACommandAtItsQuestion() throws InterruptedException {
        open(false);
        until(":member remove n3\n", "waiting for you");
        assertThat(until("y\033", "Esc close")).contains("exit code 130");
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void passwordsStayOutOfTheHistoryAndTheWindow() throws InterruptedException, IOException {
        open(true);
        run("version");
        assertThat(run("user add bob:hunter2")).contains("user add bob ").doesNotContain("hunter2");
        until(":status --user bob\n", "Password of bob");
        type("hunter2");
        assertThat(screen()).doesNotContain("hunter2");
        assertThat(until("\033", "Esc close")).doesNotContain("hunter2");

        assertThat(shells.getLast().history()).containsExactly("version", "status --user bob");
        assertThat(home.resolve("raftctl/history")).hasContent("version\nstatus --user bob\n");
    }

    @Test
    void completesVerbsFilesAndContexts() throws InterruptedException, IOException {
        contexts("");
        Files.createFile(home.resolve("two words"));
        open(false);
        until(":member prom\t", ":member promote _");
        assertThat(until("\033:member r\t", "Choices"))
                .contains("remove", "replace", ":member re_");
        until("\033:context p\t", ":context prod _");
        until("\033B" + home + "/tw\t", "two\\ words _");
    }

    @Test
    void switchesOnlyToAContextThatIsUsable() throws InterruptedException, IOException {
        contexts("user = \"ops\"\n[contexts.plain]\nendpoints = [\""
                + cluster.endpoints().replace(",", "\", \"") + "\"]\n");
        Files.writeString(
                home.resolve("raftctl/config.toml"),
                "current = \"plain\"\n" + Files.readString(home.resolve("raftctl/config.toml")));
        open(true);
        assertThat(run("context list")).contains("prod", " done ");
        assertThat(run("context nope")).contains("no context 'nope'");
        assertThat(shells.getLast().nextCluster()).isNull();

        until(":context prod\n", "Password of ops");
        type("secret\n");
        await(dashboards.getLast()::hasQuit);
        Globals next = Objects.requireNonNull(shells.getLast().nextCluster());
        assertThat(DashboardRunner.context(next))
                .isEqualTo(new DashboardOptions.Context("prod", false));
        assertThat(next.connection().login().asVariables())
                .containsEntry("RAFTCTL_PASSWORD", "secret");
    }

    @Test
    void outputIsBounded() {
        OutputTail tail = new OutputTail(100);
        for (int i = 0; i < 1000; i++) {
            tail.print("line " + i + "\n");
        }
        assertThat(tail.lines()).hasSize(11).startsWith("line 989").endsWith("line 999");
        assertThat(tail.isCut()).isTrue();
        tail.print("x".repeat(1000) + "\n");
        assertThat(tail.lines()).containsExactly("x".repeat(99));
    }
}
