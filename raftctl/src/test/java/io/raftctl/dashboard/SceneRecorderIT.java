package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Failure;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.Health;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.InjectFaults;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Takes clusters of real processes through failures under load, and saves the dashboard's polls for
 * {@link ScenesTest}. It then rewrites the golden screens and the picture in the manual. Runs only
 * with {@code -Ddashboard.record=true}.
 */
@EnabledIfSystemProperty(named = "dashboard.record", matches = "true")
@Timeout(600)
class SceneRecorderIT {
    private static final Duration REFRESH = Duration.ofSeconds(1);
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final int CLIENTS = 8;

    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster("--enable-fault-injection");

    private final RecordedScenes index = new RecordedScenes(new LinkedHashMap<>(), Map.of());
    private final List<Poll> polls = new ArrayList<>();
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private @Nullable DashboardProbe probe;

    @AfterEach
    void stop() throws InterruptedException {
        clients.shutdownNow();
        assertThat(clients.awaitTermination(BOUND.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        Objects.requireNonNull(probe).close();
    }

    @Test
    void recordsThreeNodes() throws Throwable {
        start(List.of("n1", "n2", "n3"));
        lead("n3");
        for (String lock :
                List.of("deploy", "deploy", "deploy", "nightly-report", "schema/migrate")) {
            clients.execute(() -> cli().run("lock", lock, "--", "sleep", "600"));
        }
        watch(34, SceneRecorderIT::isHealthy);
        lead("n1");
        watch(12, SceneRecorderIT::isHealthy);
        cluster.get("n1").kill();
        scene("node-dead", 8, view -> view.leaderNode() != null);
        startInBackground("n1");
        scene("healthy", 20, SceneRecorderIT::isHealthy);

        lead("n1");
        inject("n3", link -> link.setDropSent(true).setDropReceived(true), "n1", "n2");
        scene("partition", 8, view -> view.leaderNode() != null);
        inject("n3", link -> link);
        watch(5, SceneRecorderIT::isHealthy);

        lead("n2");
        watch(3, SceneRecorderIT::isHealthy);
        cluster.get("n2").kill();
        watch(3, view -> view.leaderNode() != null);
        lead("n1");
        watch(3, view -> "n1".equals(view.leader()));
        cluster.get("n1").kill();
        scene("no-quorum", 7, view -> view.leader() == null);

        startInBackground("n1");
        watch(1, view -> view.leaderNode() != null);
        lead("n1");
        inject("n1", link -> link.setDelayMs(300), "n2");
        Future<?> burst = clients.submit(
                () -> run("bench", "put", "--size", "2KiB", "--rate", "2500", "--duration", "12s"));
        watch(1, view -> burst.isDone());
        burst.get();
        startInBackground("n2");
        scene(
                "catching-up",
                1,
                view -> Assessment.of(view).reasons().stream()
                        .anyMatch(reason -> reason.code() == FindingCode.LAGGING));
        save("three");
    }

    @Test
    void recordsSevenNodesWithLongNames() throws Throwable {
        List<String> ids = IntStream.rangeClosed(1, 7)
                .mapToObj(i -> "eu-central-1" + "abc".charAt(i % 3) + "-raft-0" + i)
                .toList();
        start(ids);
        lead(ids.get(1));
        scene("healthy", 15, SceneRecorderIT::isHealthy);
        ids.subList(0, 4).forEach(id -> cluster.get(id).kill());
        scene("no-quorum", 6, view -> view.leader() == null);
        save("seven");
    }

    private void start(List<String> ids) {
        cluster.bootstrap(ids);
        cluster.awaitHealthy();
        probe = new DashboardProbe(cli().globals());
        for (int i = 0; i < CLIENTS; i++) {
            ClusterClient client = cluster.client(BOUND);
            Random random = new Random(i);
            clients.execute(() -> write(client, random));
        }
    }

    /**
     * Writes until interrupted, at a rate that swells and ebbs. Outages fail some of the writes.
     */
    private static void write(ClusterClient client, Random random) {
        try (client) {
            while (!Thread.currentThread().isInterrupted()) {
                Put.Builder put = Put.newBuilder()
                        .setKey(ByteString.copyFromUtf8("orders/" + random.nextInt(50_000)));
                client.call(
                        Request.newBuilder().setPut(put).build(),
                        ByteString.copyFrom(new byte[200 + random.nextInt(1400)]),
                        BOUND);
                double seconds = System.nanoTime() / 1e9;
                LockSupport.parkNanos((long)
                        (1e6 * (10 + 3 * Math.sin(seconds / 4) + 1.5 * Math.sin(seconds / 1.3))));
            }
        }
    }

    private static boolean isHealthy(ClusterView view) {
        return Assessment.of(view).health() == Health.HEALTHY;
    }

    private void scene(String name, int minPolls, Predicate<ClusterView> reached) {
        watch(minPolls, reached);
        index.scenes().put(name, polls.size());
    }

    /** Polls at least {@code minPolls} times, and until {@code reached} is true. */
    private void watch(int minPolls, Predicate<ClusterView> reached) {
        int end = polls.size() + minPolls;
        await().atMost(BOUND).pollInSameThread().pollInterval(REFRESH).until(() -> {
            Poll poll = Objects.requireNonNull(probe).whole();
            polls.add(poll);
            return reached.test(poll.cluster()) && polls.size() >= end;
        });
    }

    private void save(String name) throws Throwable {
        index.save(name, REFRESH, polls);
        System.setProperty("update", "true");
        try {
            for (DynamicTest screen : ScenesTest.screens(name)) {
                screen.getExecutable().execute();
            }
        } finally {
            System.clearProperty("update");
        }
    }

    private void startInBackground(String node) {
        clients.execute(cluster.get(node)::start);
    }

    /** Makes a node the leader. A transfer can fail while a disk is busy, so it is repeated. */
    private void lead(String node) {
        await().atMost(BOUND).untilAsserted(() -> run("leader", "transfer", node));
    }

    private void inject(String node, UnaryOperator<Faults.Link.Builder> fault, String... peers) {
        Faults.Builder faults = Faults.newBuilder();
        Stream.of(peers)
                .forEach(peer ->
                        faults.addLinks(fault.apply(Faults.Link.newBuilder().setNode(peer))));
        Request request = Request.newBuilder()
                .setInjectFaults(InjectFaults.newBuilder().setFaults(faults))
                .build();
        try (ClusterClient client = cluster.client(BOUND)) {
            Failure.check(client.ask(cluster.get(node).address(), request));
        }
    }

    private Cli cli() {
        return new Cli().with("RAFTCTL_ENDPOINTS", cluster.endpoints());
    }

    private void run(String... words) {
        Cli.Result result = cli().run(words);
        assertThat(result.exit()).as("%s: %s", List.of(words), result.err()).isZero();
    }
}
