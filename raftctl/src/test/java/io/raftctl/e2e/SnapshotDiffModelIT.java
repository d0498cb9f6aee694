package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.HeldLease;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnOutcome;
import io.raftd.client.api.TxnRequest;
import io.raftd.fixture.Sample;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares {@code snapshot diff} with a model while clients write. The model replays their writes
 * on a sorted map, up to the revisions that the diff names. Its strings have a char for each byte.
 */
@Tag(Sample.TAG)
@Tag("gate")
class SnapshotDiffModelIT {
    private static final String LETTERS = "\0 az\u0080\u00ff";
    private static final List<String> PREFIXES = List.of("", "a", " ");
    private static final Duration HOUR = Duration.ofHours(1);

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    Path temp;

    /** The writes, by the revision that each has made. */
    private final Map<Long, List<Write>> log = new ConcurrentHashMap<>();

    private record Value(String text, long lease) {}

    private record Write(TxnOp op, Consumer<NavigableMap<String, Value>> effect) {}

    private record Row(
            String type,
            String key,
            @Nullable String before,
            @Nullable String after) {}

    @Test
    void diffAgreesWithTheModel() {
        daemons.bootstrap(1);
        List<JsonObject> diffs = new ArrayList<>();
        try (RaftdClient client = RaftdClient.connect(daemons.reach(ProcessCluster.BOUND))) {
            // These fill a page between the random keys, so that a diff reads the cluster twice.
            for (int i = 0; i < 5; i++) {
                write(client, List.of(put("m" + i, "m".repeat(1 << 20), 0)));
            }
            for (int seed = 1; seed <= Sample.of(2, 10); seed++) {
                diffs.addAll(round(client, seed));
            }
        }
        Set<String> types = new HashSet<>();
        for (JsonObject diff : diffs) {
            check(diff).forEach(row -> types.add(row.type));
        }
        assertThat(types).containsExactlyInAnyOrder("added", "changed", "deleted");
    }

