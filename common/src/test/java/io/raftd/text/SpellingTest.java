package io.raftd.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the suggestions for mistyped words. */
class SpellingTest {
    @ParameterizedTest
    @CsvSource({
        "statsu,status",
        "electionTimeout,election-timeout",
        "data-dir,data",
        "N1,n1",
        "n9,",
        "banana,"
    })
    void suggestsOnlySimilarWords(String typed, @Nullable String expected) {
        assertThat(Spelling.closest(typed, List.of("status", "election-timeout", "data", "n1")))
                .isEqualTo(expected);
    }
}
