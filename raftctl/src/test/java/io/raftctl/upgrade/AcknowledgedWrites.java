package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.e2e.ProcessCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Collects the acknowledged writes of {@link ClientLoad} programs, and checks that the cluster
 * applied each write exactly once.
 */
final class AcknowledgedWrites {
    private final Map<String, String> last = new HashMap<>();
    private final Map<String, String> shared = new HashMap<>();
    private final List<Long> sums = new ArrayList<>();

    /** Adds the output of one program. */
    void add(List<String> lines) {
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            String value = words[words.length - 1];
            if (words[0].equals("sum")) {
                sums.add(Long.parseLong(value));
            } else if (words[1].equals(ClientLoad.SHARED)) {
                assertThat(shared.put(words[2], value))
                        .as("only one write may replace the value %s", words[2])
                        .isNull();
            } else {
                last.put(words[1], value);
            }
        }
    }

    /**
     * Checks that each key holds the value last written to it. Each compare-and-set of the shared
     * key must have replaced the value that its predecessor wrote. The increments must have
     * returned 1, 2, 3 and so on, without gaps or repeats.
     */
    void check(ProcessCluster cluster) {
        Map<String, String> stored = new HashMap<>();
        cluster.succeed("kv", "scan", "-o", "jsonl").out().lines().forEach(line -> {
            JsonObject item = JsonParser.parseString(line).getAsJsonObject();
            stored.put(item.get("key").getAsString(), item.get("value").getAsString());
        });
        assertThat(stored)
                .as("last value of each key that has a single writer")
                .containsAllEntriesOf(last);
        assertThat(stored).containsEntry(ClientLoad.SHARED, endOfTheChain());
        assertThat(sums.stream().sorted())
                .as("results of the increments, each of which added 1")
                .isEqualTo(LongStream.rangeClosed(1, sums.size()).boxed().toList());
        assertThat(stored).containsEntry(ClientLoad.COUNT, Integer.toString(sums.size()));
    }

    /**
     * Returns the value that the shared key should hold. Finds that value by following the
     * successful compare-and-sets from each old value to the new value.
     */
    private String endOfTheChain() {
        String value = ClientLoad.ABSENT;
        Set<String> passed = new HashSet<>();
        while (shared.containsKey(value) && passed.add(value)) {
            value = shared.get(value);
        }
        assertThat(passed).as("values that were replaced").isEqualTo(shared.keySet());
        return value;
    }
}