    private List<JsonObject> round(RaftdClient client, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        AtomicBoolean stop = new AtomicBoolean();
        List<CompletableFuture<?>> writers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            SplittableRandom own = random.split();
            writers.add(CompletableFuture.runAsync(
                    () -> writeUntil(stop, client, own), task -> new Thread(task).start()));
        }
        try (HeldLease lease = client.lease(HOUR)) {
            write(
                    client,
                    List.of(put("leased", "1", lease.id()), put(key(random), "1", lease.id())));
            String a = save("a");
            lease.release().join();
            String b = save("b");
            String prefix = "--prefix=" + PREFIXES.get(random.nextInt(PREFIXES.size()));
            return List.of(
                    daemons.look("snapshot", "diff", a, b),
                    daemons.look("snapshot", "diff", b, a, prefix),
                    daemons.look("snapshot", "diff", a),
                    daemons.look("snapshot", "diff", b, prefix));
        } finally {
            stop.set(true);
            writers.forEach(CompletableFuture::join);
        }
    }

    private String save(String name) {
        String file = temp.resolve(name).toString();
        daemons.look("snapshot", "save", file, "--overwrite");
        return file;
    }

    private void writeUntil(AtomicBoolean stop, RaftdClient client, SplittableRandom random) {
        while (!stop.get()) {
            String key = key(random);
            String value = text(random, random.nextInt(2));
            write(
                    client,
                    switch (random.nextInt(12)) {
                        case 0 -> List.of(deletePrefix(key));
                        case 1, 2 -> List.of(delete(key));
                        case 3 -> List.of(expiring(key, value));
                        case 4, 5 -> List.of(put(key, value, 0), put(key + "a", value, 0));
                        case 6 -> List.of(delete(key), put(key + "\0", value, 0));
                        default -> List.of(put(key, value, 0));
                    });
        }
    }

    private void write(RaftdClient client, List<Write> writes) {
        TxnOp[] ops = writes.stream().map(Write::op).toArray(TxnOp[]::new);
        TxnOutcome outcome = client.txn(TxnRequest.of(ops));
        if (outcome.deleted() > 0 || ops[ops.length - 1] instanceof TxnOp.Write) {
            assertThat(log.put(outcome.revision(), writes)).isNull();
        }
    }

    private static Write put(String key, String value, long lease) {
        TxnOp.Write put = TxnOp.put(bytes(key), bytes(value));
        return new Write(
                lease == 0 ? put : put.lease(lease),
                keys -> keys.put(key, new Value(value, lease)));
    }

    /** The key outlives the test, so the model needs no lease for it. */
    private static Write expiring(String key, String value) {
        return new Write(TxnOp.put(bytes(key), bytes(value)).ttl(HOUR), put(key, value, 0).effect);
    }

    private static Write delete(String key) {
        return new Write(TxnOp.delete(Keys.of(bytes(key))), keys -> keys.remove(key));
    }

    private static Write deletePrefix(String prefix) {
        return new Write(
                TxnOp.delete(Keys.prefix(bytes(prefix))),
                keys -> keys.keySet().removeIf(key -> key.startsWith(prefix)));
    }

    /** A revision that no client's write has made is the end of a round's lease. */
    private NavigableMap<String, Value> model(JsonObject diff, String side) {
        NavigableMap<String, Value> keys = new TreeMap<>();
        long last = diff.getAsJsonObject(side).get("revision").getAsLong();
        // The start of the history takes revision 1.
        for (long revision = 2; revision <= last; revision++) {
            List<Write> writes = log.get(revision);
            if (writes == null) {
                assertThat(keys.values().removeIf(value -> value.lease != 0))
                        .as("the end of a lease at revision %d", revision)
                        .isTrue();
            } else {
                writes.forEach(write -> write.effect.accept(keys));
            }
        }
        keys.keySet().removeIf(key -> !key.startsWith(diff.get("prefix").getAsString()));
        return keys;
    }

    private List<Row> check(JsonObject diff) {
        Map<String, Value> before = model(diff, "before");
        Map<String, Value> after = model(diff, "after");
        Set<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        List<Row> expected = new ArrayList<>();
        for (String key : keys) {
            Value old = before.get(key);
            Value now = after.get(key);
            if (old == null) {
                expected.add(new Row("added", key, null, Objects.requireNonNull(now).text));
            } else if (now == null) {
                expected.add(new Row("deleted", key, old.text, null));
            } else if (!old.text.equals(now.text)) {
                expected.add(new Row("changed", key, old.text, now.text));
            }
        }
        assertThat(diff.getAsJsonArray("differences").asList())
                .as("from %s to %s", diff.get("before"), diff.get("after"))
                .map(element -> row(element.getAsJsonObject()))
                .isEqualTo(expected);
        for (String type : List.of("added", "changed", "deleted")) {
            assertThat(expected)
                    .filteredOn(row -> row.type.equals(type))
                    .hasSize(diff.get(type).getAsInt());
        }
        assertThat(diff.get("unchanged").getAsInt()).isEqualTo(keys.size() - expected.size());
        return expected;
    }

    private static Row row(JsonObject json) {
        return new Row(
                json.get("type").getAsString(),
                decode(json.get("keyBase64")),
                value(json.get("before")),
                value(json.get("after")));
    }

    private static @Nullable String value(JsonElement side) {
        return side.isJsonNull() ? null : decode(side.getAsJsonObject().get("valueBase64"));
    }

    private static String decode(JsonElement base64) {
        return new String(
                Base64.getDecoder().decode(base64.getAsString()), StandardCharsets.ISO_8859_1);
    }

    private static String key(SplittableRandom random) {
        return text(random, 1 + random.nextInt(3));
    }

    private static String text(SplittableRandom random, int length) {
        StringBuilder text = new StringBuilder();
        random.ints(length, 0, LETTERS.length()).forEach(i -> text.append(LETTERS.charAt(i)));
        return text.toString();
    }

    private static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
