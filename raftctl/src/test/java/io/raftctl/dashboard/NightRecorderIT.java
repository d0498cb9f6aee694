package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Failure;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.e2e.LaunchedDaemons;
import io.raftd.client.ClusterClient;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.InjectFaults;
import io.raftd.protocol.wire.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes a series of failures in a cluster of real processes, as an operator might see them during
 * one night on call. Saves the dashboard's polls, which {@link NightScreensTest} replays. Runs only
 * with {@code -Ddashboard.record=true}, and needs the right to mount a tmpfs.
 */
@EnabledIfSystemProperty(named = "dashboard.record", matches = "true")
class NightRecorderIT {
    private static final Duration REFRESH = Duration.ofSeconds(1);
    private static final Duration BOUND = Duration.ofMinutes(2);

    @RegisterExtension
    final LaunchedDaemons cluster = new LaunchedDaemons(
            "--enable-fault-injection", "--segment-size", "8MiB", "--election-timeout", "2s");

    private final RecordedNight night =
            new RecordedNight(new LinkedHashMap<>(), new LinkedHashMap<>());
    private final List<Poll> polls = new ArrayList<>();
    private @Nullable DashboardProbe probe;

    @TempDir
    private Path scratch;

    @Test
    @Timeout(900)
    void recordsTheNight() throws Exception {
        Path disk = Files.createDirectories(cluster.directory("n2").resolve("data"));
        system("mount", "-t", "tmpfs", "-o", "size=1g", "tmpfs", disk.toString());
        try {
            cluster.bootstrap(3);
            try (DashboardProbe opened = new DashboardProbe(
                    new Cli().with("RAFTCTL_ENDPOINTS", cluster.endpoints()).globals())) {
                probe = opened;
                runHealthy();
                loseNodes();
                replaceNode();
                fillDiskAndRemoveNode(disk);
            }
        } finally {
            system("umount", "--lazy", disk.toString());
        }
        Path file = scratch.resolve("recording");
        try (RecordingWriter recorder = RecordingWriter.create(file, REFRESH)) {
            polls.forEach(recorder::add);
        }
        night.save(file);
    }

    private void runHealthy() throws IOException {
        cluster.awaitHealthy();
        Path blob = Files.write(scratch.resolve("blob"), new byte[512 << 10]);
        for (int i = 0; i < 160; i++) {
            run("kv", "put", "blobs/" + i, "--file", blob.toString());
        }
        // A new node gets a snapshot only if the start of the log has been compacted.
        while (cluster.status("n2").get("firstIndex").getAsLong() == 1) {
            run("bench", "put");
            run("snapshot", "take", "--all");
        }
        for (String node : List.of("n3", "n2", "n1")) {
            lead(node);
        }
        cluster.get("n2").stop();
        restart("n2");
        work("healthy", 60, view -> view.health() == Health.HEALTHY);
    }

    private void loseNodes() {
        cluster.get("n3").kill();
        work("follower-dead", 62, view -> view.leader() != null);
        restart("n3");
        watch("follower-back", 1, view -> view.health() == Health.HEALTHY);
        lead("n1");
        cluster.get("n1").kill();
        watch("leader-lost", 3, view -> view.leaderNode() != null);
        lead("n2");
        watch("two-voters", 1, view -> "n2".equals(view.leader()));
        cluster.get("n3").signal("STOP");
        watch("no-quorum", 4, view -> view.leader() == null);
        cluster.get("n2").signal("STOP");
        watch("nobody-answers", 3, view -> !view.isAnswered());
        cluster.get("n2").signal("CONT");
        cluster.get("n3").kill();
        cluster.get("n3").start();
        watch("quorum-back", 1, view -> view.leaderNode() != null);
        lead("n2");
    }

    private void replaceNode() {
        String address = cluster.join("n4").address();
        inject(Faults.newBuilder()
                .addLinks(Faults.Link.newBuilder().setNode("n4").setDelayMs(200)));
        CompletableFuture<?> added = CompletableFuture.runAsync(
                () -> run("member", "add", "n4", address, "--learner", "--yes"));
        watch(
                "new-node",
                1,
                view -> view.nodes().stream()
                        .map(NodeView::transfer)
                        .anyMatch(transfer -> transfer != null
                                && transfer.doneBytes() > transfer.totalBytes() / 3));
        inject(Faults.newBuilder());
        added.join();
        run("member", "replace", "n1", "n4", "--yes");
    }

    private void fillDiskAndRemoveNode(Path disk) throws Exception {
        Path filler = disk.resolve("filler");
        system("fallocate", "--length", "600MiB", filler.toString());
        work("disk-low", 3, view -> view.health() == Health.DEGRADED);
        act("transfer", RecordedNight.TRANSFER, view -> "n4".equals(view.leader()));
        Files.delete(filler);
        run("snapshot", "take", "--node", "n2");
        work("healthy-again", 16, view -> view.health() == Health.HEALTHY);
        act("remove", RecordedNight.REMOVE, view -> view.nodes().size() == 2);
    }

    /** Runs the commands with which the dashboard plans and performs an action. */
    private void act(String scene, Action action, Predicate<ClusterView> done) {
        night.outputs()
                .put(
                        scene + "-plan",
                        run(VerbActionRunner.words(action, true).toArray(String[]::new)));
        night.outputs()
                .put(scene, run(VerbActionRunner.words(action, false).toArray(String[]::new)));
        watch(scene, 1, done);
    }

    /** Like {@link #watch}, but writes a key after each poll. */
    private void work(String scene, int minPolls, Predicate<ClusterView> reached) {
        watch(scene, minPolls, view -> {
            run("kv", "put", "jobs/" + polls.size() + "/state", "x".repeat(1014));
            return reached.test(view);
        });
    }

    /**
     * Polls at least {@code minPolls} times, and until {@code reached} is true. Then marks this
     * point of the recording with the name {@code scene}.
     */
    private void watch(String scene, int minPolls, Predicate<ClusterView> reached) {
        int end = polls.size() + minPolls;
        await(scene).atMost(BOUND).pollInSameThread().pollInterval(REFRESH).until(() -> {
            Poll poll = Objects.requireNonNull(probe).poll();
            polls.add(poll);
            return reached.test(poll.cluster()) && polls.size() >= end;
        });
        night.scenes().put(scene, polls.size());
    }

    /** Makes a node the leader. A transfer can fail while a disk is busy, so it is repeated. */
    private void lead(String node) {
        await().atMost(BOUND).untilAsserted(() -> run("leader", "transfer", node));
    }

    private void restart(String node) {
        cluster.get(node).start();
        cluster.awaitHealthy();
    }

    private void inject(Faults.Builder faults) {
        Request request = Request.newBuilder()
                .setInjectFaults(InjectFaults.newBuilder().setFaults(faults))
                .build();
        try (ClusterClient client = cluster.client(BOUND)) {
            Failure.check(client.ask(cluster.get("n2").address(), request));
        }
    }

    private List<String> run(String... words) {
        Cli.Result result =
                new Cli().with("RAFTCTL_ENDPOINTS", cluster.endpoints()).run(words);
        assertThat(result.exit()).as("%s: %s", List.of(words), result.err()).isZero();
        return (result.out() + result.err()).lines().toList();
    }

    private static void system(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(process.waitFor()).as("%s", List.of(command)).isZero();
    }
}
