package io.raftd.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
    void readsCommandsBackAsArguments() {
        Advice advice = new Advice(
                "a",
                List.of(
                        Step.of("check the disk").thenRun("snapshot", "take"),
                        Step.run("kv", "scan", "it's; raftctl status; $1"),
                        Step.of("run raftctl with --tls off"),
                        Step.run("member", "update", "n2", "[::1]:7001")));
        assertThat(WireText.advice(advice.toString())).isEqualTo(advice);
    }

    @Test
    void conditionalCommandIsANote() {
        String message = "a; next: if it is lost: raftctl member remove n4, then add it again";
        assertThat(WireText.advice(message).steps())
                .containsExactly(
                        Step.note("if it is lost:").command("member", "remove", "n4"),
                        Step.note("then add it again"));
    }

    @Test
    void separatesTheCauseFromItsEffect() {
        String message = "the disk is full; nothing changed; next: free some space";
        assertThat(WireText.advice(message))
                .isEqualTo(Advice.of("the disk is full", "free some space").withoutEffect())
                .hasToString(message);
        assertThat(WireText.advice("a; next: b; nothing changed").unchanged()).isFalse();
    }

    @Test
    void splitsALinkProblemAtItsFirstColon() {
        assertThat(WireText.linkProblem("n2: refused: by a firewall"))
                .isEqualTo(new LinkProblem("n2", LinkFailure.OTHER, "refused: by a firewall"));
    }
}
