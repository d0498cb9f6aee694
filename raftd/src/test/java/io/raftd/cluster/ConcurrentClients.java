package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftd.client.ClusterClient;
import io.raftd.history.Call;
import io.raftd.history.CallResult;
import io.raftd.history.History;
import io.raftd.history.Operation;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CompareAndSet;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.Written;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs random operations against a live cluster and records their history for a linearizability
 * check. Each client has its own thread and sends one request at a time. The clients share a few
 * keys and periodically switch to new keys.
 */
public final class ConcurrentClients implements AutoCloseable {
    private static final int CALLS_PER_KEY_SET = 2000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration FINAL_READ_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final Function<Duration, ClusterClient> connect;
    private final Path directory;
    private final History history = new History();
    private final List<CompletableFuture<Void>> clients = new ArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong unknown = new AtomicLong();
    private volatile boolean stopped;

    public ConcurrentClients(
            Function<Duration, ClusterClient> connect, Path directory, int clients, long seed) {
        this.connect = connect;
        this.directory = directory;
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 1; i <= clients; i++) {
            int number = i;
            SplittableRandom own = random.split();
            this.clients.add(CompletableFuture.runAsync(
                    () -> runClient(number, own), ConcurrentClients::inThread));
        }
    }

    private static void inThread(Runnable client) {
        Thread thread = new Thread(client, "client");
        thread.setDaemon(true);
        thread.start();
    }

    private void runClient(int number, SplittableRandom random) {
        String seen = null;
        try (ClusterClient client = connect.apply(REQUEST_TIMEOUT)) {
            while (!stopped) {
                Call call = next(random, seen);
                CallResult outcome = run(client, number, call);
                if (outcome instanceof CallResult.Found found) {
                    seen = found.value();
                }
            }
        }
    }

    /** Picks a random call with a unique value. {@code seen} is the value this client last read. */
    private Call next(SplittableRandom random, @Nullable String seen) {
        int number = calls.getAndIncrement();
        int keySet = number / CALLS_PER_KEY_SET;
        String key = "value-" + keySet + "-" + random.nextInt(3);
        return switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> Call.get(key);
            case 4, 5, 6 -> Call.put(key, "v" + number);
            case 7, 8 -> Call.compareAndSet(key, seen, "v" + number);
            case 9 -> Call.delete(key);
            case 10 -> Call.scan("value-" + keySet + "-", 2);
            case 11, 12 -> Call.get("counter-" + keySet);
            default -> Call.increment("counter-" + keySet, 1);
        };
    }

    /**
     * Sends a call and records it in the history. Returns null if the cluster did not execute the
     * call, or if the outcome is unknown.
     */
    private @Nullable CallResult run(ClusterClient client, int number, Call call) {
        int id = history.invoked(number, call, System.nanoTime());
        io.raftd.client.Outcome answer = send(client, call);
        long now = System.nanoTime();
        CallResult outcome = outcome(call, answer);
        if (outcome != null) {
            answered.incrementAndGet();
            history.returned(id, outcome, now);
        } else if (answer.code() == ErrorCode.UNKNOWN_OUTCOME) {
            unknown.incrementAndGet();
        } else {
            history.refused(id);
        }
        return outcome;
    }

    private static io.raftd.client.Outcome send(ClusterClient client, Call call) {
        ByteString key = ByteString.copyFromUtf8(call.key());
        ByteString argument = ByteString.copyFromUtf8(String.valueOf(call.argument()));
        return switch (call.kind()) {
            case GET -> client.get(key, false);
            case PUT -> client.put(key, argument);
            case DELETE -> client.delete(key);
            case INCREMENT -> client.increment(key, 1);
            case SCAN ->
                client.scan(Scan.newBuilder()
                        .setPrefix(key)
                        .setLimit(Integer.parseInt(argument.toStringUtf8()))
                        .build());
            case COMPARE_AND_SET -> {
                CompareAndSet.Builder expect = CompareAndSet.newBuilder().setKey(key);
                if (call.expected() == null) {
                    expect.setAbsent(true);
                } else {
                    expect.setValue(ByteString.copyFromUtf8(call.expected()));
                }
                yield client.compareAndSet(expect.build(), argument);
            }
            case RESTORE -> throw new IllegalStateException("unsupported call: " + call);
        };
    }

    private static @Nullable CallResult outcome(Call call, io.raftd.client.Outcome answer) {
        return switch (answer.code()) {
            case OK -> done(call, answer);
            case NOT_FOUND -> new CallResult.Found(null);
            case COMPARE_FAILED -> new CallResult.Failed();
            case UNKNOWN_OUTCOME, UNREACHABLE, NO_LEADER, NO_QUORUM, BUSY, NO_SPACE -> null;
            default -> throw new AssertionError(call + " ended with " + answer);
        };
    }

    private static CallResult done(Call call, io.raftd.client.Outcome answer) {
        Written written = answer.response().getWritten();
        return switch (call.kind()) {
            case GET -> new CallResult.Found(answer.body().toStringUtf8());
            case PUT, DELETE, COMPARE_AND_SET -> new CallResult.Written(written.getExisted());
            case INCREMENT -> new CallResult.Sum(written.getValue(), written.getExisted());
            case SCAN -> {
                List<CallResult.Pair> pairs = answer.response().getPage().getItemsList().stream()
                        .map(i -> new CallResult.Pair(
                                i.getKey().toStringUtf8(), i.getValue().toStringUtf8()))
                        .toList();
                yield new CallResult.Page(pairs, answer.response().getPage().getMore());
            }
            case RESTORE -> throw new IllegalStateException("unsupported call: " + call);
        };
    }

    public long answered() {
        return answered.get();
    }

    long unknown() {
        return unknown.get();
    }

    /** Waits until the given number of additional operations have completed. */
    public void awaitMore(int operations) {
        long wanted = answered.get() + operations;
        await().atMost(BOUND).until(() -> {
            checkAlive();
            return answered.get() >= wanted;
        });
    }

    /** Rethrows the exception of a failed client, if any. */
    public void checkAlive() {
        clients.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
    }

    /** Lets the clients run for {@code ms} milliseconds. Throws early if a client fails. */
    void runFor(long ms) throws InterruptedException, ExecutionException {
        try {
            CompletableFuture.anyOf(clients.toArray(CompletableFuture<?>[]::new))
                    .get(ms, TimeUnit.MILLISECONDS);
        } catch (TimeoutException stillRunning) {
            return;
        }
    }

    /** Stops the clients, reads every key to expose lost writes, and checks the history. */
    public void finish() {
        stopped = true;
        clients.forEach(CompletableFuture::join);
        List<String> keys = history.operations().stream()
                .map(Operation::call)
                .filter(call -> call.kind() != Call.Kind.SCAN)
                .map(Call::key)
                .distinct()
                .toList();
        try (ClusterClient client = connect.apply(FINAL_READ_TIMEOUT)) {
            for (String key : keys) {
                assertThat(run(client, 0, Call.get(key)))
                        .as("last read of %s", key)
                        .isNotNull();
            }
        }
        history.check();
    }

    /** Stops the clients and writes the history to a file, one line per call. */
    @Override
    public void close() throws IOException {
        stopped = true;
        CompletableFuture.allOf(clients.toArray(CompletableFuture<?>[]::new))
                .handle((done, failure) -> true)
                .join();
        Files.write(
                directory.resolve("history"),
                history.operations().stream().map(Operation::toString).toList());
    }
}
