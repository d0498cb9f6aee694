package io.raftctl.docs;

import io.raftctl.e2e.Shims;
import io.raftd.fixture.DaemonProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the console blocks of the README and of all documentation pages on real clusters.
 * {@code -Dpage=REGEX} selects pages by their path.
 */
class ConsoleExamplesIT {
    /**
     * A sandbox that runs one local cluster. All pages that start no nodes of their own use this
     * sandbox.
     */
    private static ExampleSandbox shared;

    @BeforeAll
    static void startPlayground(@TempDir Path home) throws Exception {
        shared = sandbox(home);
        shared.verify(List.of(
                new ConsoleExample("raftctl playground --detach", "..."),
                new ConsoleExample("raftctl wait healthy", "")));
    }

    /** Other tests share the disk, and one slow fsync would add a warning to the output. */
    private static ExampleSandbox sandbox(Path home) throws IOException {
        return new ExampleSandbox(
                home,
                "env",
                "LD_PRELOAD=" + Shims.compile("no-fsync", home),
                "RAFTD_JAVA_OPTS=" + DaemonProcess.SHORT_RUN_FLAGS);
    }

    @AfterAll
    static void stopPlayground() throws IOException {
        shared.close();
    }

    static Stream<MarkdownPage> pages() throws IOException {
        Pattern selected = Pattern.compile(System.getProperty("page", ""));
        return MarkdownPage.all().stream()
                .filter(page -> selected.matcher(page.toString()).find())
                .filter(page -> !ConsoleExample.parse(page.lines()).isEmpty());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    void commandsWorkAsDocumented(MarkdownPage page, @TempDir Path home) throws Exception {
        List<ConsoleExample> examples = ConsoleExample.parse(page.lines());
        if (examples.stream().anyMatch(ExampleSandbox::startsNodes)) {
            try (ExampleSandbox own = sandbox(home)) {
                own.verify(examples);
            }
        } else {
            shared.verify(examples);
        }
    }
}
