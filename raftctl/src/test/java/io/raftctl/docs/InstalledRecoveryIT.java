package io.raftctl.docs;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftctl.house.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs each procedure of the recovery page as a user who owns only the data directories: first the
 * page's examples, and then the procedures that it gives in words.
 */
@Tag("gate")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class InstalledRecoveryIT {
    private static final Path FILES = Sources.ROOT.resolve("raftctl/src/test/resources/recovery");

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"package", "volume"})
    void everyProcedureRunsToItsEnd(String layout, @TempDir Path home) throws IOException {
        assumeTrue(
                Boolean.getBoolean("require.root")
                        || Files.getAttribute(home, "unix:uid").equals(0),
                "needs root");
        MarkdownPage manual = MarkdownPage.read(Path.of("raftctl/docs/recovery.md"));
        MarkdownPage rest = MarkdownPage.read(FILES.resolve("procedures.md"));
        List<ConsoleExample> examples = new ArrayList<>(ConsoleExample.parse(manual.lines()));
        examples.addAll(ConsoleExample.parse(rest.lines()));
        try (ExampleSandbox sandbox = new ExampleSandbox(
                home,
                "unshare",
                "--mount",
                "bash",
                FILES.resolve("as-service").toString(),
                layout)) {
            sandbox.verify(examples);
        }
    }
}
