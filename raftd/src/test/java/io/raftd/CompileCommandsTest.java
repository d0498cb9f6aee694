package io.raftd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that the launcher's directives for the JIT compiler name methods that exist. The JVM would
 * silently ignore a directive with an outdated method name.
 */
class CompileCommandsTest {
    @Test
    void everyCommandNamesAnExistingMethod() throws Exception {
        List<String> commands = Files.readAllLines(Path.of("../common/bin/raftd.jit")).stream()
                .filter(line -> line.contains("::"))
                .toList();
        assertThat(commands).isNotEmpty();
        for (String command : commands) {
            String[] words = command.split(" |::", -1);
            assertThat(Class.forName(words[1]).getDeclaredMethods())
                    .as(command)
                    .anyMatch(method -> method.getName().matches(words[2].replace("*", ".*")));
        }
    }
}
