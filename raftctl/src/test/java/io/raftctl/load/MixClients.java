package io.raftctl.load;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftctl.sizes.SizedCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.raftctl.e2e.ProcessCluster;
import io.raftctl.load.Mix.Crowd;
import io.raftctl.load.StoreClient.Api;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LeaseGrantResponse;
import io.raftd.etcd.wire.LeaseTimeToLiveRequest;
import io.raftd.etcd.wire.LeaseTimeToLiveResponse;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.protocol.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.function.Executable;

/**
 * The clients of a {@link Mix}: its crowds, and modest clients beside them in each API, at the
 * leader and at a follower. They record their {@link Waits} under the names of their kinds.
 */
final class MixClients implements AutoCloseable {
    static final String SMALL_WRITE = "small write";
    static final String STEADY_WRITE = "steady write after a large one";
    static final String READ = "read";
    static final String RENEWAL = "renewal";
    static final String DEAD_LEASE = "end of a lease";
    static final int DEAD_LEASE_TTL_SECONDS = 2;
    private static final Duration AFTER_A_REFUSAL = Duration.ofSeconds(2);
    private static final Duration GRANTS_EVERY = Duration.ofMillis(50);

    private final Mix mix;
    private final Function<String, Endpoint> addresses;
    private final Waits waits;

    /** Has a thread for each client that waits for its answers. After the end, it drops tasks. */
    private final ScheduledExecutorService threads =
            new ScheduledThreadPoolExecutor(24, new ThreadPoolExecutor.DiscardPolicy());

    private final List<Closeable> connections = new ArrayList<>();
    private final List<Runnable> starts = new ArrayList<>();
    private final Map<String, Throwable> failures = new ConcurrentHashMap<>();

    MixClients(Mix mix, Function<String, Endpoint> addresses) {
        this.mix = mix;
        this.addresses = addresses;
        waits = new Waits(mix.crowdBytes());
    }

    /** Connects all clients and takes their locks, but sends no load yet. */
    void connect(ProcessCluster cluster) throws Exception {
        mix.fleet().leaveBehind(openEtcd("n1"));
        for (Crowd crowd : mix.crowds()) {
            String kind = "crowd " + (mix.crowds().indexOf(crowd) + 1);
            for (int i = 0; i < crowd.clients(); i++) {
                StoreClient client = open(crowd.api(), crowd.node());
                for (int write = 0; write < crowd.inFlight(); write++) {
                    starts.add(() -> keepWriting(kind, client, crowd));
                }
            }
        }
        String follower = mix.crowds().stream()
                .map(Crowd::node)
                .reduce("n2", (chosen, node) -> node.equals("n1") ? chosen : node);
        addModestClients(Api.NATIVE, "n1", "native");
        addModestClients(Api.ETCD, "n1", "leader");
        addModestClients(Api.ETCD, follower, "follower");
        addImpatientClient("n1", "leader");
        addImpatientClient(follower, "follower");
        addSteadyClient(follower);
        addDeadHolders(follower);
        repeat("status", Duration.ofSeconds(2), timed("status", 0, () -> checkStatus(cluster)));
    }

    private StoreClient open(Api api, String node) throws Exception {
        StoreClient client = api.connect(addresses.apply(node));
        connections.add(client);
        client.list("none");
        return client;
    }

    private EtcdTestClient openEtcd(String node) throws Exception {
        var client = new EtcdTestClient(GrpcClient.connect(addresses.apply(node), null, PATIENCE));
        connections.add(client::close);
        return client;
    }

    private void addModestClients(Api api, String node, String place) throws Exception {
        StoreClient client = open(api, node);
        StoreClient uploader = open(api, node);
        repeatTimed(RENEWAL + ", " + place, 0, client.lock("lock-" + place));
        repeatTimed(READ + ", " + place, 0, () -> client.list("small"));
        repeatTimed(SMALL_WRITE + ", " + place, 10, () -> client.put("small", 10));
        String large = "large write, " + place;
        Executable upload = timed(large, mix.largest(), () -> uploader.put("large", mix.largest()));
        repeat(large, Duration.ofSeconds(3), () -> unlessRefused(upload));
    }

    /** Adds a client that cancels a large write, which must not hold up its next one. */
    private void addImpatientClient(String node, String place) throws Exception {
        EtcdTestClient client = openEtcd(node);
        PutRequest large = PutRequest.newBuilder()
                .setKey(copyFromUtf8("cancelled"))
                .setValue(ByteString.copyFrom(new byte[mix.largest()]))
                .build();
        String kind = SMALL_WRITE + " after a cancellation, " + place;
        repeat(kind, Duration.ofSeconds(3), () -> {
            Waits.Request cancelled = waits.send("cancelled write", mix.largest());
            try (var call = client.grpc().stream("/etcdserverpb.KV/Put", PutResponse.parser())) {
                call.send(large);
                call.halfClose();
                call.next(Duration.ofMillis(300));
                cancelled.finish();
            } catch (GrpcException e) {
                if (e.status().code() != RpcCode.DEADLINE_EXCEEDED && !mayBeRefused(e)) {
                    throw e;
                }
            } finally {
                cancelled.forget();
            }
            unlessRefused(timed(kind, 10, () -> client.put("small", 10)));
        });
    }

