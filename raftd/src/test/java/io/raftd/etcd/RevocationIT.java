package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.etcd.wire.AuthenticateResponse;
import io.raftd.etcd.wire.NameRequest;
import io.raftd.etcd.wire.RolePermission;
import io.raftd.etcd.wire.StatusResponse;
import io.raftd.etcd.wire.UserRevokeRequest;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.security.Permissions;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Takes rights away from clients of a node that lags, and storms a cluster with wrong logins. */
class RevocationIT {
    private static final String READ = "{\"key\":\"YS9r\"}";

    @RegisterExtension
    final LiveCluster cluster =
            new LiveCluster(null, "--election-timeout=2s", "--snapshot-entries=20");

    private final List<AutoCloseable> open = new ArrayList<>();
    private String leader = "";
    private String follower = "";

    @AfterEach
    void disconnect() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T kept(T connection) {
        open.add(connection);
        return connection;
    }

    private EtcdTestClient grpc(String id) throws Exception {
        return kept(EtcdTestClient.connect(Endpoint.parse(cluster.get(id).address())));
    }

    /** Returns root at the leader of three nodes, where ann may use the keys below a/. */
    private AuthCalls protectedCluster() throws Exception {
        cluster.bootstrap(3);
        for (String id : cluster.nodes()) {
            EtcdTestClient client = grpc(id);
            await().atMost(EtcdTestClient.BOUND).until(() -> client.status().getLeader() != 0);
            StatusResponse status = client.status();
            if (status.getLeader() == status.getHeader().getMemberId()) {
                leader = id;
            } else {
                follower = id;
            }
        }
        AuthCalls root = new AuthCalls(grpc(leader));
        root.addRole("team", RolePermission.Type.READWRITE, "a/");
        root.addUser("ann", "team");
        root.protect();
        return root;
    }

    private WireConnection post(String path, String token, String body) throws IOException {
        WireConnection link = kept(WireConnection.to(cluster.get(follower).address()));
        link.request("POST", path, token, body);
        return link;
    }

    /** The calls wait in a frozen follower's sockets, and reach it together with the change. */
    @Test
    void nodeThatLagsLetsNothingThroughAndRefusesNothingNew() throws Exception {
        AuthCalls root = protectedCluster();
        for (int round = 0; round < 6; round++) {
            String token = root.tokenOf("ann");
            WireConnection watch = post("/v3/watch", token, "{\"create_request\":" + READ + "}");
            assertThat(watch.page().body()).contains("created").doesNotContain("canceled");
            WireConnection own = kept(WireConnection.to(cluster.get(follower).address()));
            own.greet(Hello.newBuilder()
                    .setPurpose(Hello.Purpose.CLIENT)
                    .setUser("ann")
                    .setPassword(AuthCalls.passwordOf("ann")));
            own.send(
                    FrameKind.REQUEST,
                    1,
                    Permissions.watch(
                            KeySpan.newBuilder().setKey(copyFromUtf8("a/k")).build()));
            assertThat(own.answer(1).getCode()).isZero();

            cluster.get(follower).pause();
            root.client().put("ballast", 1 << 20);
            boolean deletes = round % 2 == 0;
            if (deletes) {
                root.call("UserDelete", NameRequest.newBuilder().setName("ann"));
            } else {
                root.call(
                        "UserRevokeRole",
                        UserRevokeRequest.newBuilder().setName("ann").setRole("team"));
            }
            long revision = root.client().put("a/k", 1);
            List<WireConnection> late = List.of(
                    post("/v3/kv/range", token, READ),
                    post("/v3/kv/put", token, READ),
                    post("/v3/kv/deleterange", token, READ));
            root.addUser("new" + round, "team");
            WireConnection newcomer = post("/v3/kv/range", root.tokenOf("new" + round), READ);
            cluster.get(follower).resume();

            for (WireConnection call : late) {
                assertThat(call.page().status()).isEqualTo(deletes ? 401 : 403);
            }
            assertThat(newcomer.page().body()).contains("\"mod_revision\":\"" + revision + "\"");
            assertThat(watch.piece()).contains("have changed").doesNotContain("events");
            assertThatThrownBy(() -> own.answer(1)).isInstanceOf(EOFException.class);
            assertThat(root.client().put("ballast", 1)).isEqualTo(revision + 1);
            if (deletes) {
                root.addUser("ann");
            }
            root.grant("ann", "team");
        }
        assertNoPasswordIsStored();
    }

