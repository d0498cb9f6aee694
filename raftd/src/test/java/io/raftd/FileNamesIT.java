package io.raftd;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.fixture.DaemonProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that raftd rejects a path that the JVM cannot encode, instead of using a different path.
 */
class FileNamesIT {
    @TempDir
    Path directory;

    @Test
    void rejectsNonAsciiPathWithoutUtf8Locale() throws Exception {
        String folder = "gr\\303\\266\\303\\237e";
        assertThat(refusal("C", folder, "--data=d"))
                .contains("/gr????e/d' has non-ASCII characters, which need a UTF-8 locale");
        assertThat(refusal("C", folder, "--config=raftd.toml")).startsWith("raftd: --config: '");
    }

    @Test
    void namesThatAreNotUtf8AreRefused() throws Exception {
        assertThat(refusal("C.UTF-8", "gr\\366\\337e", "--data=d")).contains("/d' is not UTF-8");
    }

    /**
     * Runs raftd in {@code folder}, expects a usage error, and returns stderr. The folder's name
     * may contain {@code printf} escapes.
     */
    private String refusal(String locale, String folder, String option)
            throws IOException, InterruptedException {
        String script =
                "cd \"$1\" && folder=$(printf \"$2\") && mkdir -p \"$folder\" && cd \"$folder\""
                        + " && export LC_ALL=\"$3\" && shift 3 && exec \"$@\"";
        List<String> wrapper =
                List.of("sh", "-c", script, "sh", directory.toString(), folder, locale);
        try (DaemonProcess raftd = new DaemonProcess(
                directory,
                "raftd",
                wrapper,
                "--id=n1",
                "--listen=127.0.0.1:1",
                "--join=h:1",
                option)) {
            assertThat(raftd.exitCode()).as(raftd.err()).isEqualTo(2);
            assertThat(raftd.out()).isEmpty();
            return raftd.err();
        }
    }
}
