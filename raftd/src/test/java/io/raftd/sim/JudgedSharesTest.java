package io.raftd.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.sim.JudgedShares.Share;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class JudgedSharesTest {
    private static final Check CHECK = Check.EXIT_CODE;

    private static JudgedShares run(Check check, int judged, int cases) {
        Judgements run = new Judgements();
        for (int i = 0; i < cases; i++) {
            run.judges(check, i < judged);
        }
        return run.shares();
    }

    private static Share share(double sum, long runs) {
        return new Share(sum, runs, Math.round(sum), runs);
    }

    @ParameterizedTest
    @EnumSource
    void checkThatExcusesAllFailsEvenAShortSeries(Check check) {
        JudgedShares series = run(check, 0, 10).plus(run(check, 0, 10));
        for (int i = 0; i < 18; i++) {
            series = series.plus(new Judgements().shares());
        }
        assertThatThrownBy(series::checkFloors).hasMessageContaining(check.name());
    }

    @Test
    void everyRunWithACaseWeighsTheSame() {
        JudgedShares series = run(CHECK, 0, 1000)
                .plus(run(CHECK, 1, 1))
                .plus(run(Check.RECOVERY, 1, 4))
                .plus(run(Check.RECOVERY, 3, 3))
                .plus(run(Check.RECOVERY, 1, 1));
        assertThat(series.toString()).contains("EXIT_CODE 50% in 2 runs", "RECOVERY 75% in 3 runs");
    }

    @Test
    void oneRunMayBeExcusedThroughoutButASeriesMayNot() {
        JudgedShares excused = run(CHECK, 0, 1000);
        excused.checkFloors();
        JudgedShares series = JudgedShares.NONE;
        for (int i = 0; i < 20; i++) {
            series = series.plus(excused);
        }
        assertThatThrownBy(series::checkFloors)
                .hasMessage(
                        "the check EXIT_CODE has judged only 0%% in 20 runs, but its floor is %d%%",
                        CHECK.floorPercent);
    }

    @ParameterizedTest
    @CsvSource({"20, 0.52, 0.53", "300, 0.81, 0.82", "5000, 0.88, 0.89"})
    void longerSeriesMustComeCloserToTheFloor(int runs, double fails, double passes) {
        assertThat(share(fails * runs, runs).isClearlyBelow(0.9)).isTrue();
        assertThat(share(passes * runs, runs).isClearlyBelow(0.9)).isFalse();
        assertThat(share(runs, runs).isClearlyBelow(0.9)).isFalse();
    }

    /** Chance is strongest if a run judges all of its cases or none, so the sum is binomial. */
    @ParameterizedTest
    @CsvSource({"1, 0.99", "4, 0.95", "20, 0.5", "20, 0.97", "300, 0.7", "5000, 0.9"})
    void checkThatIsJustAtItsFloorHardlyEverFails(int runs, double floor) {
        double failing = 0;
        double logProbability = runs * Math.log(1 - floor);
        for (int judged = 0; judged <= runs; judged++) {
            if (share(judged, runs).isClearlyBelow(floor)) {
                failing += Math.exp(logProbability);
            }
            logProbability += Math.log((runs - judged) * floor / ((judged + 1) * (1 - floor)));
        }
        assertThat(failing).isLessThan(1e-4);
    }
}
