package io.raftctl.lab.bench;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the failover benchmark measures an outage, using simulated traffic. */
class BenchFailoverCommandTest {
    private static final long MS = MILLISECONDS.toNanos(1);

    private final BenchFailoverCommand failover = new Cli().attach(new BenchFailoverCommand());
    private final List<String> faults = new ArrayList<>();

    /**
     * The fault occurs at 1 s. Writes sent just before the fault succeed at 1.1 s, but must not
     * count as the end of the outage.
     */
    @Test
    void measuresUntilAWriteSentAfterTheFaultSucceeds() {
        FakeTraffic traffic = new FakeTraffic(sent -> {
            if (sent < 990 * MS) {
                return sent + MS;
            }
            return sent < 1000 * MS ? 1100 * MS : Math.max(sent + MS, 1400 * MS);
        });
        Duration time = failover.nextSuccess(traffic, 1000 * MS, () -> faults.add("fault"));
        assertThat(time).isEqualTo(Duration.ofMillis(400));
        assertThat(faults).hasSize(1);
        // The rate stays at 200 writes per second during the outage.
        assertThat(traffic.sent().size()).isBetween(278, 282);
    }

    @Test
    void aLeaderThatDidNotServeIsNotMeasured() {
        FakeTraffic traffic = new FakeTraffic(sent -> 5000 * MS);
        assertThatThrownBy(
                        () -> failover.nextSuccess(traffic, 1000 * MS, () -> faults.add("fault")))
                .isInstanceOf(Failure.class)
                .hasMessage("cannot measure a failover, because too few writes succeeded while the"
                        + " leader was still up: 0");
        assertThat(faults).isEmpty();
    }

    @Test
    void noSuccessInTimeIsAFailure() {
        FakeTraffic traffic = new FakeTraffic(sent -> sent < 990 * MS ? sent + MS : 100_000 * MS);
        assertThatThrownBy(
                        () -> failover.nextSuccess(traffic, 1000 * MS, () -> faults.add("fault")))
                .isInstanceOf(Failure.class)
                .hasMessage("no write succeeded for 30 s after the leader failed");
    }
}
