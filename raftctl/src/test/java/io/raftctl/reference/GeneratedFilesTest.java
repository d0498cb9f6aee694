package io.raftctl.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.raftctl.house.Sources;
import io.raftd.config.DaemonFacts;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the checked-in completion scripts and manual pages match the current command
 * definitions.
 */
class GeneratedFilesTest {
    /** The command that regenerates the files. Review the resulting diff before committing. */
    private static final String COMMAND =
            "mvn -q -B -pl raftctl -am test" + " -Dtest=GeneratedFilesTest" + " -Dupdate";

    @TestFactory
    Stream<DynamicTest> checkedInFilesAreUpToDate() {
        return GeneratedFiles.files().entrySet().stream()
                .map(file -> dynamicTest(
                        file.getKey().toString(), () -> check(file.getKey(), file.getValue())));
    }

    private static void check(Path path, String content) throws IOException {
        Path file = Sources.ROOT.resolve(path);
        if (TestRun.updates()) {
            Files.createDirectories(file.resolve("..").normalize());
            Files.writeString(file, content);
        }
        assertThat(Files.exists(file) ? Files.readString(file) : "")
                .as("%s is out of date; regenerate it with: %s", path, COMMAND)
                .isEqualTo(content);
    }

    @Test
    void directoriesHoldOnlyGeneratedFiles() throws IOException {
        for (String directory : new String[] {"completions", "man"}) {
            try (Stream<Path> files = Files.list(Sources.ROOT.resolve(directory))) {
                assertThat(files.map(Sources.ROOT::relativize))
                        .isSubsetOf(GeneratedFiles.files().keySet());
            }
        }
    }

    @Test
    void exampleConfigurationIsValid(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("raftd.toml"), ConfigurationPage.EXAMPLE);
        DaemonFacts.checkConfiguration(file);
    }

    /**
     * Searches the sources for the environment variables that raftctl reads or sets, and compares
     * them with the manual page.
     */
    @Test
    void manualPageListsEveryEnvironmentVariable() throws IOException {
        Path cli = Sources.ROOT.resolve("raftctl/src/main/java/io/raftctl/cli");
        TreeSet<String> read = new TreeSet<>();
        Pattern.compile("\\b(?:or\\([\\w.()]+, |variables\\.get\\("
                        + "|(?:getOrDefault\\(|fileVariable\\(|put\\(\\s*"
                        + "|(?:JOB|USER|PASSWORD|PASSWORD_FILE|VARIABLE|PLACES) = )(?=\"RAFT))"
                        + "\"(?:RAFTCTL_)?([A-Z_]+)\"")
                .matcher(Files.readString(cli.resolve("Globals.java"))
                        + Files.readString(cli.resolve("ConnectionOptions.java"))
                        + Files.readString(cli.resolve("ContextOption.java"))
                        + Files.readString(cli.resolve("LockFence.java"))
                        + Files.readString(cli.resolve("TlsOptions.java"))
                        + Files.readString(cli.resolve("LoginOptions.java"))
                        + Files.readString(cli.resolveSibling("access/auth/NewPassword.java"))
                        + Files.readString(cli.resolveSibling("keys/kv/WatchRunner.java"))
                        + Files.readString(cli.resolveSibling("keys/lock/LockedJob.java"))
                        + Files.readString(cli.resolve("process/ChildCommand.java")))
                .results()
                .forEach(match -> read.add("RAFTCTL_" + match.group(1)));
        assertThat(read).isNotEmpty().isSubsetOf(RaftctlPage.VARIABLES.keySet());
        assertThat(RaftctlPage.VARIABLES.keySet())
                .filteredOn(name -> name.startsWith("RAFTCTL_"))
                .filteredOn(name -> !name.equals("RAFTCTL_JAVA_OPTS"))
                .isSubsetOf(read);
    }
}
