package io.raftctl.e2e;

import static io.raftctl.e2e.ProcessCluster.BOUND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.access.tls.ExternalTool;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.client.GrpcStream;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.wire.HealthCheckRequest;
import io.raftd.etcd.wire.HealthCheckResponse;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.protocol.Endpoint;
import io.raftd.tls.TlsCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests that real nodes serve etcd's API to curl and to a gRPC client, with and without TLS. */
class EtcdHttpIT {
    private static final String PUT = "/etcdserverpb.KV/Put";
    private static final ByteString KEY = ByteString.copyFromUtf8("app/k");
    private static final String PUT_JSON = "/v3/kv/put -d {'key':'YXBwL2s=','value':'aGk='}";
    private static final String GET_JSON = "/v3/kv/range -d {'key':'YXBwL2s='}";
    private static final String HEALTHY = "{'health':'true','reason':''}200";
    private static final String DENIED = "'code':7,'message':'etcdserver: permission denied'}403";

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(SecuredCluster.LONG_ELECTION_TIMEOUT);

    @TempDir
    private Path directory;

    private final List<AutoCloseable> connections = new ArrayList<>();

    @AfterEach
    void disconnect() throws Exception {
        for (AutoCloseable connection : connections) {
            connection.close();
        }
    }

    /**
     * Runs curl, and returns the response body and the HTTP status. Single quotes stand for double
     * quotes.
     */
    private String curl(String arguments) throws IOException {
        return ExternalTool.run(
                        directory,
                        "curl -sS -m 60 --noproxy * -w %{http_code} "
                                + arguments.replace('\'', '"'))
                .replace('"', '\'');
    }

    private String curlAs(String name, String request) throws IOException {
        return curl("--cacert pki/ca.crt --cert pki/%s/tls.crt --key pki/%s/tls.key https://%s%s"
                .formatted(name, name, address(), request));
    }

    private Endpoint address() {
        return Endpoint.parse(daemons.get("n1").address());
    }

    private GrpcClient connect(@Nullable TlsCredentials tls) throws Exception {
        GrpcClient client = GrpcClient.connect(address(), tls, BOUND);
        connections.add(client);
        return client;
    }

    private static long put(GrpcClient client, ByteString key, int bytes) throws Exception {
        return client.call(
                        PUT,
                        PutRequest.newBuilder()
                                .setKey(key)
                                .setValue(ByteString.copyFrom(new byte[bytes]))
                                .build(),
                        PutResponse.parser())
                .getHeader()
                .getRevision();
    }

