package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Compares {@code kv du} and the short forms of {@code kv scan} with a model, over several pages.
 */
@Tag("smoke")
class KvDuIT {
    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    private final Map<String, String> keys = new TreeMap<>();

    @Test
    void sumsAgreeWithTheKeys() {
        cluster.bootstrap(1);
        try (RaftdClient client = RaftdClient.connect(cluster.reach(ProcessCluster.BOUND))) {
            Random random = new Random(1);
            for (int batch = 0; batch < 20; batch++) {
                Map<String, String> more = new HashMap<>();
                for (int i = 0; i < 100; i++) {
                    String path = random.ints(1 + random.nextInt(5), 0, 3)
                            .mapToObj(n -> "a/.".substring(n, n + 1))
                            .collect(Collectors.joining());
                    more.put(
                            i % 2 == 0 ? path : "a/" + random.nextInt() + "x".repeat(600) + path,
                            "v".repeat(random.nextInt(50)));
                }
                client.txn(TxnRequest.of(more.entrySet().stream()
                        .map(each -> TxnOp.put(each.getKey(), each.getValue()))
                        .toArray(TxnOp[]::new)));
                keys.putAll(more);
            }
        }
        for (String prefix : List.of("", "a", "a/", "//", "none")) {
            List<String> within =
                    keys.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
            assertThat(du(prefix)).isEqualTo(model(prefix, within));
            assertThat(cluster.look("kv", "scan", prefix, "--count-only")
                            .get("count")
                            .getAsInt())
                    .isEqualTo(within.size());
            assertThat(cluster.inside("kv", "scan", prefix, "--keys-only", "--no-headers")
                            .out()
                            .lines())
                    .isEqualTo(within);
        }
    }

    private Map<String, List<Long>> du(String prefix) {
        List<JsonObject> rows =
                cluster.look("kv", "du", prefix).getAsJsonArray("branches").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .toList();
        assertThat(rows).map(row -> -row.get("sizeBytes").getAsLong()).isSorted();
        return rows.stream()
                .collect(Collectors.toMap(
                        row -> row.get("prefix").getAsString(),
                        row -> List.of(
                                row.get("keys").getAsLong(),
                                row.get("sizeBytes").getAsLong())));
    }

    private Map<String, List<Long>> model(String prefix, List<String> within) {
        Map<String, List<Long>> sums = new HashMap<>();
        for (String key : within) {
            int slash = key.indexOf('/', prefix.length());
            sums.merge(
                    slash < 0 ? key : key.substring(0, slash + 1),
                    List.of(1L, (long) (key + keys.get(key)).length()),
                    (a, b) -> List.of(a.get(0) + b.get(0), a.get(1) + b.get(1)));
        }
        return sums;
    }
}
