package io.raftd.sim.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.Subprocess;
import java.lang.ProcessBuilder.Redirect;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Measures the speed of the simulator. */
@Tag("soak")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class SimulatorSpeedIT {

    @Test
    void reportsTheSpeed() throws Exception {
        String line = Subprocess.of("taskset", "-c", "0")
                .with(Subprocess.java(SimulatorSpeed.class, "-ea"))
                .with("5", "60")
                .errors(Redirect.INHERIT)
                .succeed()
                .lines()
                .toList()
                .get(0);
        String[] perSecond = line.split(" ", -1);
        GateReport.section("2-speed", """
                ## Speed

                %s virtual s and %s events a second in the fastest of seven slices, %s virtual s \
                in the median one: five nodes at their default times, three clients with six \
                requests a second, faults of the seeds, all checks, one core
                """.formatted(perSecond[0], perSecond[1], perSecond[2]));
        assertThat(Integer.parseInt(perSecond[0])).isPositive();
    }
}
