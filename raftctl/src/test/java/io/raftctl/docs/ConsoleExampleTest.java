package io.raftctl.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that documented commands are found, and that a wrong example fails. */
@Tag("slow")
class ConsoleExampleTest {
    @Test
    void findsCommandsInConsoleAndSetupBlocks() {
        String page = """
                ```sh
                $ skipped
                ```
                <!-- setup
                $ hidden
                -->
                  ```console
                  $ echo \\
                  a
                  a
                  $ cat <<'EOF'
                  b
                  EOF
                  b
                  ```
                """;
        assertThat(ConsoleExample.parse(page.lines().toList()))
                .containsExactly(
                        new ConsoleExample("hidden", "..."),
                        new ConsoleExample("echo \\\na", "a\n"),
                        new ConsoleExample("cat <<'EOF'\nb\nEOF", "b\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "n1 took 8 ms in /a/b, n2 took 1.2 s in /c, true",
        "a|...|d, a|b|c|d, true",
        "a|...|d, a|d, true",
        "a ... d, a b c d, true",
        "a ... d, a|d, false",
        "a, a|b, false",
        "healthy, degraded, false",
        "3 of 3 voters, 2 of 3 voters, false",
        "can lose 1, can lose 2, false"
    })
    void ignoresOnlyWhatVaries(String documented, String actual, boolean matches) {
        assertThat(DocumentedOutput.matches(
                        documented.replace('|', '\n'), actual.replace('|', '\n')))
                .isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource({"false", "true # exit 5", "echo surprise", "if"})
    void wrongExampleFails(String command, @TempDir Path home) throws Exception {
        try (ExampleSandbox sandbox = new ExampleSandbox(home)) {
            assertThatThrownBy(() -> sandbox.verify(List.of(new ConsoleExample(command, ""))))
                    .hasMessageContaining("$ " + command);
        }
    }
}
