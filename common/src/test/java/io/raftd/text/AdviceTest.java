package io.raftd.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests how a one-line message is split into a problem and its next steps. */
class AdviceTest {
    @Test
    void printsEscapedStepsBelowProblem() {
        assertThat(Advice.split(Advice.join("a\n; b", "c", "d\u001b")).text())
                .isEqualTo("a\\x0a; b\n  next: c\n        d\\x1b");
    }

    @Test
    void keepsMessageWithoutAdvice() {
        assertThat(Advice.split(Advice.join("a; b")).text()).isEqualTo("a; b");
    }
}
