package io.raftctl.load;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftctl.load.HeavyClient.PREFIX;
import static io.raftctl.sizes.SizedCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.ProcessCluster;
import io.raftctl.e2e.Shims;
import io.raftctl.load.HeavyClient.Load;
import io.raftctl.load.StoreClient.Api;
import io.raftd.etcd.wire.StatusResponse;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.Ended;
import io.raftd.testing.Running;
import io.raftd.testing.Subprocess;
import io.raftd.testing.TestRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** Runs loads beside a {@link Bystander} on one cluster, and collects what goes wrong. */
final class Trial {
    static final String HEADER =
            "STORE  LOAD        RENEWAL    READ   WRITE  STATUS    TIME  RETRIES  FIRST";

    static final Path CHECKOUT = Path.of(
                    System.getProperty("load.checkout", Launchers.ROOT.toString()))
            .toAbsolutePath();
    private static final String HEAVY_HOST = "127.0.0.2";
    private static final int WAVE = TestRun.scaled(3000);

    /** From a tenth of the full scale on, this is more than the 10,000 that a node admits. */
    private static final int LEAK = Math.min(11_000, TestRun.scaled(110_000));

    /** A node's own address, and the one behind the link that its clients have. */
    record Node(Endpoint direct, Endpoint linked) {}

    /** How both clients reach a cluster, and how many keys it holds. */
    record Setting(Api api, boolean atLeader, int keys) {}

    private final Setting setting;
    private final List<Node> nodes;
    private final Path directory;
    private final String otherHost;

    /** Null if the cluster is etcd. */
    private final @Nullable ProcessCluster raftd;

    private final List<String> failures = new ArrayList<>();

    Trial(Setting setting, List<Node> nodes, @Nullable ProcessCluster raftd, Path directory) {
        this.setting = setting;
        this.nodes = nodes;
        this.raftd = raftd;
        this.directory = directory;
        otherHost = Shims.compile("other-host", directory);
    }

    /** Runs the loads in turn, prints a row for each, and returns the failures. */
    List<String> run(List<Load> loads) throws Exception {
        fill();
        if (raftd != null && loads.contains(Load.RESTORE)) {
            raftctl(raftd, "snapshot", "save", "a.snap")
                    .capture(directory, "save")
                    .finish();
        }
        for (Load load : loads) {
            expect(load, () -> run(load));
        }
        return failures;
    }

    private void fill() throws Exception {
        try (var client = EtcdTestClient.connect(node(true).direct())) {
            for (int next = 0; next < setting.keys(); ) {
                TxnRequest.Builder batch = TxnRequest.newBuilder();
                for (; batch.getSuccessCount() < 128 && next < setting.keys(); next++) {
                    batch.addSuccessBuilder()
                            .getRequestPutBuilder()
                            .setKey(copyFromUtf8(PREFIX + next % 10 + "/" + next))
                            .setValue(
                                    copyFromUtf8(String.valueOf(100_000 + next).repeat(25)));
                }
                client.txn(batch.build());
            }
        }
    }

    /** Waits until a node has the role. An earlier load may have caused an election. */
    private Node node(boolean leader) {
        return await().atMost(ProcessCluster.BOUND)
                .ignoreExceptions()
                .until(() -> find(leader), node -> true);
    }

    private Node find(boolean leader) throws Exception {
        for (Node node : nodes) {
            try (var client = EtcdTestClient.connect(node.direct())) {
                StatusResponse status = client.status();
                if (status.getLeader() != 0
                        && leader == (status.getLeader() == status.getHeader().getMemberId())) {
                    return node;
                }
            }
        }
        throw new IllegalStateException("no leader");
    }

    private void run(Load load) throws Exception {
        Node node = node(setting.atLeader());
        try (var witness = EtcdTestClient.connect(node.direct());
                StoreClient store = setting.api().connect(node.linked())) {
            long term = witness.status().getRaftTerm();
            Bystander bystander = new Bystander(store, "lock-" + load, () -> checkStatus(witness));
            List<String> firstRows = new ArrayList<>();
            long start = System.nanoTime();
            Ended job;
            try (Running heavy = heavy(load, node).capture(directory, load.name())) {
                watch(load, heavy, firstRows);
                job = heavy.outcome();
            } finally {
                bystander.stop();
            }
            int first = Collections.frequency(firstRows, HEAVY_HOST);
            System.out.printf(
                    Locale.ROOT,
                    "%-6s %-10s %s %7.1f %8s  %s%n",
                    raftd == null ? "etcd" : "raftd",
                    load,
                    bystander.waits(),
                    (System.nanoTime() - start) / 1e9,
                    load == Load.RESTORE ? "-" : job.err().lines().count(),
                    raftd == null ? "-" : first + " of " + firstRows.size());
            bystander.failures().forEach(failure -> fail(load, failure));
            expect(
                    load,
                    () -> assertThat(job.exit())
                            .as("the exit after %s", job.err())
                            .isZero());
            expect(
                    load,
                    () -> assertThat(witness.status().getRaftTerm()).as("term").isEqualTo(term));
            // A deletion is one small request, and a restore also has phases without traffic.
            int needed = switch (load) {
                case DELETION -> 0;
                case RESTORE -> 1;
                default -> (firstRows.size() + 1) / 2;
            };
            if (raftd != null && first < needed) {
                fail(load, "the first rows of raftctl clients are " + firstRows);
            }
        }
    }

