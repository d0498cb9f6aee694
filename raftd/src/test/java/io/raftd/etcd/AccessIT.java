package io.raftd.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.etcd.AccessRules.Right;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.wire.EmptyResponse;
import io.raftd.etcd.wire.RolePermission;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Hello;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.CertifiedKey;
import io.raftd.tls.Pem;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tries every request, method and route as each kind of caller: at the leader, at a follower, and
 * through a relay.
 */
@Tag("gate")
class AccessIT {
    private static final Pattern DENIED = Pattern.compile(
            "permission denied|user name is empty|invalid auth token|authentication failed");
    private static final List<RpcMethod> METHODS = new EtcdMethods().list();
    private static final String ALL = "";
    private static final String OWN = "own/";
    private static final String NONE = "none/";

    @RegisterExtension
    final LiveCluster cluster =
            new LiveCluster(null, "--client-certs=optional", "--election-timeout=3s");

    private final CertificateAuthority ca = CertificateAuthority.create(Validity.days(1));
    private final List<String> wrong = new ArrayList<>();
    private String leader = "";
    private String follower = "";
    private int calls;

    /**
     * A kind of caller, and what it must be allowed.
     *
     * @param role for the whole cluster, or null if the caller is unknown
     * @param reads the prefix of the keys that it may read
     */
    private record Kind(
            String name,
            @Nullable CertificateClaims claims,
            String login,
            @Nullable AccessRole role,
            String reads,
            String writes) {
        boolean has(Right right, String key) {
            boolean user = !login.isEmpty() || name.equals("ann");
            return right == Right.NOTHING
                    || role != null
                            && switch (right) {
                                case NOTHING, LOGIN -> true;
                                case SOME_READ -> user || !reads.equals(NONE);
                                case SOME_WRITE -> user || !writes.equals(NONE);
                                case READ -> key.startsWith(reads);
                                case WRITE -> key.startsWith(writes);
                                case READ_WRITE -> key.startsWith(reads) && key.startsWith(writes);
                                case WRITE_ALL -> role.includes(AccessRole.WRITER);
                                case ADMIN -> role == AccessRole.ADMIN;
                            };
        }
    }

    private static List<Kind> kinds() {
        var external = new CertificateClaims(null, null, "", List.of("client.example"));
        AccessRole least = AccessRole.MONITOR;
        return List.of(
                new Kind("anonymous", null, "", null, NONE, NONE),
                new Kind("forger", claims(AccessRole.ADMIN, ALL), "forged", null, NONE, NONE),
                new Kind("monitor", claims(least, ALL), "", least, NONE, NONE),
                new Kind(
                        "reader", claims(AccessRole.READER, ALL), "", AccessRole.READER, ALL, NONE),
                new Kind("writer", claims(AccessRole.WRITER, ALL), "", AccessRole.WRITER, ALL, ALL),
                new Kind("admin", claims(AccessRole.ADMIN, ALL), "", AccessRole.ADMIN, ALL, ALL),
                new Kind("prefix", claims(AccessRole.WRITER, OWN), "", least, OWN, OWN),
                new Kind("stranger", external, "", least, NONE, NONE),
                new Kind("ann", external, "", least, OWN, OWN),
                new Kind("root", claims(least, ALL), "", least, NONE, NONE),
                new Kind(
                        "ann with an admin's files",
                        claims(AccessRole.ADMIN, ALL),
                        "ann",
                        least,
                        OWN,
                        OWN),
                new Kind("user without roles", null, "nil", least, NONE, NONE),
                new Kind("user who only writes", null, "blind", least, NONE, OWN),
                new Kind("user who reads all", null, "mixed", AccessRole.READER, ALL, OWN),
                new Kind("user root", null, "root", AccessRole.ADMIN, ALL, ALL));
    }

    private static CertificateClaims claims(AccessRole role, String prefix) {
        return CertificateClaims.ofClient(role, prefix);
    }

