package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.client.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests where the user and the password come from, and where the password must not go. */
class LoginOptionsTest {
    @TempDir
    private Path directory;

    private final Cli cli = new Cli();

    @BeforeEach
    void writeContext() throws IOException {
        Files.writeString(directory.resolve("saved"), "of-context\n");
        Path config = Files.writeString(directory.resolve("config.toml"), """
            current = "prod"
            [contexts.prod]
            endpoints = ["127.0.0.1:1"]
            user = "alice"
            password-file = "saved"
            """);
        cli.with("RAFTCTL_CONFIG", config.toString());
    }

    private static Globals parse(Globals globals, String... words) {
        Cli.RUNNER.parser(globals, List.of(words)).parseArgs(words);
        return globals;
    }

    private LoginOptions options(String... words) {
        return parse(cli.globals(), words).connection().login();
    }

    @ParameterizedTest
    @CsvSource({
        "'', -q, alice, of-context",
        "bob, -q, bob, of-variable",
        "bob, --context=prod, alice, of-context",
        "bob, --user=alice, alice, of-context",
        "bob, --user=eve:a:b, eve, a:b",
        "bob:inline, -q, bob, inline"
    })
    void optionsComeBeforeVariablesAndTheCurrentContext(
            String variable, String option, String user, String password) {
        if (!variable.isEmpty()) {
            cli.with("RAFTCTL_USER", variable).with("RAFTCTL_PASSWORD", "of-variable");
        }
        assertThat(options(option).get()).isEqualTo(new Login(user, password));
    }

    @Test
    void aContextsLoginGoesToNoOtherCluster() {
        assertThat(cli.globals().connection().loginAt("127.0.0.1:2")).isNull();
        assertThat(cli.globals().connection().loginAt("127.0.0.1:1"))
                .isEqualTo(new Login("alice", "of-context"));
        assertThat(options("-e", "127.0.0.1:2").get()).isNull();
        assertThat(options("--user", "").get()).isNull();
    }

    @Test
    void aMissingPasswordIsAUsageError() {
        Cli.Result result = cli.run("--user", "bob", "status");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("--password-file");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "p ä ",
                "p ä \n",
                "p ä \r\n",
                "p ä \n  \n\t",
                " \n\np ä \r\n \r\n",
                "\ufeffp ä \r\n\r\n"
            })
    void aSavedFileReadsLikeACleanOne(String text) throws IOException {
        Files.writeString(directory.resolve("saved"), text);
        assertThat(options().get()).isEqualTo(new Login("alice", "p ä "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "alice\ns3cret\n"})
    void aFileNeedsExactlyOneLine(String text) throws IOException {
        Files.writeString(directory.resolve("saved"), text);
        assertThatThrownBy(options()::get)
                .hasMessageContaining("saved")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void theLinesOfAShellShareAPasswordThatCanBeReadOnlyOnce() {
        cli.stdin("piped\n");
        Globals shell = parse(cli.globals(), "--user=bob", "--password-file=-");
        Login login = shell.connection().login().get();
        Globals line = shell.nested(shell.console(), "", null);
        assertThat(line.connection().login().get())
                .isEqualTo(login)
                .isEqualTo(new Login("bob", "piped"));
        assertThat(parse(line, "--user=eve:own").connection().login().get())
                .isEqualTo(new Login("eve", "own"));
    }

    @Test
    void aChildGetsNeitherATypedPasswordNorThatOfAnotherUser() {
        Map<String, String> variables =
                new HashMap<>(Map.of("RAFTCTL_USER", "bob", "RAFTCTL_PASSWORD", "his"));
        variables.forEach(cli::with);
        options("--user=eve:s3cret").export(variables);
        assertThat(variables).isEqualTo(Map.of("RAFTCTL_USER", "eve"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--user bob:s3cret statos",
                "--user=bob:s3cret kv put a=b",
                "--user bob:s3cret --timeout 50ms member list",
                "status --password=s3cret",
                "user add bob:s3cret --dry-rum",
                "user -q add --dry-rum bob:s3cret"
            })
    void neitherAnErrorNorTheHistoryRepeatsAPassword(String line) {
        assertThat(cli.run(line.split(" ", -1)).err()).contains("next:").doesNotContain("s3cret");
        assertThat(TypedPasswords.mayOccurIn(line)).isTrue();
        assertThat(TypedPasswords.mayOccurIn("--user bob --password-file f user list"))
                .isFalse();
    }
}
