package io.raftctl.access.context;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.Globals;
import io.raftctl.cli.config.ContextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how raftctl chooses a cluster. It can use a context (a saved set of connection settings),
 * or the files of a node that is installed on the same machine.
 */
class ContextCommandTest {
    private final FakeCluster prod = new FakeCluster();
    private final FakeCluster test = new FakeCluster().leader("n2");
    private final Cli cli = new Cli().with("RAFTCTL_TIMEOUT", "20s");

    @TempDir
    private Path home;

    private Path file() {
        return home.resolve(".config/raftctl/config.toml");
    }

    @BeforeEach
    void writeContexts() throws IOException {
        cli.with("HOME", home.toString());
        Files.createDirectories(file().getParent());
        Files.writeString(file(), """
                current = 'prod' # mine
                [contexts.prod]
                endpoints = "%s"
                production = true
                [contexts.test]
                endpoints = ["%s"]
                [contexts.secure]
                endpoints = ["a:1"]
                tls = "~/pki"
                color = "cyan"
                """.formatted(prod.endpoints(), test.node(1).address()));
    }

    @AfterEach
    void close() {
        prod.close();
        test.close();
    }

    private Cli.Result run(String line) {
        return cli.run(line.split(" "));
    }

    private String shown(String key, String options) {
        JsonElement value = run("context show -o json " + options).json().get(key);
        return value.toString().replace("\"", "");
    }

    @Test
    void optionOverridesEnvironmentWhichOverridesFile() {
        assertThat(run("leader show").out()).isEqualTo("n1\n");
        cli.with("RAFTCTL_CONTEXT", "test");
        assertThat(run("leader show").out()).isEqualTo("n2\n");
        cli.with("RAFTCTL_ENDPOINTS", prod.endpoints());
        assertThat(run("leader show").out()).isEqualTo("n1\n");
        assertThat(run("--context test leader show").out()).isEqualTo("n2\n");
        assertThat(shown("endpoints", "--context test -e b:2")).isEqualTo("[b:2]");
    }

    @Test
    void certificateGoesOnlyToItsOwnCluster() {
        run("context use secure");
        assertThat(shown("certificate", "-e a:1")).isEqualTo(home + "/pki/tls.crt");
        assertThat(shown("certificate", "-e b:2")).isEqualTo("null");
        cli.with("RAFTCTL_TLS", "/mine");
        assertThat(shown("certificate", "")).isEqualTo("/mine/tls.crt");
        assertThat(shown("certificate", "secure")).isEqualTo(home + "/pki/tls.crt");
        assertThat(shown("certificate", "secure --tls off")).isEqualTo("null");
    }

    @Test
    void useChangesOnlyTheCurrentName() throws IOException {
        String before = Files.readString(file());
        assertThat(run("context use test").out()).isEqualTo("The current context is test\n");
        assertThat(run("context use test").out()).isEqualTo("unchanged\n");
        assertThat(run("context use tset").exit()).isEqualTo(2);
        assertThat(file()).hasContent(before.replace("'prod'", "\"test\""));
        assertThat(run("context list").out())
                .containsPattern("prod +no +yes")
                .containsPattern("test +yes +no");
        run("context use none");
        assertThat(shown("source", "")).isEqualTo("default");
    }

    @Test
    void addKeepsTheRestOfTheFile() throws IOException {
        String before = Files.readString(file()) + "# no line end";
        Files.writeString(file(), before);
        String add = "context add eu.1 -e b:2,c:3 --tls off --production";
        assertThat(run(add).err()).contains("next: raftctl context use eu.1");
        assertThat(run(add).out()).isEqualTo("unchanged\n");
        assertThat(file()).hasContent(before + """


                [contexts."eu.1"]
                endpoints = ["b:2", "c:3"]
                tls = "off"
                production = true
                """);
        assertThat(shown("endpoints", "eu.1")).isEqualTo("[b:2,c:3]");
    }

    @Test
    void addRefusesAGuardThatItWouldDrop() throws IOException {
        String before = Files.readString(file());
        Cli.Result result = run("context add pinned -e b:2 --cluster " + new UUID(1, 1));
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("a context cannot store --cluster");
        assertThat(file()).hasContent(before);
    }

    @Test
    void editKeepsWhatAnotherProcessHasWrittenMeanwhile() {
        ContextFile stale = new ContextFile(file(), "~");
        run("context add other -e b:2");

        assertThat(ContextEdit.apply(stale, now -> now.withCurrent("test"))).isTrue();

        assertThat(stale.reread().current()).isEqualTo("test");
        assertThat(stale.reread().names()).contains("other");
    }

