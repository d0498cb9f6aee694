package io.raftd.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every case in {@code acceptance/cases.txt} has a test. */
class AcceptanceTest {
    private static final List<String> RULES = Stream.concat(
                    IntStream.rangeClosed(1, 60).mapToObj(n -> "S" + n + " must hold."),
                    Stream.of("", "# a part of a case", "S4/part must hold, too."))
            .toList();

    private static List<String> lines(String file) throws IOException {
        try (InputStream in = AcceptanceTest.class.getResourceAsStream("/acceptance/" + file)) {
            return new String(requireNonNull(in, file).readAllBytes(), UTF_8)
                    .lines()
                    .toList();
        }
    }

    private static Path testClasses() throws URISyntaxException {
        return Path.of(AcceptanceTest.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
    }

    @Test
    void everyCaseIsProvenByATest() throws Exception {
        Acceptance acceptance = Acceptance.of(lines("cases.txt"), Proof.in(testClasses()));
        Files.writeString(Path.of("target", "acceptance.md"), acceptance.table());
        assertThat(acceptance.problems()).isEmpty();
    }

    @Test
    void reportsMissingAndUnknownCases() {
        List<Proof> proofs = IntStream.rangeClosed(3, 61)
                .mapToObj(n -> new Proof("S" + n, "T.t"))
                .toList();
        assertThat(Acceptance.of(RULES.subList(1, 63), proofs).problems())
                .containsExactlyInAnyOrder(
                        "S1 has no rule",
                        "S2 has no test",
                        "S4/part has no test",
                        "S61 is no case, but named by [T.t]");
    }

    @Test
    void rejectsDuplicateCaseAndCaseWithoutText() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Acceptance.of(List.of("S1 a", "S1 b"), List.of()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Acceptance.of(List.of("S1"), List.of()));
    }
}
