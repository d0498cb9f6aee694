package io.raftctl.etcd;

import static io.raftctl.etcd.ClientPrograms.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.e2e.OperatedCluster;
import io.raftctl.etcd.ClientPrograms.Started;
import io.raftctl.playground.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a Kubernetes API server that stores its objects in raftd. */
@Tag("etcd")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class KubernetesIT {
    private static final Path BIN = Path.of(System.getProperty("kubernetes.bin", ""));
    private static final String MAPS = "/api/v1/namespaces/shop/configmaps";

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @RegisterExtension
    final ClientPrograms programs = new ClientPrograms();

    private final int port = LoopbackPorts.free(1).get(0);
    private final String token = UUID.randomUUID().toString();

    /**
     * Runs with the API server's watch cache on and off. With the cache on, the server relies on
     * raftd's progress notifications. With the cache off, raftd itself serves every page of a list
     * and every watch.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void apiServerStoresListsAndWatches(boolean cache) throws Exception {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        startServer(cache);
        kubectl("create namespace shop").finish();
        for (String name : List.of("a", "b", "c")) {
            kubectl("create configmap " + name + " --from-literal=v=1").finish();
        }
        JsonObject page = list("?limit=2").getAsJsonObject("metadata");
        assertThat(page.get("remainingItemCount").getAsInt()).isEqualTo(1);
        String version = page.get("resourceVersion").getAsString();
        Started watch = kubectl("get --raw " + MAPS + "?watch=1&resourceVersion=" + version);

        Files.writeString(programs.directory().resolve("large"), "x".repeat(1_000_000));
        kubectl("create configmap d --from-file=large").finish();
        assertThat(list("?limit=2&continue=" + page.get("continue").getAsString())
                        .getAsJsonArray("items"))
                .hasSize(1);
        assertRefused("create configmap a", "already exists");
        kubectl("label configmap a color=red").finish();
        assertRefused("label configmap a size=big --resource-version=" + version, "Conflict");

        daemons.get(daemons.awaitLeader()).kill();
        awaitReady();
        kubectl("delete configmap b").finish();
        assertThat(kubectl("get configmaps --chunk-size=1 -o name").finish())
                .isEqualTo("configmap/a\nconfigmap/c\nconfigmap/d\n");
        watch.awaitOutput("DELETED");
        assertThat(watch.output().lines().map(line -> line.split("\"", 5)[3]))
                .containsExactly("ADDED", "MODIFIED", "DELETED");

        assertEventExpires();
        // The server compacts the history on its own.
        eventually(() -> assertRefused(
                "get --raw " + MAPS + "?resourceVersionMatch=Exact&resourceVersion=" + version,
                "too old"));
        if (cache) {
            assertThat(kubectl("get --raw /metrics")
                            .finish()
                            .lines()
                            .filter(line ->
                                    line.startsWith("apiserver_watch_cache_consistent_read_total")))
                    .anyMatch(
                            line -> line.matches(".*fallback=.false.*configmaps.*success=.true.*"));
        }
    }

    private void assertEventExpires() throws Exception {
        Files.writeString(programs.directory().resolve("event.yml"), """
                apiVersion: v1
                kind: Event
                metadata: {name: sold}
                involvedObject: {namespace: shop}
                """);
        kubectl("create --validate=false -f event.yml").finish();
        eventually(() -> assertRefused("get event sold", "NotFound"));
    }

    private void startServer(boolean cache) throws Exception {
        programs.run("openssl", "genrsa -out accounts.key 2048");
        Files.writeString(
                programs.directory().resolve("tokens"), token + ",admin,1,system:masters\n");
        Files.writeString(programs.directory().resolve("kubeconfig"), "");
        programs.start(BIN.resolve("kube-apiserver").toString(), """
                --etcd-servers=http://%s --secure-port=%d --watch-cache=%b
                --bind-address=127.0.0.1 --advertise-address=127.0.0.1
                --endpoint-reconciler-type=none --service-cluster-ip-range=10.0.0.0/24
                --cert-dir=. --token-auth-file=tokens --authorization-mode=RBAC
                --service-account-issuer=https://127.0.0.1 --service-account-key-file=accounts.key
                --service-account-signing-key-file=accounts.key
                --etcd-compaction-interval=20s --event-ttl=5s
                """.formatted(
                        daemons.endpoints().replace(",", ",http://"), port, cache));
        awaitReady();
    }

    private void awaitReady() {
        eventually(() -> {
            kubectl("get --raw /readyz").finish();
            kubectl("get namespace default").finish();
        });
    }

    private Started kubectl(String words) throws IOException {
        return programs.start(
                BIN.resolve("kubectl").toString(),
                words + " --kubeconfig=kubeconfig --cache-dir=cache --namespace=shop",
                "--server=https://127.0.0.1:" + port,
                "--certificate-authority=apiserver.crt",
                "--token=" + token);
    }

    private JsonObject list(String query) throws Exception {
        return JsonParser.parseString(kubectl("get --raw " + MAPS + query).finish())
                .getAsJsonObject();
    }

    private void assertRefused(String words, String reason) throws Exception {
        Started refused = kubectl(words);
        assertThat(refused.process().waitFor()).isEqualTo(1);
        assertThat(refused.err()).content().contains(reason);
    }
}
