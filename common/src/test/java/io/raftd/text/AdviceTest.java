package io.raftd.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AdviceTest {
    @Test
    void printsEscapedStepsBelowProblem() {
        assertThat(Advice.of("a\n; b", "c", "d\u001b").text())
                .isEqualTo("a\\x0a; b\n  next: c\n        d\\x1b");
    }

    @Test
    void takesNoStepsFromANameInTheProblem() {
        assertThat(Advice.of("is empty", "fill it").within("/a; next: rm b").text())
                .isEqualTo("/a; next: rm b: is empty\n  next: fill it");
    }
}