    /** Adds a client that never pauses, and whose small writes must recover from one large one. */
    private void addSteadyClient(String node) throws Exception {
        StoreClient client = open(Api.ETCD, node);
        AtomicBoolean recovered = new AtomicBoolean();
        starts.add(() -> send("steady client's large write", client, mix.largest())
                .whenComplete((done, failure) -> recovered.set(true)));
        repeat(STEADY_WRITE, Duration.ofMillis(100), () -> {
            send(recovered.get() ? STEADY_WRITE : "steady write behind a large one", client, 10);
        });
    }

    private void addDeadHolders(String node) throws Exception {
        EtcdTestClient many = openEtcd(node);
        LeaseGrantRequest grant =
                LeaseGrantRequest.newBuilder().setTTL(DEAD_LEASE_TTL_SECONDS).build();
        repeat("grant", GRANTS_EVERY, () -> {
            for (long i = mix.leasesPerSecond() * GRANTS_EVERY.toMillis() / 1000; i > 0; i--) {
                many.grpc()
                        .callAsync(
                                "/etcdserverpb.Lease/LeaseGrant",
                                grant,
                                LeaseGrantResponse.parser())
                        .whenComplete((granted, failure) -> {
                            if (failure != null && !mayBeRefused(failure)) {
                                failures.putIfAbsent("grant", failure);
                            }
                        });
            }
        });
        EtcdTestClient one = openEtcd("n1");
        repeat(DEAD_LEASE, Bystander.PAUSE, () -> {
            long lease = one.grant(0, DEAD_LEASE_TTL_SECONDS).getID();
            timed(DEAD_LEASE, 0, () -> await().atMost(PATIENCE).until(() -> isGone(one, lease)))
                    .execute();
        });
    }

    private static boolean isGone(EtcdTestClient client, long lease) throws Exception {
        return client.grpc()
                        .call(
                                "/etcdserverpb.Lease/LeaseTimeToLive",
                                LeaseTimeToLiveRequest.newBuilder().setID(lease).build(),
                                LeaseTimeToLiveResponse.parser())
                        .getTTL()
                < 0;
    }

    private static void checkStatus(ProcessCluster cluster) {
        JsonObject status = JsonParser.parseString(
                        cluster.inside("status", "--timeout", "10s", "-o", "json")
                                .out())
                .getAsJsonObject();
        String reasons = status.get("reasons").toString();
        assertThat(status.get("health").getAsString()).as(reasons).isNotEqualTo("unavailable");
        assertThat(reasons).doesNotContain("is unreachable", "\"cut_off\"");
    }

    private void keepWriting(String kind, StoreClient client, Crowd crowd) {
        send(kind, client, crowd.valueBytes()).whenComplete((done, failure) -> {
            long pause = failure == null ? 0 : AFTER_A_REFUSAL.toMillis();
            threads.schedule(() -> keepWriting(kind, client, crowd), pause, TimeUnit.MILLISECONDS);
        });
    }

    private CompletableFuture<?> send(String kind, StoreClient client, int bytes) {
        Waits.Request write = waits.send(kind, bytes);
        return client.putAsync(kind, bytes).whenComplete((done, failure) -> {
            if (failure == null) {
                write.finish();
            } else {
                write.forget();
                if (!mayBeRefused(failure)) {
                    failures.putIfAbsent(kind, failure);
                }
            }
        });
    }

    private void unlessRefused(Executable write) throws Throwable {
        try {
            write.execute();
        } catch (GrpcException e) {
            if (!mayBeRefused(e)) {
                throw e;
            }
        }
    }

    /** A flood fills the memory for writes. Only a client that has little in flight finds space. */
    private boolean mayBeRefused(Throwable failure) {
        String text = failure.toString();
        return mix.crowds().stream().anyMatch(Crowd::isFlood)
                && (text.contains("too many requests") || text.contains("is arriving too slowly"));
    }

    private Executable timed(String kind, int bytes, Executable action) {
        return () -> {
            Waits.Request request = waits.send(kind, bytes);
            try {
                action.execute();
                request.finish();
            } finally {
                request.forget();
            }
        };
    }

    private void repeatTimed(String kind, int bytes, Executable action) {
        repeat(kind, Bystander.PAUSE, timed(kind, bytes, action));
    }

    private void repeat(String kind, Duration pause, Executable action) {
        Runnable step = () -> {
            try {
                action.execute();
            } catch (Throwable e) {
                failures.putIfAbsent(kind, e);
            }
        };
        starts.add(() -> threads.scheduleWithFixedDelay(
                step, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS));
    }

    void start() {
        starts.forEach(Runnable::run);
    }

    Waits waits() {
        return waits;
    }

    /** Returns the first failure of each kind of client. */
    Map<String, Throwable> failures() {
        return new TreeMap<>(failures);
    }

    /** Cuts off the pending requests, which then fail. */
    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (Closeable connection : connections) {
            connection.close();
        }
    }
}