    @Test
    void rolesAndPrefixesHoldUnderTls() throws Exception {
        SecuredCluster cluster = SecuredCluster.start(daemons, directory);
        cluster.tls("client", "app", "--role", "writer", "--prefix", "app/");
        cluster.tls("client", "viewer", "--role", "reader");
        cluster.tls("client", "probe", "--role", "monitor");
        assertThat(curlAs("app", PUT_JSON)).endsWith("200");
        assertThat(curlAs("viewer", GET_JSON + " --no-alpn")).contains("'value':'aGk='");
        // curl offers both versions of HTTP, as some gRPC clients do. Only HTTP/2 carries gRPC.
        assertThat(curlAs("viewer", GET_JSON + " -i")).startsWith("HTTP/2 200").contains("aGk=");
        assertThat(curlAs("viewer", GET_JSON + " -i --http1.1")).startsWith("HTTP/1.1 200");
        Files.write(directory.resolve("empty"), new byte[5]);
        assertThat(curlAs(
                        "probe",
                        "/etcdserverpb.Maintenance/Status -i --data-binary @empty"
                                + " -H Content-Type:application/grpc"))
                .contains("grpc-status: 0");
        assertThat(curlAs("app", "/v3/lease/keepalive -d {'ID':1}{'ID':2}").lines())
                .hasSize(3)
                .endsWith("200");
        assertThat(curlAs("probe", "/nothing")).endsWith("not found\n404");
        assertThat(curlAs("viewer", PUT_JSON)).endsWith(DENIED);
        assertThat(curlAs("probe", GET_JSON)).endsWith(DENIED);
        assertThat(curlAs("app", "/v3/kv/put -d {'key':'eA=='}")).endsWith(DENIED);
        assertThat(curlAs("app", "/v3/kv/range -d {'key':'YXBwLw==','range_end':'AA=='}"))
                .endsWith(DENIED);
        assertThat(curlAs("probe", "/health")).isEqualTo(HEALTHY);
        assertThat(curlAs("probe", "/livez")).isEqualTo("ok\n200");
        assertThat(curlAs("probe", "/readyz")).isEqualTo("ok\n200");
        assertThat(curlAs("probe", "/metrics")).contains("\netcd_server_has_leader 1\n");
        assertThat(curlAs("probe", "/v3/auth/status -d {}"))
                .doesNotContain("enabled")
                .endsWith("200");
        assertThat(curlAs("admin", "/v3/maintenance/defragment -d {}")).endsWith("200");
        assertThat(curl(address() + GET_JSON)).contains("requires TLS").endsWith("403");
        assertThat(curl("--cacert pki/ca.crt https://" + address() + GET_JSON))
                .contains("sent none")
                .endsWith("403");

        // curl sends this body before the node has checked the certificate.
        Files.writeString(
                directory.resolve("large"),
                "{\"key\":\"YXBwL2s=\",\"value\":\"" + "A".repeat(2_000_000) + "\"}");
        assertThat(curlAs("app", "/v3/kv/put -H Expect: -d @large")).endsWith("200");
        assertThat(curlAs("app", "/v3/kv/put --http1.1 -H Expect: -d @large")).endsWith("200");
        assertThat(curlAs("app", GET_JSON)).hasSizeGreaterThan(2_000_000).endsWith("}200");
        assertThat(curlAs("app", "/v3/kv/nothing -d @large")).endsWith("501");

        GrpcClient app = connect(cluster.as("app").reach(BOUND).tls());
        assertThat(put(app, KEY, 1_500_000)).isPositive();
        assertThat(app.call(
                                "/grpc.health.v1.Health/Check",
                                HealthCheckRequest.getDefaultInstance(),
                                HealthCheckResponse.parser())
                        .getStatus())
                .isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
        assertThatThrownBy(() -> put(app, KEY.substring(1), 1))
                .hasMessage("etcdserver: permission denied");
        assertThatThrownBy(() -> put(connect(null), KEY, 1))
                .hasMessageContaining("requires TLS")
                .isInstanceOfSatisfying(
                        GrpcException.class,
                        e -> assertThat(e.status().code()).isEqualTo(RpcCode.PERMISSION_DENIED));

        daemons.get("n2").kill();
        daemons.get("n3").kill();
        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(curlAs("probe", "/health"))
                        .isEqualTo("{'health':'false','reason':'RAFT NO LEADER'}\n503"));
        assertThat(curlAs("probe", "/health?serializable=true")).isEqualTo(HEALTHY);
        assertThat(daemons.get("n1").stderr()).doesNotContain("\tat ");
    }

    @Test
    void clientsGoOnBesideSilentConnectionsAndAStuckWatch() throws Exception {
        daemons.bootstrap(1, daemon -> {});
        daemons.awaitLeader();
        List<Socket> silent = openSilentConnections();
        assertThat(curl(address() + "/health")).isEqualTo(HEALTHY);
        assertThat(curl(address() + PUT_JSON)).endsWith("200");
        assertThat(daemons.inside("kv", "get", "app/k").out()).startsWith("hi");
        assertThat(curl(address() + "/v3/cluster/member/add -d {}"))
                .contains("'code':12")
                .endsWith("next: raftctl member add'}501");
        assertThat(curl(address() + "/v3/auth/user/add -d {}")).endsWith("name is empty'}400");

        GrpcClient client = connect(null);
        ByteString large = ByteString.copyFromUtf8("large");
        GrpcStream<WatchResponse> stuck = watch(client, large);
        List<GrpcStream<WatchResponse>> watches = new ArrayList<>();
        while (watches.size() < 199) {
            watches.add(watch(client, KEY));
        }
        List<Long> missed = new ArrayList<>();
        for (int round = 0; round < 20; round++) {
            missed.add(put(client, large, 200_000));
            long revision = put(client, KEY, 100);
            for (var watch : watches) {
                assertThat(nextRevisions(watch)).containsExactly(revision);
            }
        }
        List<Long> caughtUp = new ArrayList<>();
        while (caughtUp.size() < missed.size()) {
            caughtUp.addAll(nextRevisions(stuck));
        }
        assertThat(caughtUp).isEqualTo(missed);

        for (Socket socket : silent) {
            // This returns when the node has closed the connection.
            socket.getInputStream().readAllBytes();
        }
        daemons.get("n1").stop();
        assertThatThrownBy(() -> stuck.next(BOUND)).hasMessage("etcdserver: server stopped");
        assertThat(daemons.get("n1").stderr()).doesNotContain("\tat ");
    }

    private List<Socket> openSilentConnections() throws IOException {
        List<String> starts = List.of("", "", "PR", "POST /v3", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            Socket socket =
                    new Socket(InetAddress.getLoopbackAddress(), address().port());
            connections.add(socket);
            sockets.add(socket);
            socket.setSoTimeout((int) BOUND.toMillis());
            socket.getOutputStream().write(starts.get(i % starts.size()).getBytes(UTF_8));
        }
        return sockets;
    }

    private static GrpcStream<WatchResponse> watch(GrpcClient client, ByteString key)
            throws Exception {
        GrpcStream<WatchResponse> watch =
                client.stream("/etcdserverpb.Watch/Watch", WatchResponse.parser());
        watch.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                .build());
        assertThat(requireNonNull(watch.next(BOUND)).getCreated()).isTrue();
        return watch;
    }

    private static List<Long> nextRevisions(GrpcStream<WatchResponse> watch) throws Exception {
        return requireNonNull(watch.next(BOUND)).getEventsList().stream()
                .map(event -> event.getKv().getModRevision())
                .toList();
    }
}
