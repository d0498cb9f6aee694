package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.Ended;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A cluster of real raftd processes. Tests use these methods to run raftctl and clients against the
 * cluster.
 */
public interface ProcessCluster {
    Duration BOUND = Duration.ofSeconds(60);

    /** Returns the node addresses in the format of {@code --endpoints}. */
    String endpoints();

    /** Returns the environment variables with which raftctl reaches the cluster. */
    default Map<String, String> environment() {
        return Map.of("RAFTCTL_ENDPOINTS", endpoints());
    }

    default Ended ctl(String... words) {
        return Launchers.raftctl(environment(), List.of(words));
    }

    default Ended succeed(String... words) {
        return succeeded(ctl(words), words);
    }

    private static Ended succeeded(Ended ended, String... words) {
        assertThat(ended.exit())
                .as("exit code of %s: %s", List.of(words), ended)
                .isZero();
        return ended;
    }

    /** Runs a command with {@code -o json}, asserts success and returns the parsed output. */
    default JsonObject json(String... words) {
        return document(succeed(more(words, "-o", "json")));
    }

    private static JsonObject document(Ended ended) {
        assertThat(ended.out()).as(ended.err()).isNotBlank();
        return JsonParser.parseString(ended.out()).getAsJsonObject();
    }

    private static String[] more(String[] words, String... last) {
        return Stream.concat(Stream.of(words), Stream.of(last)).toArray(String[]::new);
    }

    default ClusterClient client(Duration timeout) {
        return new ClusterClient(reach(timeout));
    }

    default ClientOptions reach(Duration timeout) {
        return new ClientOptions(Endpoint.parseList(endpoints()), timeout, Duration.ofSeconds(2));
    }

    /**
     * Does the same as {@link #ctl}, but runs the command inside this JVM, which is much faster.
     * Use this method for commands that are not themselves under test, such as set-up and queries.
     */
    default Ended inside(String... words) {
        return Launchers.inside(environment(), List.of(words));
    }

    /** Does the same as {@link #json}, but runs the command inside this JVM. */
    default JsonObject look(String... words) {
        String[] all = more(words, "-o", "json");
        return document(succeeded(inside(all), all));
    }

    /** Returns the JSON output of {@code raftctl status}, as soon as any node answers. */
    default JsonObject status() {
        return document(await().pollDelay(Duration.ZERO)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .atMost(BOUND)
                .until(
                        () -> inside("status", "-o", "json"),
                        ended -> !ended.err().contains("\"error\":\"UNREACHABLE\"")));
    }

    /** Returns one node's entry in the output of {@code raftctl status}. */
    default JsonObject status(String node) {
        JsonObject status = status();
        for (JsonElement n : status.getAsJsonArray("nodes")) {
            JsonElement id = n.getAsJsonObject().get("id");
            if (!id.isJsonNull() && id.getAsString().equals(node)) {
                return n.getAsJsonObject();
            }
        }
        throw new AssertionError("no node " + node + " in " + status);
    }

    default String awaitLeader() {
        return await().atMost(BOUND)
                .until(() -> status().get("leader"), leader -> !leader.isJsonNull())
                .getAsString();
    }

    /** Waits until all the given {@code raftctl wait} conditions hold. */
    default void awaitAll(String... conditions) {
        String[] wait = {"wait", "--timeout", BOUND.toSeconds() + "s"};
        String[] words = more(wait, conditions);
        succeeded(inside(words), words);
    }

    default void awaitHealthy() {
        awaitAll("healthy");
    }
}