    @Test
    void addCreatesTheFileAndSavesCredentialsByAbsolutePaths() throws IOException {
        cli.with("RAFTCTL_CONFIG", home + "/new/config.toml");
        Path pki = home.resolve("a\"\\b");
        run("tls init " + pki + " n1=b:2");
        Path password = Files.writeString(home.resolve("password"), "secret");
        Path relative = Path.of("").toAbsolutePath().relativize(pki.resolve("admin"));
        assertThat(run("context add a -e b:2 --user al --tls " + relative + " --password-file "
                                + password)
                        .exit())
                .isZero();
        String certificate =
                run("context show a -o json").json().get("certificate").getAsString();
        assertThat(Files.isSameFile(Path.of(certificate), pki.resolve("admin/tls.crt")))
                .isTrue();
        run("context use a");
        assertThat(cli.globals().connection().login().asVariables()).containsValues("al", "secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "test -e b:2 | 6 | the context test already exists",
                "none -e b:2 | 2 | is not a valid context name",
                "a]b -e b:2 | 2 | is not a valid context name",
                "a | 2 | add --endpoints",
                "a -e b:x | 2 | --endpoints",
                "a -e b:2 --user al:secret | 2 | cannot store a password",
                "a -e b:2 --user al --password-file - | 2 | not a regular file",
                "a -e b:2 --password-file x | 2 | without a user name",
                "a -e b:2 --cert x | 2 | --key is missing",
                "a -e b:2 --tls nowhere | 8 | nowhere"
            })
    void refusedAddChangesNothing(String words, int exit, String message) throws IOException {
        String before = Files.readString(file());
        Cli.Result result = run("context add " + words);
        assertThat(result.exit()).isEqualTo(exit);
        assertThat(result.err()).contains(message).doesNotContain("secret");
        assertThat(file()).hasContent(before);
    }

    @Test
    void useRepairsADanglingNameAndWarnsOfOverrides() throws IOException {
        Files.writeString(file(), "current = 'gone'\ncontexts.a.endpoints = 'a:1'");
        assertThat(run("context show").err())
                .contains("no context 'gone'", "next: raftctl context list");
        cli.with("RAFTCTL_ENDPOINTS", "b:2");
        assertThat(run("context use a").err()).contains("next: unset RAFTCTL_ENDPOINTS");
    }

    @Test
    void productionAsksForItsNameHoweverItIsReached() throws IOException {
        run("context use test");
        Path script = Files.writeString(home.resolve("script"), "member remove n3");
        cli.with("RAFTCTL_STDIN_TTY", "1").stdin("y\n");
        for (String line : List.of(
                "--context prod member remove n3",
                "member remove n3 -e " + prod.node(2).address(),
                "--context prod shell " + script)) {
            assertThat(run(line).err()).contains("prod is marked as production", "not confirmed");
        }
        assertThat(prod.members(true)).hasSize(3);
        cli.stdin("prod\n");
        assertThat(run("--context prod member remove n3").exit()).isZero();
        assertThat(prod.members(true)).hasSize(2);
    }

    @Test
    void shellLineMayNameAnotherContext() {
        cli.stdin("leader show\nleader show --context test\nleader show\ncontext use test\n");
        Cli.Result result = run("shell -e " + prod.endpoints());
        assertThat(result.out()).isEqualTo("n1\nn2\nn1\n");
        assertThat(result.err()).contains("cannot switch contexts");
    }

    @Test
    void runningSessionIgnoresASwitchInAnotherTerminal() {
        Globals session = cli.globals();
        assertThat(session.connection().production()).isEqualTo("prod");
        run("context use test");
        assertThat(Cli.RUNNER.runNested(
                        session, session.console(), "", "member", "remove", "n3", "--yes"))
                .isZero();
        assertThat(prod.members(true)).hasSize(2);
        assertThat(test.members(true)).hasSize(3);
    }

    @Test
    void adviceNamesTheContext() {
        prod.node(3).close();
        assertThat(run("--context prod doctor").out()).contains("raftctl --context prod wait");
        prod.close();
        assertThat(run("status").err()).contains("the addresses in context prod of " + file());
    }

