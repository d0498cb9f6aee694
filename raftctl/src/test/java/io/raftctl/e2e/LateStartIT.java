package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the packaged unit repeats a start that failed for something that can come late. */
class LateStartIT {
    @ParameterizedTest
    @CsvSource({
        "--listen 192.0.2.1:PORT, cannot listen on",
        "--listen late.test:PORT, unknown host",
        "--listen 127.0.0.1:PORT --metrics-listen 192.0.2.1:9101, cannot listen on",
        "--listen 127.0.0.1:PORT --tls late, No such file"
    })
    void unitDoesNotTakeTheExitCodeAsFinal(String options, String problem, @TempDir Path dir)
            throws IOException {
        String port = String.valueOf(FreePorts.one());
        Ended ended = Launchers.script(
                dir,
                Map.of("RAFTD_JAVA_OPTS", "-Xmx256m -Djdk.net.hosts.file=/dev/null"),
                ("exec raftd --id n1 --data n1 --insecure --bootstrap n1=127.0.0.1:PORT " + options)
                        .replace("PORT", port));

        assertThat(ended.err()).contains(problem);
        assertThat(ended.exit()).isEqualTo(2);
        assertThat(Files.readAllLines(
                        Launchers.ROOT.resolve("raftctl/src/dist/system/raftd.service")))
                .contains("Restart=on-failure", "StartLimitIntervalSec=0")
                .noneMatch(line -> line.matches("RestartPreventExitStatus=.*\\b2\\b.*"));
    }
}