    /** Without its commit hint and its peers, a node cannot apply the change that protected it. */
    @Test
    @Tag("gate")
    void nodeDoesNotGoBackToTheTimeBeforeAuthentication() throws Exception {
        protectedCluster();
        new AuthCalls(grpc(follower)).logIn("root");
        cluster.nodes().forEach(id -> cluster.get(id).stop());
        Files.delete(cluster.get(follower).data().resolve("commit"));
        cluster.get(follower).start();
        WireConnection own = kept(WireConnection.to(cluster.get(follower).address()));
        own.greet(Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT));
        Request log =
                Request.newBuilder().setLogRead(LogRead.newBuilder().setFrom(1)).build();
        own.send(FrameKind.REQUEST, 1, log);
        assertThat(own.answer(1).getRejection().getCause()).isEqualTo(Rejection.Cause.OLD_RIGHTS);

        cluster.get(leader).start();
        await().atMost(EtcdTestClient.BOUND).untilAsserted(() -> {
            own.send(FrameKind.REQUEST, 2, log);
            assertThat(own.answer(2).getRejection().getCause()).isEqualTo(Rejection.Cause.NO_LOGIN);
        });
    }

    private void assertNoPasswordIsStored() throws IOException {
        cluster.nodes().forEach(id -> cluster.get(id).stop());
        try (Stream<Path> files = Files.walk(cluster.directory())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, ISO_8859_1).contains("secret-of-"))
                        .as("%s", file)
                        .isFalse();
            }
        }
    }

    /** Half of the wrong logins have a name that exists, and half have a password as their name. */
    @Test
    @Tag("gate")
    void thousandWrongLoginsASecondHarmNobody() throws Exception {
        AuthCalls root = protectedCluster();
        root.addUser("victim");
        AuthCalls ann = new AuthCalls(grpc(leader));
        ann.logIn("ann");
        long term = root.client().status().getRaftTerm();
        EtcdTestClient attacker = grpc(leader);
        List<CompletableFuture<?>> logins = new ArrayList<>();
        long start = System.nanoTime();
        long slowest = 0;
        for (int i = 0; i < 20_000; i++) {
            LockSupport.parkNanos(start + i * 1_000_000L - System.nanoTime());
            var wrong = AuthenticateRequest.newBuilder()
                    .setName(i % 2 == 0 ? "victim" : AuthCalls.passwordOf("n" + i))
                    .setPassword(AuthCalls.passwordOf("guess" + i));
            logins.add(attacker.grpc()
                    .callAsync(
                            "/etcdserverpb.Auth/Authenticate",
                            wrong.build(),
                            AuthenticateResponse.parser()));
            if (i % 100 == 0) {
                long before = System.nanoTime();
                ann.logIn("ann");
                ann.client().put("a/k", 10);
                slowest = Math.max(slowest, System.nanoTime() - before);
            }
        }
        System.out.printf(
                "20,000 wrong logins in %d ms; a login and a put took at most %d ms%n",
                (System.nanoTime() - start) / 1_000_000, slowest / 1_000_000);
        assertThat(logins).noneMatch(login -> login.isDone() && !login.isCompletedExceptionally());
        assertThat(logins).filteredOn(CompletableFuture::isDone).hasSizeGreaterThan(10_000);
        assertThat(root.client().status().getRaftTerm()).isEqualTo(term);
        assertNoPasswordIsStored();
    }
}
