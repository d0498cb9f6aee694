package io.raftctl.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.raftd.mutants.Mutant;
import io.raftd.mutants.TestProcess;
import io.raftd.testing.TestRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the simulated operator finds deliberate bugs by itself, from random seeds. */
class OperatorMutantsTest {
    @TempDir
    private Path directory;

    @Tag("slow")
    @Test
    void everyMutantAppliesAndCompiles() {
        assertThat(Mutant.compileAll(directory)).isEmpty();
        assertThat(directory).isNotEmptyDirectory();
    }

    @Tag("mutants")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("io.raftd.mutants.Mutant#selected")
    void isKilled(Mutant mutant) {
        TestRun.repeatWith("-Dmutant=" + mutant);
        Path classes = directory.resolve("classes");
        mutant.compileTo(classes);
        try (TestProcess process = new TestProcess(directory, "-Dhunt.from=" + firstSeed(mutant))) {
            TestProcess.Verdict verdict =
                    process.run(directory, classes, mutant.killers(), Duration.ofMinutes(50));
            System.out.println(
                    mutant + ": " + verdict.message().lines().findFirst().orElse(""));
            Matcher seed = Pattern.compile("seed (\\d+): ").matcher(verdict.message());
            assertThat(seed.find())
                    .as("a seed must find this: %s", mutant.fault())
                    .isTrue();
            long found = Long.parseLong(seed.group(1));
            assertThatCode(() -> {
                        new OperatedRun(found, 1).run();
                        new MistakenRun(found, 1).run();
                        new ElectionRun(found, 1).run();
                    })
                    .as("that seed without the mutant")
                    .doesNotThrowAnyException();
        }
    }

    /** A mutant's description may name a seed that has found it, which shortens the search. */
    private static long firstSeed(Mutant mutant) {
        Matcher named = Pattern.compile("Search from seed (\\d+)").matcher(mutant.fault());
        return named.find() ? Long.parseLong(named.group(1)) : 1;
    }
}
