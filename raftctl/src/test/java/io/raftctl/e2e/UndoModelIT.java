package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import io.raftd.testing.TestRun;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Compares {@code raftctl undo} with a simple model, for the seeded writes of concurrent clients.
 * The model keeps a stack of states for each key, and pops those that the mistake has left on top.
 */
@Tag("smoke")
class UndoModelIT {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final int WRITERS = 3;
    private static final int KEYS = 24;

    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    /** A write that has taken effect. A null value deletes all keys that begin with {@code key}. */
    private record Write(
            long index, int writer, String key, @Nullable String value) {}

    @Test
    void agreesWithTheModel() {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        for (int seed = 1; seed <= TestRun.scaled(6); seed++) {
            check(seed);
        }
    }

    private void check(int seed) {
        Random random = new Random(seed);
        String root = "s" + seed + "/";
        List<Write> log = IntStream.range(0, WRITERS)
                .mapToObj(writer -> CompletableFuture.supplyAsync(
                        () -> write(root, writer, new Random(31L * seed + writer)),
                        job -> new Thread(job).start()))
                .toList()
                .stream()
                .flatMap(writes -> writes.join().stream())
                .sorted(Comparator.comparingLong(Write::index))
                .toList();
        Write first = log.get(log.size() / 3 + random.nextInt(log.size() / 3));
        long to = log.get(log.size() - 1 - random.nextInt(log.size() / 4)).index;
        boolean oneWriter = random.nextBoolean();
        String prefix = root + (random.nextInt(3) == 0 ? "1" : "");
        List<String> undo = new ArrayList<>(
                List.of("undo", "--index", first.index + ".." + to, "--prefix", prefix, "--yes"));
        if (oneWriter) {
            undo.addAll(List.of("--by", session(first.index)));
        }
        Map<String, String> before = scan(root);
        assertThat(before).isEqualTo(model(log, (write, key) -> false));
        if (seed % 2 == 0) {
            String revision =
                    cluster.look("kv", "put", "mark", "").get("revision").getAsString();
            cluster.look("kv", "compact", revision, "--yes");
        }

        Map<String, String> expected = model(
                log,
                (write, key) -> write.index >= first.index
                        && write.index <= to
                        && (!oneWriter || write.writer == first.writer)
                        && key.startsWith(prefix));
        if (expected.equals(before)) {
            // Whether later writes are the reason decides the exit code; see RestoreModelTest.
            assertThat(cluster.inside(undo.toArray(String[]::new)).exit()).isIn(0, 6);
            assertThat(scan(root)).as("seed %d: %s", seed, undo).isEqualTo(before);
            return;
        }

        JsonObject done = cluster.look(undo.toArray(String[]::new));

        assertThat(scan(root)).as("seed %d: %s", seed, undo).isEqualTo(expected);
        assertThat(cluster.look(undo.toArray(String[]::new)).get("changed").getAsBoolean())
                .isFalse();
        List<String> inverse = new ArrayList<>();
        done.getAsJsonArray("inverse").forEach(word -> inverse.add(word.getAsString()));
        inverse.add("--yes");
        cluster.look(inverse.toArray(String[]::new));
        assertThat(scan(root)).as("seed %d: %s", seed, inverse).isEqualTo(before);
    }

    private String session(long index) {
        return cluster.look("log", "show", "--from", "" + index, "--to", "" + index)
                .getAsJsonArray("entries")
                .get(0)
                .getAsJsonObject()
                .get("session")
                .getAsString();
    }

    private static Map<String, String> model(List<Write> log, BiPredicate<Write, String> undone) {
        Map<String, Deque<Write>> stacks = new TreeMap<>();
        for (Write write : log) {
            if (write.value != null) {
                stacks.computeIfAbsent(write.key, key -> new ArrayDeque<>()).push(write);
            }
            stacks.forEach((key, stack) -> {
                if (write.value == null
                        && key.startsWith(write.key)
                        && stack.element().value != null) {
                    stack.push(write);
                }
            });
        }
        Map<String, String> state = new TreeMap<>();
        stacks.forEach((key, stack) -> stack.stream()
                .dropWhile(write -> undone.test(write, key))
                .findFirst()
                .map(Write::value)
                .ifPresent(value -> state.put(key, value)));
        return state;
    }

    private List<Write> write(String root, int writer, Random random) {
        List<Write> writes = new ArrayList<>();
        try (ClusterClient client = cluster.client(BOUND)) {
            for (int i = 0; i < 25; i++) {
                Map<String, @Nullable String> ops = new TreeMap<>();
                if (random.nextInt(4) == 0) {
                    ops.put(root + random.nextInt(KEYS), null);
                } else {
                    random.ints(1 + random.nextInt(3), 0, KEYS)
                            .forEach(key -> ops.put(root + key, "v" + random.nextInt(4)));
                }
                long index = send(client, ops);
                ops.forEach((key, value) -> writes.add(new Write(index, writer, key, value)));
            }
        }
        return writes;
    }

    private static long send(ClusterClient client, Map<String, @Nullable String> ops) {
        Request.Builder request = Request.newBuilder().setTrace(true);
        ops.forEach((key, value) -> {
            Txn.Op.Builder op = request.getTxnBuilder().addThenBuilder();
            if (value == null) {
                op.getDeleteBuilder().setKeys(span(key));
            } else {
                op.getPutBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value));
            }
        });
        Outcome outcome = client.call(request.build(), ByteString.EMPTY);
        assertThat(outcome).matches(Outcome::ok);
        return outcome.response().getTraced().getIndex();
    }

    private static KeySpan.Builder span(String prefix) {
        return KeySpan.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setEnd(ByteString.copyFromUtf8(prefix + "~"));
    }

    private Map<String, String> scan(String prefix) {
        Request.Builder request = Request.newBuilder();
        request.getTxnBuilder().addThenBuilder().getRangeBuilder().setKeys(span(prefix));
        try (ClusterClient client = cluster.client(BOUND)) {
            return client
                    .call(request.build(), ByteString.EMPTY)
                    .response()
                    .getTxn()
                    .getResults(0)
                    .getItemsList()
                    .stream()
                    .collect(Collectors.toMap(
                            item -> item.getKey().toStringUtf8(),
                            item -> item.getValue().toStringUtf8()));
        }
    }
}
