package io.raftctl.storm;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftd.fixture.EtcdTestClient.BOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.util.ResourceLeakDetector;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.etcd.wire.LockRequest;
import io.raftd.etcd.wire.LockResponse;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.testing.TestRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Throws heavy requests at three nodes whose store is 95 % full, and pauses a follower now and
 * then. No node may end, the leader must stay, a plain client must be served, and a lock must stay
 * with its holder.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
class StormIT {

    static final String LOCK = "/v3lockpb.Lock/Lock";
    private static final Duration LENGTH = Duration.ofMinutes(15);
    private static final int CLIENTS = 4;
    private static final int VALUE_BYTES = 64 << 10;
    private static final long ROUNDS_PER_PAUSE = 20;
    private static final long PAUSED_ROUNDS = 6;
    private static final Duration ROUND = Duration.ofMillis(500);
    private static final Request STATUS =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    @RegisterExtension
    private final OperatedCluster cluster = new OperatedCluster();

    private final List<Endpoint> nodes = new ArrayList<>();
    private final CountDownLatch calm = new CountDownLatch(CLIENTS);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();

    /** Looking for leaked buffers would take half of the clients' time. */
    @BeforeAll
    static void sampleLeaks() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.SIMPLE);
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        outcomes.forEach((outcome, count) -> System.out.println(count + " x " + outcome));
    }

    static String[] heaps() {
        return System.getProperty("storm.heaps", "128m").split(",", -1);
    }

    @Tag("gate")
    @ParameterizedTest
    @MethodSource("heaps")
    void noKindOfRequestHurtsTheCluster(String heap) throws Exception {
        BooleanSupplier inTime = TestRun.during(LENGTH);
        run(
                heap,
                TestRun.seed(1),
                () -> inTime.getAsBoolean() && !missingSteps().isEmpty());
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("heaps")
    void noRequestHurtsTheCluster(String heap) throws Exception {
        run(heap, TestRun.freshSeed(), TestRun.during(LENGTH));
    }

    /** In a small heap, the queued transactions cannot all fit: that is what they are for. */
    private List<Storm.Step> missingSteps() {
        return Stream.of(Storm.Step.values())
                .filter(step -> outcomes.keySet().stream()
                        .noneMatch(outcome -> outcome.startsWith(
                                step + (step == Storm.Step.QUEUED_TRANSACTIONS ? ":" : ": ok"))))
                .toList();
    }

    private void run(String heap, long seed, BooleanSupplier goOn) throws Exception {
        cluster.bootstrap(3, node -> node.setVariable("RAFTD_JAVA_OPTS", "-Xmx" + heap));
        List<LiveNode> daemons = cluster.nodes().stream().map(cluster::get).toList();
        daemons.forEach(node -> nodes.add(Endpoint.parse(node.address())));
        try (ClusterClient plain = new ClusterClient(new ClientOptions(nodes, BOUND, BOUND))) {
            assertThat(plain.put(copyFromUtf8("plain"), copyFromUtf8("x")).ok()).isTrue();
            Status before = status(plain);
            int leader = cluster.nodes().indexOf(before.getLeader());
            LiveNode follower = daemons.get((leader + 1) % nodes.size());
            try (EtcdTestClient client = EtcdTestClient.connect(nodes.get(leader))) {
                for (long i = 0; i < before.getStateLimit() * 0.95 / (VALUE_BYTES + 140); i++) {
                    client.put("data/" + i, VALUE_BYTES);
                }
                client.grant(1, 60);
                client.grant(2, 60);
                LockResponse held = client.grpc().call(LOCK, lock(1), LockResponse.parser());
                var rival = client.grpc().stream(LOCK, LockResponse.parser());
                rival.send(lock(2));
                rival.halfClose();
                List<Future<?>> storms = startStorms(seed, goOn);
                for (long round = 1;
                        !calm.await(ROUND.toMillis(), TimeUnit.MILLISECONDS);
                        round++) {
                    Outcome put = plain.put(copyFromUtf8("plain"), copyFromUtf8("x"));
                    assertThat(put.code()).as(put.message()).isEqualTo(ErrorCode.OK);
                    assertThat(client.keepAlive(1).getTTL()).isPositive();
                    assertThat(client.keepAlive(2).getTTL()).isPositive();
                    assertThatThrownBy(
                                    () -> rival.next(Duration.ZERO), "the second Lock call waits")
                            .hasMessageStartingWith("no answer");
                    assertThat(daemons).allMatch(LiveNode::isAlive);
                    assertThat(client.status().getRaftTerm()).isEqualTo(before.getTerm());
                    for (Future<?> storm : storms) {
                        if (storm.isDone()) {
                            storm.get();
                        }
                    }
                    pauseOrResume(round, follower);
                }
                follower.resume();
                for (Future<?> storm : storms) {
                    storm.get();
                }
                assertThat(plain.get(held.getKey(), false).ok()).isTrue();
            }
            assertThat(missingSteps()).isEmpty();
            assertThat(status(plain).getTerm()).isEqualTo(before.getTerm());
            assertThat(daemons).allMatch(LiveNode::isAlive);
        }
    }

    private static Status status(ClusterClient client) {
        return client.call(STATUS, copyFromUtf8("")).response().getStatus();
    }

    /** Lets the follower stand still for the last rounds of each cycle. */
    private static void pauseOrResume(long round, LiveNode follower) {
        if (round % ROUNDS_PER_PAUSE == 0) {
            follower.resume();
        } else if ((round + PAUSED_ROUNDS) % ROUNDS_PER_PAUSE == 0) {
            follower.pause();
        }
    }

    static LockRequest lock(long lease) {
        return LockRequest.newBuilder()
                .setName(copyFromUtf8("job"))
                .setLease(lease)
                .build();
    }

    private List<Future<?>> startStorms(long seed, BooleanSupplier goOn) {
        List<Future<?>> storms = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            Storm storm = new Storm(nodes, new Random(seed + i), outcomes);
            storms.add(threads.submit(() -> {
                try {
                    while (goOn.getAsBoolean()) {
                        storm.step(missingSteps());
                    }
                } finally {
                    calm.countDown();
                }
                return null;
            }));
        }
        return storms;
    }
}
