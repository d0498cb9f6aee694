import com.google.protobuf.ByteString;
import io.raftd.etcd.grpc.GrpcClient;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.StatusRequest;
import io.raftd.etcd.wire.StatusResponse;
import io.raftd.protocol.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Puts the same gRPC load on the leaders of a raftd cluster and an etcd cluster, in turns. The
 * script {@code grpc} starts both clusters and runs this file.
 */
final class GrpcLoad {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int KEYS = 100_000;
    private static final ByteString VALUE = ByteString.copyFromUtf8("v".repeat(256));

    private record Workload(String title, boolean writes, int inFlight) {}

    private static final Workload ONE_PUT = new Workload("put, 1 in flight", true, 1);
    private static final Workload PUTS = new Workload("put, 64 in flight", true, 64);
    private static final Workload GETS = new Workload("get, 64 in flight", false, 64);

    private record Figures(double perSecond, double p50Us, double p99Us) {}

    private final GrpcClient client;
    private final Map<Workload, List<Figures>> results = new HashMap<>();
    private final AtomicInteger puts = new AtomicInteger();

    private GrpcLoad(GrpcClient client) {
        this.client = client;
    }

    /**
     * Takes raftd's endpoints, etcd's endpoints, the rounds, and the seconds of a load and of the
     * warm-up.
     */
    public static void main(String[] arguments) throws InterruptedException {
        try (GrpcClient ours = leader(arguments[0]);
                GrpcClient theirs = leader(arguments[1])) {
            compare(
                    new GrpcLoad(ours),
                    new GrpcLoad(theirs),
                    Integer.parseInt(arguments[2]),
                    Integer.parseInt(arguments[3]),
                    Integer.parseInt(arguments[4]));
        } catch (IOException | ExecutionException | TimeoutException e) {
            System.err.println("grpc: a load failed: " + e);
            // The script grpc passes on this exit code.
            System.exit(1);
        }
    }

    private static void compare(GrpcLoad raftd, GrpcLoad etcd, int rounds, int seconds, int warmup)
            throws InterruptedException, ExecutionException, TimeoutException {
        List<GrpcLoad> sides = Arrays.asList(etcd, raftd);
        System.err.println("grpc: warming up");
        for (GrpcLoad side : sides) {
            for (Workload workload :
                    List.of(PUTS, GETS, ONE_PUT, PUTS, GETS, ONE_PUT, PUTS, PUTS)) {
                side.run(workload, warmup / 8.0);
            }
        }
        for (int round = 1; round <= rounds; round++) {
            System.err.println("grpc: round " + round + " of " + rounds);
            for (Workload workload : List.of(ONE_PUT, PUTS, GETS)) {
                for (GrpcLoad side : sides) {
                    side.results
                            .computeIfAbsent(workload, unused -> new ArrayList<>())
                            .add(side.run(workload, seconds));
                }
            }
            Collections.reverse(sides);
        }
        System.out.printf(
                "%-28s%10s%10s%8s%n", "medians of " + rounds + " rounds", "raftd", "etcd", "ratio");
        raftd.row(etcd, ONE_PUT, "op/s", Figures::perSecond);
        double latency = raftd.row(etcd, ONE_PUT, "p50 us", Figures::p50Us);
        double writes = raftd.row(etcd, PUTS, "op/s", Figures::perSecond);
        raftd.row(etcd, PUTS, "p99 us", Figures::p99Us);
        raftd.row(etcd, GETS, "op/s", Figures::perSecond);
        System.out.println("\nat least 4 times etcd's writes at 64 in flight: "
                + (writes >= 4 ? "met" : "NOT met"));
        System.out.println("at most half of etcd's latency at 1 in flight: "
                + (latency <= 0.5 ? "met" : "NOT met"));
    }

    private static GrpcClient leader(String endpoints) throws IOException, InterruptedException {
        for (Endpoint endpoint : Endpoint.parseList(endpoints)) {
            GrpcClient client = GrpcClient.connect(endpoint, null, TIMEOUT);
            StatusResponse status = client.call(
                    "/etcdserverpb.Maintenance/Status",
                    StatusRequest.getDefaultInstance(),
                    StatusResponse.parser());
            if (status.getLeader() == status.getHeader().getMemberId()) {
                return client;
            }
            client.close();
        }
        throw new IOException("none of " + endpoints + " is the leader");
    }

    /** Prints a figure of both sides. Returns the median of the rounds' ratios. */
    private double row(
            GrpcLoad other, Workload workload, String unit, ToDoubleFunction<Figures> figure) {
        double[] ours = results.get(workload).stream().mapToDouble(figure).toArray();
        double[] theirs =
                other.results.get(workload).stream().mapToDouble(figure).toArray();
        double ratio = median(IntStream.range(0, ours.length)
                .mapToDouble(i -> ours[i] / theirs[i])
                .toArray());
        System.out.printf(
                Locale.ROOT,
                "%-28s%10.0f%10.0f%8.2f%n",
                workload.title + ", " + unit,
                median(ours),
                median(theirs),
                ratio);
        return ratio;
    }

    private static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private Figures run(Workload workload, double seconds)
            throws InterruptedException, ExecutionException, TimeoutException {
        Histogram latencies = new Histogram(3);
        long start = System.nanoTime();
        CompletableFuture<?>[] callers = new CompletableFuture<?>[workload.inFlight];
        for (int i = 0; i < callers.length; i++) {
            callers[i] = new CompletableFuture<>();
            repeat(workload, start + (long) (seconds * 1e9), latencies, callers[i]);
        }
        CompletableFuture.allOf(callers)
                .get((long) seconds + TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        return new Figures(
                latencies.getTotalCount() * 1e9 / (System.nanoTime() - start),
                latencies.getValueAtPercentile(50) / 1e3,
                latencies.getValueAtPercentile(99) / 1e3);
    }

    /** Makes one call after another until the time {@code end}. */
    private void repeat(
            Workload workload, long end, Histogram latencies, CompletableFuture<?> done) {
        long start = System.nanoTime();
        (workload.writes ? put() : get()).whenComplete((response, failure) -> {
            long now = System.nanoTime();
            synchronized (latencies) {
                latencies.recordValue(now - start);
            }
            if (failure != null) {
                done.completeExceptionally(failure);
            } else if (now - end >= 0) {
                done.complete(null);
            } else {
                repeat(workload, end, latencies, done);
            }
        });
    }

    private CompletableFuture<?> put() {
        return client.callAsync(
                "/etcdserverpb.KV/Put",
                PutRequest.newBuilder()
                        .setKey(key(puts.getAndIncrement()))
                        .setValue(VALUE)
                        .build(),
                PutResponse.parser());
    }

    /** Reads a written key linearizably, and checks its value. */
    private CompletableFuture<?> get() {
        ByteString key = key(ThreadLocalRandom.current().nextInt(puts.get()));
        return client.callAsync(
                        "/etcdserverpb.KV/Range",
                        RangeRequest.newBuilder().setKey(key).build(),
                        RangeResponse.parser())
                .thenAccept(found -> {
                    if (found.getKvsCount() != 1 || !found.getKvs(0).getValue().equals(VALUE)) {
                        throw new IllegalStateException("wrong value of " + key.toStringUtf8());
                    }
                });
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("bench/" + number % KEYS);
    }
}
