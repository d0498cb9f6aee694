package io.raftd.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RemedyTest {
    @Test
    void knowsItsFirstStepAndCommandWhateverTheLinesSay() {
        Remedy remedy = new Remedy()
                .line("next door, raftctl works")
                .next("free some space")
                .line("then:", "wait healthy")
                .run("status");
        assertThat(remedy.lines())
                .containsExactly(
                        "next door, raftctl works",
                        "next: free some space",
                        "then: raftctl wait healthy",
                        "next: raftctl status");
        assertThat(remedy.firstStep()).isEqualTo("next: free some space");
        assertThat(remedy.command()).isEqualTo("wait healthy");
    }
}
