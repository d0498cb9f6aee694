package io.raftctl.dashboard.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.timeline.ElectionHistory;
import io.raftctl.cluster.timeline.Outage;
import io.raftctl.dashboard.model.DashboardState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoomTest {
    private static final long NOW_MS = Duration.ofDays(9).toMillis();

    @ParameterizedTest
    @CsvSource({
        "30,10,MINUTE",
        "55,10,FIVE_MINUTES",
        "320,20,QUARTER_HOUR",
        "9000,8000,HOUR",
        "3700,20,MINUTE"
    })
    void opensOnTheLastOutageOfThePastHour(long secondsAgo, long seconds, Zoom expected) {
        assertThat(Zoom.atOpening(with(outage(20_000, 5), outage(secondsAgo, seconds))))
                .isEqualTo(expected);
    }

    private static Outage outage(long secondsAgo, long seconds) {
        long began = NOW_MS - 1000 * secondsAgo;
        return new Outage(
                began,
                1,
                List.of(),
                List.of(),
                new Outage.End(began + 1000 * seconds, 1, 1000 * seconds, List.of()));
    }

    private static DashboardState with(Outage... outages) {
        DashboardState none = DashboardState.EMPTY;
        return new DashboardState(
                NOW_MS,
                NOW_MS,
                NOW_MS,
                null,
                null,
                null,
                List.of(),
                List.of(),
                new ElectionHistory(List.of(), List.of(), List.of(outages), List.of()),
                List.of(),
                Map.of(),
                null,
                none.observations(),
                none.locks(),
                none.activities(),
                Map.of());
    }
}
