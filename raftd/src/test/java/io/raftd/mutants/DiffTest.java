package io.raftd.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@link Diff}, and checks that every mutant still applies to the current code. A mutant is a
 * deliberate bug, stored as a diff.
 */
class DiffTest {
    private static final List<String> DIFF = List.of(
            "what it is about",
            "--- a/x/A.java",
            "+++ b/x/A.java",
            "@@ -1,3 +1,3 @@ class A {",
            " {",
            "-    a();",
            "+    b();",
            " }");

    @Test
    @Tag("slow")
    void everyMutantAppliesAndItsTestsExist() {
        List<Mutant> mutants = Mutant.all();
        List<String> problems = new ArrayList<>();
        for (Mutant mutant : mutants) {
            try {
                assertThat(mutant.changedSources()).isNotEmpty();
                mutant.killers()
                        .forEach(killer ->
                                TestWorker.selector(killer, DiffTest.class.getClassLoader()));
            } catch (IllegalArgumentException e) {
                problems.add(mutant + ": " + e.getMessage());
            }
        }
        assertThat(problems).isEmpty();
        assertThat(mutants).hasSizeGreaterThan(240).allSatisfy(mutant -> {
            assertThat(mutant.name()).matches("S[0-9][0-9]-[a-z0-9-]+");
        });
    }

    @Test
    @Tag("slow")
    void everyMutantCompiles(@TempDir Path classes) {
        assertThat(Mutant.compileAll(classes)).isEmpty();
        assertThat(classes).isNotEmptyDirectory();
    }

    /** Applies the diff to the files A and B, in which a space stands for the end of a line. */
    private static List<String> applied(String a, String b) {
        Map<String, List<String>> sources = new TreeMap<>();
        sources.put("x/A.java", new ArrayList<>(List.of(a.split(" "))));
        sources.put("x/B.java", new ArrayList<>(List.of(b.split(" "))));
        Diff.parse(DIFF).get(0).applyTo(sources);
        return sources.values().stream()
                .map(lines -> String.join(" ", lines).strip().replaceAll(" +", " "))
                .toList();
    }

    @Test
    void hunkFollowsItsLinesToAnyPlaceInThePackage() {
        assertThat(applied("c(); a(); d();", "")).containsExactly("c(); b(); d();", "");
        assertThat(applied("{ }", "c(); a();")).containsExactly("{ }", "c(); b();");
    }

    @Test
    void contextAndThenTheNamedFileChooseBetweenMatches() {
        assertThat(applied("a(); { a();", "")).containsExactly("a(); { b();", "");
        assertThat(applied("{ a();", "{ a(); }")).containsExactly("{ a();", "{ b(); }");
        assertThat(applied("a();", "a();")).containsExactly("b();", "a();");
    }

    @Test
    void errorNamesHunkThatDoesNotMatch() {
        assertThatThrownBy(() -> applied("{ b(); }", ""))
                .hasMessageContaining("x/A.java @@ -1,3 +1,3 @@ class A {");
    }

    @Test
    void rejectsHunkThatMatchesTwice() {
        assertThatThrownBy(() -> applied("{ a(); } { a(); }", ""))
                .hasMessageContaining("more than once");
    }

    @Test
    void mutantIsSelectedByItsDiffItsSourceAndItsTest() {
        Mutant mutant = Mutant.all().stream()
                .filter(m -> m.name().equals("S60-mark-outlives-repair"))
                .findFirst()
                .orElseThrow();
        assertThat(List.of(
                        "raftd/src/test/resources/mutants/S60-mark-outlives-repair.diff",
                        "raftd/src/main/java/io/raftd/storage/DirectoryGuard.java",
                        "raftd/src/test/java/io/raftd/storage/LostFilesCrashTest.java"))
                .allMatch(file -> mutant.touches(Set.of(file)));
        assertThat(mutant.touches(
                        Set.of("raftd/src/main/java/io/raftd/storage/DataDirectory.java")))
                .isFalse();
    }
}
