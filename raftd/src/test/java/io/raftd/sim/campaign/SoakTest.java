package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.RunStatistics;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the simulator with random seeds and prints totals every minute. {@code -Dsim.hours} sets the
 * duration.
 */
@Tag("soak")
@Timeout(value = 365, unit = TimeUnit.DAYS)
class SoakTest {
    @Test
    void invariantsHoldForHours() {
        double hours = Double.parseDouble(System.getProperty("sim.hours", "1"));
        long start = System.nanoTime();
        long[] nextLine = {start};
        RunStatistics totals = Campaign.run(
                Seeds.fixedThenFresh(0), Runtime.getRuntime().availableProcessors(), t -> {
                    long now = System.nanoTime();
                    if (now >= nextLine[0]) {
                        nextLine[0] = now + TimeUnit.MINUTES.toNanos(1);
                        System.out.println(Seeds.describe(t, now - start));
                    }
                    return now - start >= hours * TimeUnit.HOURS.toNanos(1);
                });
        System.out.println(Seeds.describe(totals, System.nanoTime() - start));
        assertThat(totals.runs()).isPositive();
    }
}
