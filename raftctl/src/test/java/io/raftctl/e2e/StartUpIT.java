package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.Launchers.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that {@code raftctl kv get} avoids work that is known to slow down its start. The test
 * reads the JVM's log, so it does not depend on the machine's speed.
 */
class StartUpIT {
    @TempDir
    Path temp;

    @Test
    void getNeedsNoLoggerNoLocaleDataAndNoMissingClass() throws IOException {
        Path log = temp.resolve("jvm.log");
        try (RealCluster cluster = new RealCluster(temp.resolve("playground"))) {
            assertThat(cluster.inside("kv", "put", "key", "value").exit()).isZero();
            Map<String, String> environment = new HashMap<>(cluster.environment());
            environment.put("RAFTCTL_JAVA_OPTS", "-Xlog:class+init,exceptions:file=" + log);

            assertThat(Launchers.raftctl(environment, List.of("kv", "get", "key")))
                    .isEqualTo(new Ended(0, "value\n", ""));
        }

        assertThat(Files.readAllLines(log))
                .anyMatch(line -> line.contains("Initializing 'com/google/protobuf/Android'"))
                .noneMatch(line -> line.contains("Initializing 'java/util/logging/LogManager'"))
                .noneMatch(line -> line.contains("Initializing 'java/text/DecimalFormatSymbols'"))
                .noneMatch(line -> line.contains("Exception <a 'java/lang/ClassNotFound"));
    }
}