    /** Lets the load last its time, and notes who leads {@code raftctl clients} meanwhile. */
    private void watch(Load load, Running heavy, List<String> firstRows) throws Exception {
        Process process = heavy.process();
        await().atMost(PATIENCE)
                .until(() ->
                        load == Load.RESTORE || !heavy.output().isEmpty() || !process.isAlive());
        BooleanSupplier lasts = TestRun.during(Duration.ofMinutes(1));
        await().atMost(PATIENCE).until(() -> {
            if (raftd != null && process.isAlive()) {
                firstRows.add(firstClient(raftd));
            }
            return !lasts.getAsBoolean() && !(load == Load.RESTORE && process.isAlive());
        });
        process.getOutputStream().close();
    }

    /** The loads of connections bypass the relay, which would run out of files first. */
    private Subprocess heavy(Load load, Node node) {
        boolean connects = load == Load.RECONNECTS || load == Load.LEAK;
        Subprocess command = raftd != null && load == Load.RESTORE
                ? raftctl(raftd, "snapshot", "restore", "a.snap", "--prefix", PREFIX, "--yes")
                : Subprocess.of(Subprocess.java(HeavyClient.class, "-Xmx1g"))
                        .with(load.name(), setting.api().name())
                        .with((connects ? node.direct() : node.linked()).toString())
                        .with(String.valueOf(load == Load.LEAK ? LEAK : WAVE));
        return command.env("LD_PRELOAD", otherHost).within(PATIENCE);
    }

    private Subprocess raftctl(ProcessCluster cluster, String... words) {
        return Subprocess.of(CHECKOUT.resolve("raftctl/bin/raftctl").toString())
                .with(words)
                .env(cluster.environment())
                .in(directory)
                .within(PATIENCE);
    }

    /** Runs this checkout's raftctl inside the test, because a process costs more than the verb. */
    private static Ended look(ProcessCluster cluster, String verb) {
        return CHECKOUT.equals(Launchers.ROOT)
                ? cluster.inside(verb, "-o", "json")
                : Launchers.raftctl(CHECKOUT, cluster.environment(), List.of(verb, "-o", "json"));
    }

    private static String firstClient(ProcessCluster cluster) {
        Ended clients = look(cluster, "clients");
        if (clients.exit() != 0) {
            return "exit " + clients.exit();
        }
        JsonArray rows = json(clients).getAsJsonArray("clients");
        return rows.get(0).getAsJsonObject().get("hosts").toString().replaceAll("[\\[\\]\"]", "");
    }

    private static JsonObject json(Ended ended) {
        assertThat(ended.exit()).as(ended.err()).isZero();
        return JsonParser.parseString(ended.out()).getAsJsonObject();
    }

    /**
     * A node may be busy, lag or answer late, but all of them run, and the cluster has its quorum.
     */
    private void checkStatus(EtcdTestClient witness) throws Exception {
        if (raftd == null) {
            assertThat(witness.status().getLeader()).as("the leader").isNotZero();
            return;
        }
        JsonObject status = json(look(raftd, "status"));
        String reasons = status.get("reasons").toString();
        assertThat(status.get("health").getAsString()).as(reasons).isNotEqualTo("unavailable");
        assertThat(reasons).doesNotContain("is unreachable", "\"cut_off\"");
    }

    /** Records a failure instead of throwing it, so that one run shows them all. */
    private void expect(Load load, Executable step) {
        try {
            step.execute();
        } catch (Throwable e) {
            fail(load, e.toString());
        }
    }

    private void fail(Load load, String message) {
        String text = message.replaceAll("\\s+", " ");
        int length = text.length();
        String brief = length < 600
                ? text
                : text.substring(0, 200) + " ... " + text.substring(length - 400);
        System.out.println("  FAILED: " + brief);
        failures.add(load + ": " + brief);
    }
}
