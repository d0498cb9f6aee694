package io.raftctl.backup.etcd;

import static io.raftctl.backup.etcd.ClientPrograms.awaitOutput;
import static io.raftctl.backup.etcd.ClientPrograms.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Running;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
    private static final String KEYS = "/registry/configmaps/shop/";
    private static final int OBJECTS = 400;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @RegisterExtension
    final ClientPrograms programs = new ClientPrograms();

    private final int port = FreePorts.one();
    private final String token = UUID.randomUUID().toString();
    private final List<Informer> informers = new ArrayList<>();

    @AfterEach
    void stopInformers() {
        informers.forEach(Informer::close);
    }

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
        startServer(
                daemons.endpoints(), "--watch-cache=" + cache + " --etcd-compaction-interval=20s");
        kubectl("create namespace shop").finish();
        for (String name : List.of("a", "b", "c")) {
            kubectl("create configmap " + name + " --from-literal=v=1").finish();
        }
        JsonObject page = list("?limit=2").getAsJsonObject("metadata");
        assertThat(page.get("remainingItemCount").getAsInt()).isEqualTo(1);
        String version = page.get("resourceVersion").getAsString();
        Running watch = kubectl("get --raw " + MAPS + "?watch=1&resourceVersion=" + version);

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
        awaitOutput(watch, "DELETED");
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

    /** Follows the manual's page on the move. No program of Kubernetes is restarted. */
    @Test
    void controllersKeepWorkingThroughTheMoveAndTheWayBack() throws Exception {
        String address = daemons.address(1);
        String aside = daemons.address(2);
        Running etcd = startEtcd("old", address);
        startServer(address, "");
        kubectl("create namespace shop").finish();
        Running controllers = startControllers();
        kubectl("create deployment web --image=none").finish();
        scaleTo(2);
        etcdctl(address, "put session alive --lease", grant(address));

        etcd.process().destroy();
        etcd.process().waitFor();
        daemons.add("n1", "--bootstrap", daemons.bootstrapList(1));
        LiveNode node = daemons.move("n1", 2);
        node.start();
        daemons.awaitLeader();
        assertThat(daemons.inside(
                                "import",
                                "etcd",
                                "--file",
                                programs.directory() + "/old/member/snap/db")
                        .err())
                .contains("the copy was made, but the file is not a backup");
        node.stop();
        daemons.move("n1", 1).start();
        scaleTo(4);

        String lease = grant(address);
        etcdctl(address, "put later alive --lease", lease);
        node.stop();
        daemons.move("n1", 2).start();
        daemons.awaitLeader();
        String spare = daemons.address(3);
        etcd = startEtcd("old", spare);
        Ended refused = daemons.ctl("export", "etcd", "--endpoints", spare, "--yes");
        Matcher bump = Pattern.compile("etcdutl (.*) DIR").matcher(refused.err());
        assertThat(bump.find()).as(refused.err()).isTrue();
        etcdctl(spare, "snapshot save etcd.db");
        Subprocess.killTree(etcd.process());
        programs.run(
                Path.of(ClientPrograms.ETCD).resolveSibling("etcdutl").toString(),
                bump.group(1) + " new");
        etcd = startEtcd("new", spare);
        daemons.succeed("export", "etcd", "--endpoints", spare, "--from", aside, "--yes");
        etcd.process().destroy();
        etcd.process().waitFor();
        startEtcd("new", address);
        scaleTo(6);

        assertThat(etcdctl(address, "lease timetolive --keys", lease)).contains("600s", "[later]");
        assertThat(etcdctl(address, "get session")).contains("alive");
        assertThat(controllers.process().isAlive()).isTrue();
    }

    @Test
    void watchersAgreeWithTheStoreAfterEachRepair() throws Exception {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        startServer(daemons.endpoints(), "");
        createWatchedObjects();
        String backup = programs.directory() + "/backup.snap";
        daemons.succeed("snapshot", "save", backup);
        Path export = Files.writeString(
                programs.directory().resolve("keys.jsonl"),
                daemons.inside("kv", "export", KEYS).out());

        repair("undo", "--revision", deleteObjects());
        assertThat(kubectl("get --raw /metrics").finish().lines())
                .as("the server has cut slow watchers off")
                .anyMatch(
                        line -> line.matches("apiserver_terminated_watchers_total.*configmaps.*"));
        deleteObjects();
        repair("snapshot", "restore", backup, "--prefix", KEYS);
        deleteObjects();
        repair("kv", "import", export.toString());
        deleteObjects();
        kubectl("create configmap surplus").finish();
        repair("snapshot", "restore", backup);

        LiveNode node = daemons.get("n1");
        node.kill();
        OperatedCluster.delete(node.data());
        node.start();
        daemons.awaitHealthy();
        repair("snapshot", "restore", backup, "--force");
    }

    /** The objects exceed the buffers between the server and a slow watcher. */
    private void createWatchedObjects() throws Exception {
        String object = """
                {"apiVersion": "v1", "kind": "ConfigMap",
                 "metadata": {"name": "c%d"}, "data": {"v": "%s"}}""";
        Files.write(
                programs.directory().resolve("objects.json"),
                IntStream.range(0, OBJECTS)
                        .mapToObj(i -> object.formatted(i, "x".repeat(32_000)))
                        .toList());
        kubectl("create namespace shop").finish();
        kubectl("create --validate=false -f objects.json").finish();
        HttpClient http = Informer.client(programs.directory().resolve("apiserver.crt"));
        for (int ms : new int[] {0, 5, 30}) {
            informers.add(new Informer(
                    http, "https://127.0.0.1:" + port + MAPS, token, Duration.ofMillis(ms)));
        }
        awaitAgreement("the start");
    }

    /** Returns the revision of the deletion. */
    private String deleteObjects() {
        return daemons.look("kv", "del", "--prefix", KEYS, "--yes")
                .get("revision")
                .getAsString();
    }

    private void repair(String... words) {
        daemons.succeed(Stream.concat(Stream.of(words), Stream.of("--yes")).toArray(String[]::new));
        awaitAgreement(String.join(" ", words));
        eventually(() ->
                kubectl("label --overwrite configmap c0 v=" + UUID.randomUUID()).finish());
        awaitAgreement("the next write");
    }

    private void awaitAgreement(String after) {
        Map<String, Long> stored = new HashMap<>();
        for (JsonElement each : daemons.look("kv", "scan", KEYS).getAsJsonArray("items")) {
            JsonObject item = each.getAsJsonObject();
            stored.put(
                    item.get("key").getAsString().substring(KEYS.length()),
                    item.get("modRevision").getAsLong());
        }
        assertThat(stored).hasSize(OBJECTS);
        eventually(() -> assertThat(informers)
                .as("after %s", after)
                .allMatch(informer -> informer.versions().equals(stored)));
    }

    private Running startEtcd(String data, String address) throws Exception {
        Running etcd = programs.start(
                ClientPrograms.ETCD, """
                --data-dir=%s --listen-client-urls=http://%2$s --advertise-client-urls=http://%2$s
                --listen-peer-urls=http://%3$s --initial-advertise-peer-urls=http://%3$s
                --initial-cluster=default=http://%3$s
                """.formatted(data, address, daemons.address(4)));
        eventually(() -> etcdctl(address, "endpoint health"));
        return etcd;
    }

    private String etcdctl(String address, String words, String... more) throws Exception {
        return programs.run(ClientPrograms.ETCDCTL, "--endpoints=" + address + " " + words, more);
    }

    private String grant(String address) throws Exception {
        return etcdctl(address, "lease grant 600").split(" ", -1)[1];
    }

    /** A controller manager that holds a leader's lease would exit during the outage. */
    private Running startControllers() throws IOException {
        Files.writeString(programs.directory().resolve("controllers"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test}}]
                users: [{name: test, user: {token: "%s"}}]
                clusters:
                - name: test
                  cluster: {server: "https://127.0.0.1:%d", certificate-authority: apiserver.crt}
                """.formatted(token, port));
        return programs.start(BIN.resolve("kube-controller-manager").toString(), """
                --kubeconfig=controllers --secure-port=0 --leader-elect=false
                --controllers=deployment,replicaset,serviceaccount
                """);
    }

    private void scaleTo(int replicas) {
        eventually(() -> kubectl("scale deployment web --replicas=" + replicas).finish());
        eventually(() -> assertThat(kubectl("get pods -o name").finish()).hasLineCount(replicas));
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

    private void startServer(String endpoints, String options) throws Exception {
        programs.run("openssl", "genrsa -out accounts.key 2048");
        Files.writeString(
                programs.directory().resolve("tokens"), token + ",admin,1,system:masters\n");
        Files.writeString(programs.directory().resolve("kubeconfig"), "");
        programs.start(BIN.resolve("kube-apiserver").toString(), """
                --etcd-servers=http://%s --secure-port=%d %s
                --bind-address=127.0.0.1 --advertise-address=127.0.0.1
                --endpoint-reconciler-type=none --service-cluster-ip-range=10.0.0.0/24
                --cert-dir=. --token-auth-file=tokens --authorization-mode=RBAC
                --service-account-issuer=https://127.0.0.1 --service-account-key-file=accounts.key
                --service-account-signing-key-file=accounts.key
                --event-ttl=5s
                """.formatted(
                        endpoints.replace(",", ",http://"), port, options));
        awaitReady();
    }

    private void awaitReady() {
        eventually(() -> {
            kubectl("get --raw /readyz").finish();
            kubectl("get namespace default").finish();
        });
    }

    private Running kubectl(String words) {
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
        Running refused = kubectl(words);
        assertThat(refused.process().waitFor()).isEqualTo(1);
        assertThat(refused.err()).content().contains(reason);
    }
}
