package io.raftd.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StepTest {
    @Test
    void quotesArgumentsOnlyInPrint() {
        Step step = Step.run("kv", "put", List.of("--", "-a b"), 7);
        assertThat(step.arguments()).containsExactly("kv", "put", "--", "-a b", "7");
        assertThat(step).hasToString("raftctl kv put -- '-a b' 7");
    }

    @Test
    void commandWithAPlaceholderIsNotRunnable() {
        assertThat(Step.run("member", "add", "N4", "DB:7001").isRunnable()).isTrue();
        assertThat(Step.run("member", "add", "n4", "HOST:PORT").isRunnable()).isFalse();
        assertThat(Step.run("tls", "node", "pki", "n4=HOST:PORT").isRunnable()).isFalse();
        assertThat(Step.of("try again").isRunnable()).isFalse();
    }

    @Test
    void labelsOnlyWhatIsToBeDone() {
        List<Step> steps = List.of(
                Step.note("It is down."),
                Step.manual(ManualAction.START, "start n3", "n3").thenRun("wait", "healthy"),
                Step.of("if it is lost:").command("member", "remove", "n3").otherwise(),
                Step.run("status"));
        String first = "next: start n3, then: raftctl wait healthy";
        assertThat(Steps.labelled(steps))
                .containsExactly(
                        "It is down.",
                        first,
                        "if it is lost: raftctl member remove n3",
                        "then: raftctl status");
        assertThat(Steps.firstLine(steps)).isEqualTo(first);
        assertThat(Steps.firstCommand(steps)).containsExactly("wait", "healthy");
    }
}
