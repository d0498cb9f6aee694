package io.raftd.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class JudgementsTest {
    private static Judgements of(String check, int judged, int cases) {
        Judgements judgements = new Judgements();
        for (int i = 0; i < cases; i++) {
            judgements.judges(check, i < judged);
        }
        return judgements;
    }

    @Test
    void sharesAreAddedUpByCheck() {
        Judgements sum = of("history", 0, 30).plus(of("history", 10, 10)).plus(of("rare", 0, 3));
        sum.check(100);
        assertThat(sum).hasToString("judged: history 25% of 40; rare 0% of 3");
    }

    @Test
    void checkThatHasNearlyStoppedJudgingFailsASeriesOfRuns() {
        Judgements sum = of("history", 5, 100).plus(of("verdict", 900, 900));
        sum.check(1);
        assertThatThrownBy(() -> sum.check(20))
                .hasMessage("the check 'history' has judged only 5% of 100 cases");
    }
}
