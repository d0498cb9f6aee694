package io.raftctl.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.mutants.Mutant;
import io.raftd.mutants.TestProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the simulated operator finds deliberate bugs by itself, from random seeds. */
class OperatorMutantsTest {
    @TempDir
    private Path directory;

    /** {@code -Dmutant=T01} selects by the start of the name. */
    static Stream<Mutant> mutants() {
        return Mutant.all().stream()
                .filter(mutant -> mutant.name().startsWith(System.getProperty("mutant", "")));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("mutants")
    void appliesAndCompiles(Mutant mutant) {
        mutant.compileTo(directory);
        assertThat(directory).isNotEmptyDirectory();
    }

    @Tag("gate")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("mutants")
    void isKilled(Mutant mutant) {
        Path classes = directory.resolve("classes");
        mutant.compileTo(classes);
        TestProcess.Verdict verdict = TestProcess.run(
                directory, classes, mutant.killers(), List.of(), Duration.ofMinutes(50));
        System.out.println(mutant + ": " + verdict.message().lines().findFirst().orElse(""));
        assertThat(verdict.message()).as(mutant.fault()).containsPattern("seed \\d+: ");
    }
}
