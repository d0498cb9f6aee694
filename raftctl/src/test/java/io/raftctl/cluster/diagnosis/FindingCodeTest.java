package io.raftctl.cluster.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.house.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FindingCodeTest {
    /**
     * Checks that the tests of the packages {@code diagnosis} and {@code doctor} mention every kind
     * of finding. Those that affect the health are tested together with the monitoring alerts.
     */
    @Test
    void everyFindingIsNamedByAUnitTest() throws IOException {
        Path root = Sources.ROOT.resolve("raftctl/src/test/java/io/raftctl");
        StringBuilder tests = new StringBuilder();
        for (String folder : List.of("cluster/diagnosis", "health/doctor")) {
            try (Stream<Path> files = Files.list(root.resolve(folder))) {
                for (Path file : files.toList()) {
                    tests.append(Files.readString(file));
                }
            }
        }
        tests.append(Files.readString(root.resolve("monitoring/HealthAlertsTest.java")));
        assertThat(FindingCode.values())
                .allMatch(
                        code -> Pattern.compile(
                                        "(FindingCode\\.|case [A-Z_,\\s]*)\\b" + code + "\\b")
                                .matcher(tests)
                                .find(),
                        "has a test that produces it");
    }
}
