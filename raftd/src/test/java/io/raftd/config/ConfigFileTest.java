package io.raftd.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how raftd reads its TOML configuration file, including files with typos and files saved by
 * different editors.
 */
class ConfigFileTest {
    private static final String NODE = "id = \"n1\"\nlisten = \"127.0.0.1:7001\"\ndata = \"/d\"\n";

    @TempDir
    Path directory;

    private DaemonConfig read(String text, Charset charset) throws IOException {
        Path file = Files.writeString(directory.resolve("raftd.toml"), text, charset);
        return DaemonConfig.of(SettingValues.of(Map.of(), Map.of(), file));
    }

    /** Returns a file that starts with the line and has all other required settings. */
    private static String with(String line) {
        return line + "\n" + NODE.replaceFirst("(?m)^\\Q" + line.split(" ", 2)[0] + " \\E.*\n", "");
    }

    private String error(String text, Charset charset) {
        return catchThrowableOfType(ExitException.class, () -> read(text, charset))
                .text()
                .replace(directory + "/", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsFilesFromWindows(Charset charset) throws IOException {
        assertThat(read("\ufeff" + NODE.replace("\n", " \r\n\r\n"), charset))
                .isEqualTo(read(NODE, UTF_8));
    }

    @Test
    void namesLineInOldCodePage() {
        assertThat(error(NODE + "# Gr\u00f6\u00dfe", ISO_8859_1))
                .isEqualTo("raftd: raftd.toml:4: the line is not valid UTF-8 text\n"
                        + "  next: save the file as UTF-8");
    }

    @Test
    void namesRepeatedKey() {
        assertThat(error(NODE + NODE, UTF_8)).contains("raftd.toml:4: id is already set at line 1");
    }

    @Test
    void countsCommentsAndEmptyLines() throws IOException {
        String comments = "# a comment\n\n".repeat(50_000) + " ".repeat(100_000) + "\n";
        assertThat(read(comments + NODE, UTF_8)).isEqualTo(read(NODE, UTF_8));
        assertThat(error(comments + NODE + "\n" + NODE, UTF_8))
                .contains("raftd.toml:100006: id is already set at line 100002\n");
    }

    @Test
    void refusesWrongFilesAtOnce() {
        assertThat(error("x\n".repeat(500_000), UTF_8)).contains("raftd.toml:1: invalid TOML: x");
        assertThat(error("a" + " ".repeat(60_000) + "b", UTF_8)).contains("invalid TOML: a b");
        assertThat(error("x".repeat(70_000), UTF_8))
                .contains(":1: invalid TOML: x")
                .hasSizeLessThan(5000);
        assertThat(error("[" + "a.".repeat(400_000), UTF_8)).contains(":1: invalid TOML: [a.");
        assertThat(error("#\n".repeat(600_000), UTF_8)).contains("is larger than 1 MiB");
        assertThat(error("\0".repeat(100), UTF_8)).contains("is not a text file");
    }

    @Test
    void readsLongList() {
        String list = "deny = [\n" + "  \"some-client\",\n".repeat(5000) + "]\n";
        assertThat(error(NODE + list + "tyop = 1", UTF_8)).contains(":5006: no setting 'tyop'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            tls = '/a'~tls.ca = '/b'      | :2: tls is already set at line 1
            tls = '/a'~[tls]              | :2: tls is already set at line 1
            join = ['a:1'~id = 'n1'       | :1: join has an unclosed list
            deny = [~'a',~~[roles]        | :1: deny has an unclosed list
            deny = [~'a'                  | :1: deny has an unclosed list
            deny = [~'CN=a'~'CN=b'~]      | :3: invalid TOML: 'CN=b'
            deny = [~CN=a,~]              | :2: invalid TOML: CN=a,
            """)
    void blamesTheLineThatIsWrong(String lines, String error) {
        assertThat(error(lines.replace('~', '\n'), UTF_8)).contains(error);
    }

    @Test
    void skipsAnyWhitespaceBetweenSettings() throws IOException {
        assertThat(read("\f\n\u3000# a comment\n" + NODE, UTF_8)).isEqualTo(read(NODE, UTF_8));
    }

    @Test
    void takesExistingDirectoryLiterally() throws IOException {
        Path data = Files.createDirectory(directory.resolve("$HOME "));
        assertThat(read(with("data = \"" + data + "\""), UTF_8).data()).isEqualTo(data);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id = 1                                  | id = "1"
            log-format = "JSON "                    | log-format = "json"
            election-timeout = "1.5 S"              | election-timeout = "1500ms"
            segment-size = "1 mib"                  | segment-size = 1_048_576
            bootstrap = "n1 = http://a:1/ n2=b:2,"  | bootstrap = ["n1=a:1", "n2=b:2"]
            """)
    void acceptsOtherSpellings(String typed, String canonical) throws IOException {
        assertThat(read(with(typed), UTF_8)).isEqualTo(read(with(canonical), UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id = n1                  | the value n1 needs quotes      | id = "n1"
            id = \u201cn1\u201d      | curly quotes                   | id = "n1"
            id: "n1"                 | not a colon                    | id = "n1"
            ; node one               | must start with #              | # node one
            join = ["a:1" "b:2"]     | invalid TOML                   | join = ["a:1", "b:2"]
            insecure = yes           | 'yes' is not true or false     | insecure = true
            [raftd]                  | unknown table [raftd]          | remove this line
            electionTimeout = "2s"   | no setting 'electionTimeout'   | election-timeout
            election.timeout = "2s"  | no setting 'election.timeout'  | election-timeout
            name = "n1"              | no setting 'name'              | id
            id = 0x10                | must be a quoted string        | id = "NAME"
            id = true                | must be a quoted string        | id = "NAME"
            data = 5                 | must be a quoted string        | data = "DIR"
            data = ["/a", "/b"]      | must be a quoted string        | data = "DIR"
            snapshot-entries = 1e6   | must be an integer             | snapshot-entries = 1000000
            snapshot-entries = 010   | the number 010 starts with 0   | snapshot-entries = 1000000
            data = \"""/a\\ b\"""     | has a backslash                | data = "DIR"
            insecure = 1             | '1' is not a valid value       | true or false
            data = "~/raftd"         | does not expand                | write the full path
            data = "/d/$NODE"        | does not expand                | write the full path
            data = "file:///d"       | is a URL                       | write the full path
            data = "/d\u00a0"        | stray space                    | remove it
            data = "/d\\n"           | '/d\\x0a' has a stray space    | remove it
            log-level = "\\u001b[0m" | '\\x1b[0m' is not              | error, warn
            """)
    void namesCauseAndCorrection(String line, String cause, String next) {
        assertThat(error(with(line), UTF_8))
                .startsWith("raftd: raftd.toml:1: ")
                .contains(cause, "\n  next: " + next)
                .hasLineCount(2);
    }

    @Test
    void directoryIsNotAConfigurationFile() {
        assertThat(catchThrowableOfType(ExitException.class, () -> ConfigFile.read(directory))
                        .text())
                .contains("is a directory", "--config " + directory.resolve("raftd.toml"));
    }
}