    @Test
    void findsAnInstalledNodeAndPrefersTheUsersCertificate() throws IOException {
        Files.delete(file());
        cli.with("RAFTCTL_NODE_FILES", home + "/run.toml:" + home + "/etc.toml");
        Files.writeString(home.resolve("etc.toml"), "# not configured yet");
        assertThat(shown("source", "")).isEqualTo("default");
        Files.writeString(home.resolve("etc.toml"), "id = 'n2'\nbootstrap = ['n1=a:1', 'n2=b:2']");
        assertThat(shown("endpoints", "")).isEqualTo("[b:2,a:1]");
        Files.writeString(
                home.resolve("run.toml"),
                "endpoints = '%s'\ntls = '%s/node'".formatted(test.endpoints(), home));
        assertThat(run("status").err())
                .contains("you cannot read " + home + "/node/tls.key", "sudo");
        Path own = Files.createDirectory(file().resolveSibling("tls"));
        assertThat(shown("certificate", "")).isEqualTo(own + "/tls.crt");
        Files.writeString(home.resolve("run.toml"), "endpoints = [");
        assertThat(run("context show").exit()).isEqualTo(2);
        assertThat(shown("source", "-e a:1")).isEqualTo("--endpoints");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "prodution = true | prodution is not a valid setting",
                "production = \"yes\" | production must be true or false",
                "color = red | the value red needs quotes",
                "color = \"pink\" | color cannot be 'pink'",
                "endpoints = [] | endpoints is already set",
                "[contexts.b] | b has no endpoints",
                "[contexts.none] | none is not a valid context name"
            })
    void mistakeIsReportedWithItsLine(String line, String message) throws IOException {
        Files.writeString(file(), "\ufeff[contexts.a]\r\nendpoints = 'a:1'\r\n" + line);
        Cli.Result result = run("context show");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains(file() + ":3: " + message, "next: ");
    }

    @ParameterizedTest
    @CsvSource({"True, true", "yes, true", "NO, false"})
    void misspelledBooleanGetsItsSpelling(String typed, String meant) throws IOException {
        Files.writeString(file(), "[contexts.a]\nendpoints = 'a:1'\nproduction = " + typed);
        assertThat(run("context show").err())
                .contains("next: write " + meant + " for a boolean")
                .doesNotContain("needs quotes");
    }

    @Test
    void forceReplacesAContextInPlaceAndKeepsItsColour() throws IOException {
        String file =
                "# mine\n[contexts.a]\n%s\ncolor = \"cyan\"\n\n[contexts.b]\nendpoints = 'b:1'";
        Files.writeString(file(), file.formatted("endpoints = 'a:x'\ntls = 'off'"));
        assertThat(run("context add a -e a:1").err()).contains("add --force");
        assertThat(run("context add a -e a:1 --force").out()).startsWith("Replaced");
        assertThat(run("context add a -e a:1 --force").out()).isEqualTo("unchanged\n");
        assertThat(file()).hasContent(file.formatted("endpoints = [\"a:1\"]"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  [ contexts . 'a' ] # old\nendpoints = [\n'[::1]:1',\n]\n",
                "contexts.a.endpoints = 'a:x'\ncontexts.a.tls = 'off'\n",
                "contexts.a = {endpoints = 'a:1'}\n"
            })
    void removeTakesOnlyTheLinesOfItsContext(String lines) throws IOException {
        String other = "# stays\n[contexts.\"a.b\"]\nendpoints = 'b:1'\n";
        Files.writeString(file(), "current = 'a'\n" + lines + other);
        assertThat(run("context remove a").err()).contains("add --yes");
        assertThat(run("context remove a -y").err()).contains("No context is selected");
        assertThat(run("context remove a").out()).isEqualTo("unchanged\n");
        assertThat(file()).hasContent("current = \"none\"\n" + other);
    }

    @Test
    void removeRefusesALineThatOtherContextsShare() throws IOException {
        String before = "contexts = {a.endpoints = 'a:1', b.endpoints = 'b:1'}";
        Files.writeString(file(), before);
        assertThat(run("context remove a -y").err()).contains("next: edit " + file());
        assertThat(file()).hasContent(before);
    }

    @Test
    void onlyAProductionContextGoesByTypingItsName() {
        cli.with("RAFTCTL_STDIN_TTY", "1").stdin("y\n");
        assertThat(run("context remove test").exit()).isZero();
        run("context use secure");
        for (String line : List.of("context remove prod", "context add prod -e b:2 --force")) {
            assertThat(run(line).err()).contains("prod is marked as production", "not confirmed");
        }
    }
}
