package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Failure;
import io.raftctl.cli.output.JsonFields;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.house.Sources;
import io.raftd.client.ClusterClient;
import io.raftd.names.NodeRole;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records the dashboard through {@code raftctl drill split-brain}, for {@link SplitBrainTest}. It
 * holds the drill between two steps by blocking its output, and adds writes and a snapshot. Runs
 * only with {@code -Ddashboard.record=true}.
 */
@EnabledIfSystemProperty(named = "dashboard.record", matches = "true")
@Timeout(600)
class SplitBrainRecorderIT {
    private static final Duration REFRESH = Duration.ofSeconds(1);
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final int PORT = 12_601;

    private final Cli cli = nodes(0);
    private final Cli majority = nodes(2);
    private final RecordedScenes index = new RecordedScenes(new LinkedHashMap<>(), Map.of());
    private final List<Poll> polls = new ArrayList<>();
    private final DashboardProbe probe = new DashboardProbe(cli.globals());

    private static Cli nodes(int first) {
        return new Cli()
                .with(
                        "RAFTCTL_ENDPOINTS",
                        IntStream.range(first, 5)
                                .mapToObj(i -> "127.0.0.1:" + (PORT + i))
                                .collect(Collectors.joining(",")));
    }

    @Test
    void recordsTheDrill(@TempDir Path dir) throws IOException {
        OutputStream steps = new ByteArrayOutputStream() {
            @Override
            public void flush() {
                String lines = toString(StandardCharsets.UTF_8);
                reset();
                lines.lines().forEach(line -> after(JsonFields.of(line).string("claim")));
            }
        };
        System.setProperty(
                "raftctl.daemon", Sources.ROOT.resolve("raftd/bin/raftd").toString());
        try (probe) {
            Cli.Result drill = cli.run(
                    steps,
                    "drill",
                    "split-brain",
                    "--base-port=" + PORT,
                    "--dir=" + dir,
                    "--output=jsonl");
            assertThat(drill.exit()).as(drill.err()).isZero();
        } finally {
            System.clearProperty("raftctl.daemon");
        }
        index.save("split-brain", REFRESH, polls);
    }

    private void after(String step) {
        switch (step) {
            case "one-leader" -> {
                watch(4, 1);
                assertThat(cli.run("snapshot", "take", "--all").exit()).isZero();
                watch(4, 1);
            }
            case "majority-goes-on" -> {
                scene("two-leaders", 2, 2);
                scene("split", 8, 1);
            }
            case "nothing-acknowledged-is-lost" -> scene("healed", 5, 1);
            default -> polls.add(probe.whole());
        }
    }

    private void scene(String name, int minPolls, int leaders) {
        watch(minPolls, leaders);
        index.scenes().put(name, polls.size());
    }

    /** Writes and polls, until this many nodes believe that they lead. */
    private void watch(int minPolls, int leaders) {
        int end = polls.size() + minPolls;
        try (ClusterClient client = majority.globals().clients().forBulk()) {
            await().atMost(BOUND).pollInSameThread().pollInterval(REFRESH).until(() -> {
                for (int i = 0; i < 40; i++) {
                    Put.Builder put =
                            Put.newBuilder().setKey(ByteString.copyFromUtf8("orders/" + i));
                    Failure.check(client.call(
                            Request.newBuilder().setPut(put).build(),
                            ByteString.copyFromUtf8("paid")));
                }
                Poll poll = probe.whole();
                polls.add(poll);
                return polls.size() >= end
                        && leaders
                                == poll.probeResults().stream()
                                        .filter(node -> node.status() != null
                                                && NodeRole.LEADER.is(
                                                        node.status().getRole()))
                                        .count();
            });
        }
    }
}