    @Test
    void eachCallerMayDoJustWhatItsRightsSay() throws Exception {
        for (String id : LiveCluster.ids(2)) {
            files(id, CertificateClaims.ofNode(id, List.of("127.0.0.1")));
        }
        cluster.bootstrap(
                2, node -> node.setExtraOptions(List.of("--tls=" + directory(node.id()))));
        try (EtcdTestClient root = grpc(cluster.address(1), files("setup", null))) {
            await().atMost(EtcdTestClient.BOUND).until(() -> root.status().getLeader() != 0);
            boolean first =
                    root.status().getLeader() == root.status().getHeader().getMemberId();
            leader = cluster.address(first ? 1 : 2);
            follower = cluster.address(first ? 2 : 1);
            AuthCalls auth = new AuthCalls(root);
            auth.addRole("team", RolePermission.Type.READWRITE, OWN);
            auth.addRole("drop", RolePermission.Type.WRITE, OWN);
            auth.addUser("ann", "team");
            auth.addUser("nil");
            auth.addUser("blind", "drop");
            auth.addUser("mixed", "drop", "reader");
            auth.protect();
            root.put("own/k/1", 1);
            root.put("other/k/1", 1);
            for (Kind kind : kinds()) {
                TlsFiles files = files(kind.name, kind.claims);
                String token = kind.login.isEmpty()
                        ? ""
                        : kind.role == null
                                ? forged(auth.tokenOf("ann"))
                                : auth.tokenOf(kind.login);
                for (String route : List.of("leader", "follower", "relay")) {
                    new Trial(kind, files, context(files), token, route).run();
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    /** Puts root's name into a token of ann. */
    private static String forged(String token) {
        return token.replace(".616e6e.", ".726f6f74.");
    }

    private final class Trial {
        private final Kind kind;
        private final TlsFiles files;
        private final SSLContext tls;
        private final String token;
        private final String route;

        Trial(Kind kind, TlsFiles files, SSLContext tls, String token, String route) {
            this.kind = kind;
            this.files = files;
            this.tls = tls;
            this.token = token;
            this.route = route;
        }

        void run() throws Exception {
            try (WireConnection link = connect()) {
                if (route.equals("relay")) {
                    expect("relay", Right.LOGIN, "", link != null);
                }
                if (link == null) {
                    return;
                }
                boolean welcome = link.greet(hello(Hello.Purpose.CLIENT));
                assertThat(welcome).isEqualTo(kind.role != null || kind.login.isEmpty());
                if (welcome) {
                    tryRequests(link, "own/k");
                    tryRequests(link, "other/k");
                }
            }
            tryRoutes();
            if (route.equals("relay")) {
                try (Tunnel tunnel = new Tunnel(requireNonNull(relay()).socket())) {
                    tryMethods(tunnel.address());
                }
            } else {
                tryMethods(address());
            }
        }

        private String address() {
            return route.equals("leader") ? leader : follower;
        }

        private Hello.Builder hello(Hello.Purpose purpose) {
            return Hello.newBuilder()
                    .setPurpose(purpose)
                    .setUser(kind.login)
                    .setPassword(AuthCalls.passwordOf(kind.login));
        }

        /** Returns null if the relay refuses. */
        private @Nullable WireConnection connect() throws IOException {
            WireConnection link = route.equals("relay") ? relay() : WireConnection.to(address());
            return link == null ? null : link.secured(tls);
        }

        /** Returns the follower's way to the leader, or null if it refuses. */
        private @Nullable WireConnection relay() throws IOException {
            WireConnection link = WireConnection.to(follower).secured(tls);
            if (link.greet(hello(Hello.Purpose.RELAY).setRelayTo(leader))) {
                return link;
            }
            link.close();
            return null;
        }

        private void tryRequests(WireConnection link, String key) throws IOException {
            for (var named : AccessRules.requests(key).entrySet()) {
                Right right = AccessRules.of(named.getKey());
                if (right.namesKey() || key.startsWith(OWN)) {
                    link.send(FrameKind.REQUEST, ++calls, named.getValue());
                    expect(
                            named.getKey(),
                            right,
                            key,
                            link.answer(calls).getCode() != ErrorCode.DENIED.number());
                }
            }
        }

        /** Returns the keys to try. A lock needs a new name, and nobody may turn the checks off. */
        private List<String> keysFor(String method) {
            if (method.equals("AuthDisable") && kind.role == AccessRole.ADMIN) {
                return List.of();
            }
            String name = method.matches("Lock|Campaign") ? "lock" + ++calls : "k";
            return AccessRules.of(method).namesKey()
                    ? List.of(OWN + name, "other/" + name)
                    : List.of(OWN);
        }

        private void tryMethods(String address) throws Exception {
            try (EtcdTestClient client = grpc(address, files)) {
                client.grpc().setMetadata("token", token);
                for (RpcMethod method : METHODS) {
                    String name = AccessRules.name(method);
                    for (String key : keysFor(name)) {
                        expect(
                                method.path(),
                                AccessRules.of(name),
                                key,
                                allows(call(client, method, key)));
                    }
                }
            }
        }

        private String call(EtcdTestClient client, RpcMethod method, String key) throws Exception {
            try (var stream = client.grpc().stream(method.path(), EmptyResponse.parser())) {
                stream.send(AccessRules.request(method, key));
                stream.halfClose();
                return new String(EtcdTestClient.next(stream).toByteArray(), ISO_8859_1);
            } catch (GrpcException e) {
                assertThat(e.status().code())
                        .as("%s at the %s: %s", method.path(), route, e)
                        .isNotIn(RpcCode.UNAVAILABLE, RpcCode.DEADLINE_EXCEEDED);
                return String.valueOf(e.getMessage());
            }
        }

        private void tryRoutes() throws IOException {
            try (WireConnection link = requireNonNull(connect())) {
                for (String page : AccessRules.pages()) {
                    link.request("GET", page, token, "");
                    expect(page, AccessRules.of(page), "", link.page().status() == 200);
                }
                for (RpcMethod method : METHODS) {
                    String name = AccessRules.name(method);
                    for (String path : method.jsonPaths()) {
                        for (String key : keysFor(name)) {
                            expect(
                                    path,
                                    AccessRules.of(name),
                                    key,
                                    allows(post(link, method, path, key)));
                        }
                    }
                }
            }
        }

        private String post(WireConnection link, RpcMethod method, String path, String key)
                throws IOException {
            try (WireConnection own = method.kind() == RpcMethod.Kind.UNARY ? null : connect()) {
                WireConnection used = own == null ? link : own;
                used.request("POST", path, token, body(method, key));
                return used.page().body();
            }
        }

        private void expect(String what, Right right, String key, boolean allowed) {
            if (allowed != kind.has(right, key)) {
                wrong.add("%s at the %s: %s %s was %s"
                        .formatted(kind.name, route, what, key, allowed ? "allowed" : "denied"));
            }
        }
    }

    private static String body(RpcMethod method, String key) {
        return AccessRules.json(AccessRules.request(method, key));
    }

    private static boolean allows(String answer) {
        assertThat(answer).doesNotContain("invalid JSON", "does not support this", "no leader\"}}");
        return !DENIED.matcher(answer).find();
    }

    private static EtcdTestClient grpc(String address, TlsFiles files) throws Exception {
        return new EtcdTestClient(GrpcClient.connect(
                Endpoint.parse(address), TlsCredentials.load(files), EtcdTestClient.BOUND));
    }

    private Path directory(String name) {
        return cluster.directory().resolve("pki").resolve(name);
    }

    private TlsFiles files(String name, @Nullable CertificateClaims claims) throws IOException {
        TlsFiles files = TlsFiles.in(Files.createDirectories(directory(name)));
        Files.writeString(files.ca(), Pem.encode(ca.signer().chain()));
        if (claims == null) {
            return new TlsFiles(files.ca(), null, null);
        }
        CertifiedKey issued = ca.issue(name, claims, Validity.days(1));
        Files.writeString(files.certificate(), Pem.encode(issued.chain()));
        Files.writeString(files.key(), Pem.encode(issued.key()));
        return files;
    }

    private SSLContext context(TlsFiles files) throws Exception {
        char[] password = "unused".toCharArray();
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("ca", ca.certificate());
        if (files.certificate() != null) {
            List<X509Certificate> chain = Pem.read(files.certificate()).certificates();
            store.setKeyEntry(
                    "own",
                    Pem.read(requireNonNull(files.key())).key(chain.get(0)),
                    password,
                    chain.toArray(X509Certificate[]::new));
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
