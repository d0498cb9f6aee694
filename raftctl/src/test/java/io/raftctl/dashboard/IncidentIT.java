package io.raftctl.dashboard;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Health;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.PerformanceSample;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.ProcessCluster;
import io.raftd.client.api.RaftdClient;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the dashboard's data on real nodes, during an incident and after it. */
@Tag("gate")
class IncidentIT {
    private static final Duration REFRESH = Duration.ofMillis(200);

    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    private String leader = "";

    @BeforeEach
    void start() {
        cluster.bootstrap(3);
        cluster.awaitHealthy();
        leader = cluster.awaitLeader();
    }

    private DashboardProbe probe(String timeout) {
        return new DashboardProbe(new Cli()
                .with("RAFTCTL_ENDPOINTS", cluster.endpoints())
                .with("RAFTCTL_TIMEOUT", timeout)
                .globals());
    }

    private static Poll pollUntil(DashboardProbe probe, Predicate<Poll> wanted) {
        return await().atMost(ProcessCluster.BOUND)
                .pollInterval(REFRESH)
                .until(() -> probe.next(REFRESH), wanted);
    }

    @Test
    void electionShowsWhileTheRequestToTheFrozenLeaderIsStillOpen() {
        try (DashboardProbe probe = probe("10m")) {
            pollUntil(probe, poll -> poll.readUs() != null);
            cluster.get(leader).pause();

            Poll elected = pollUntil(
                    probe,
                    poll -> poll.readUs() != null
                            && !leader.equals(poll.cluster().leader()));

            assertThat(elected.lateMs()).containsKey(cluster.get(leader).address());
        }
    }

    @Test
    void openedAfterAnOutageItHasTheOutageAndEveryWrite() {
        List<String> others = cluster.othersThan(leader);
        try (RaftdClient client = RaftdClient.connect(cluster.reach(ProcessCluster.BOUND));
                DashboardProbe probe = probe("2s")) {
            client.put("k", "");
            others.forEach(id -> cluster.get(id).kill());
            long since = System.currentTimeMillis();
            pollUntil(probe, poll -> poll.timeMs() - since > 5000);
            others.forEach(id -> cluster.get(id).start());
            pollUntil(
                    probe,
                    poll -> Assessment.of(poll.cluster()).health() == Health.HEALTHY
                            && poll.probeResults().stream()
                                    .allMatch(node ->
                                            requireNonNull(node.status()).getUptimeMs() > 3000));
            for (int i = 0; i < 500; i++) {
                client.put("k", "");
            }
            long written = System.currentTimeMillis();
            pollUntil(probe, poll -> poll.timeMs() - written > 3000);
        }
        try (DashboardProbe late = probe("5s")) {
            DashboardState state = DashboardState.EMPTY.with(late.whole());

            assertThat(state.downtimes()).isNotEmpty();
            long from = state.downtimes().get(0).timeMs();
            assertThat(state.samplesSince(from + 2000).get(0).writesPerSecond()).isZero();
            // The points of a node are only about a second apart.
            assertThat(state.samplesSince(from).stream()
                            .map(PerformanceSample::requestsPerSecond)
                            .filter(rate -> rate != null)
                            .mapToDouble(rate -> rate)
                            .sum())
                    .isBetween(250.0, 1250.0);
        }
    }
}
