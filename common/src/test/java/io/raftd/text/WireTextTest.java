package io.raftd.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WireTextTest {
    @Test
    void readsTheLineThatAdviceWrites() {
        Advice advice = Advice.of("a; b", "c", "d");
        assertThat(advice).hasToString("a; b; next: c; d");
        assertThat(WireText.advice(advice.toString())).isEqualTo(advice);
        assertThat(WireText.advice("a; b")).isEqualTo(Advice.of("a; b"));
    }

    @Test
    void separatesTheCauseFromItsEffect() {
        String message = "the disk is full; nothing changed; next: free some space";
        assertThat(WireText.saysUnchanged(message)).isTrue();
        assertThat(WireText.cause(message)).isEqualTo("the disk is full");
        assertThat(WireText.saysUnchanged("a; next: b; nothing changed")).isFalse();
    }

    @Test
    void splitsALinkProblemAtItsFirstColon() {
        assertThat(WireText.linkProblem("n2: refused: by a firewall"))
                .isEqualTo(new WireText.LinkProblem("n2", "refused: by a firewall"));
    }
}
