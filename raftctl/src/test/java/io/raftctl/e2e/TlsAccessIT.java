package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.access.tls.ExternalTool;
import io.raftd.client.ClusterClient;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.KeyEvent;
import io.raftd.client.api.KeyWatch;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FramePrefix;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Scan;
import io.raftd.testing.Ended;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Pem;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Checks on real nodes who may connect, what each role may do, and how refusals are explained. */
class TlsAccessIT {
    private static final CertificateClaims ADMIN = CertificateClaims.ofClient(AccessRole.ADMIN, "");

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    private Path directory;

    static void assertDenied(ProcessCluster client, String command, String... phrases) {
        Ended ended = client.inside(command.split(" "));
        assertThat(ended.exit()).as("%s: %s", command, ended).isEqualTo(8);
        assertThat(ended.err()
                        .lines()
                        .filter(line -> !line.endsWith("so the node is considered down")))
                .as(command)
                .singleElement()
                .asString()
                .contains(phrases);
    }

    @Test
    void onlyValidCertificatesConnect() throws Exception {
        SecuredCluster cluster = SecuredCluster.start(daemons, directory);
        checkRefusals(cluster);
        checkReloadedRules(cluster);
        checkOtherTlsClients(cluster);
        assertThat(cluster.inside("events", "--type", "access", "-o", "jsonl").out())
                .contains(
                        "\"who\":\"old\"",
                        "\"from\":\"127.0.0.1\"",
                        "has expired",
                        "deny list",
                        "sent none",
                        "is unencrypted");
        String keyText = Files.readAllLines(directory.resolve("n1/tls.key")).get(2);
        assertThat(daemons.get("n1").stderr())
                .contains("requires TLS")
                .doesNotContain(keyText, "\tat ");
    }

    @Test
    void certificateOfANodeHasNoRightsWhileItsIdIsRemoved() throws Exception {
        SecuredCluster cluster = SecuredCluster.start(daemons, directory);
        SecuredCluster removed = cluster.as("n3");
        ByteString key = ByteString.copyFromUtf8("k");
        try (ClusterClient open = removed.client(ProcessCluster.BOUND)) {
            assertThat(open.put(key, key).ok()).isTrue();
            removed.look("member", "remove", "n3", "--yes");
            daemons.get("n3").awaitEnd(68);
            assertThat(open.put(key, key).code()).isEqualTo(ErrorCode.DENIED);
        }
        cluster.look("snapshot", "take");
        daemons.get("n1").stop();
        daemons.get("n2").stop();
        daemons.get("n1").start();
        assertDenied(
                removed,
                "kv get k --stale -e " + daemons.get("n1").address(),
                "n3, which was removed");
        daemons.get("n2").start();

        LiveNode n3 = daemons.get("n3");
        LiveCluster.delete(n3.data());
        n3.start();
        cluster.look("member", "add", "n3", n3.address(), "--timeout", "60s");
        cluster.awaitHealthy();
        removed.look("kv", "put", "k", "again");
    }

    /** The node is down, so it must lose its vote before the other voter does. */
    @Test
    void reconfigureRemovesTheNodeOfItsCertificateLast() throws Exception {
        SecuredCluster cluster = SecuredCluster.start(daemons, directory);
        daemons.get("n2").stop();
        String n1 = "n1=" + daemons.get("n1").address();
        String n3 = "n3=" + daemons.get("n3").address();
        assertThat(cluster.inside("wait", "leader").exit()).isZero();
        cluster.as("n2").look("member", "reconfigure", n1, "--learners", n3, "--yes");
        assertThat(cluster.inside("member", "reconfigure", n1, "--learners", n3).out())
                .isEqualTo("unchanged\n");

        LiveNode learner = daemons.get("n3");
        learner.stop();
        LiveCluster.delete(learner.data());
        learner.start();
        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(() -> assertThat(cluster.as("n3")
                                .inside("member", "reconfigure", n1, "--learners", n3, "--yes")
                                .err())
                        .contains("uses the certificate of n3"));
        assertThat(cluster.look("member", "list").getAsJsonArray("members")).hasSize(2);
    }

    private void checkRefusals(SecuredCluster cluster) throws IOException {
        for (String command : List.of(
                "status",
                "health",
                "doctor",
                "wait leader",
                "member list",
                "leader show",
                "events",
                "elections history",
                "log stats",
                "log compare",
                "snapshot list",
                "kv get k",
                "kv put k v",
                "bench put",
                "dashboard --once")) {
            assertDenied(daemons, command, "requires TLS", "--tls DIR");
        }
        assertDenied(
                daemons,
                "status --cacert " + cluster.pki().resolve("ca.crt"),
                "sent none",
                "--tls DIR");
        Validity day = Validity.days(1);
        assertDenied(
                cluster.issue(cluster.ca(), "old", ADMIN, new Validity(Instant.EPOCH, day.from())),
                "status",
                "'old'",
                "has expired",
                "tls renew");
        assertDenied(
                cluster.issue(cluster.ca(), "early", ADMIN, new Validity(day.until(), day.until())),
                "status",
                "'early'",
                "not valid before",
                "date -u");
        CertificateAuthority otherCa = CertificateAuthority.create(day);
        SecuredCluster stranger = cluster.issue(otherCa, "stranger", ADMIN, day);
        assertDenied(stranger, "kv put k v", "'stranger'", "not signed by a CA", "tls show");
        Path files = cluster.pki().resolve("stranger");
        Files.copy(
                cluster.pki().resolve("admin/tls.crt"),
                files.resolve("tls.crt"),
                StandardCopyOption.REPLACE_EXISTING);
        assertDenied(stranger, "kv put k v", "does not match certificate 'admin'");
        Files.writeString(files.resolve("ca.crt"), Pem.encode(otherCa.signer().chain()));
        assertDenied(stranger, "kv put k v", "certificate 'n", "not signed by a CA in " + files);
        assertThat(cluster.as("n2").inside("kv", "get", "k").exit()).isEqualTo(7);
    }

    private static void checkReloadedRules(SecuredCluster cluster) throws IOException {
        SecuredCluster external = cluster.issue(
                cluster.ca(),
                "app.example",
                new CertificateClaims(null, null, "", List.of("app.example")),
                Validity.days(1));
        assertDenied(external, "kv get k", "has the role monitor", "under [roles]");
        try (ClusterClient open = external.client(ProcessCluster.BOUND)) {
            ByteString key = ByteString.copyFromUtf8("k");
            cluster.configure("[roles]\n\"CN=app.example\" = \"writer\"\n");
            await().until(() -> open.put(key, key).ok());
            cluster.configure("deny = [\"app.example\"]\n[roles]\n\"app.example\" = \"writer\"\n");
            await().until(() -> open.put(key, key).code() == ErrorCode.DENIED);
        }
        assertDenied(external, "status", "'app.example'", "deny list", "tls client");
    }

    private void checkOtherTlsClients(SecuredCluster cluster) throws Exception {
        String address = daemons.get("n1").address();
        Path admin = cluster.pki().resolve("admin");
        assertThat(cluster.inside("tls", "show", address).out())
                .containsPattern("n1 +node +127.0.0.1");
        assertThat(ExternalTool.run(
                        admin,
                        "openssl s_client -x509_strict -verify_return_error"
                                + " -CAfile ca.crt -cert tls.crt -key tls.key -connect " + address))
                .contains("Verification: OK");
        String curl = "curl -sS --noproxy * --cacert ca.crt https://" + address;
        assertThat(ExternalTool.run(admin, curl)).contains("sent none");
        assertThat(ExternalTool.run(admin, curl + "/version --cert tls.crt --key tls.key"))
                .contains("etcdserver");
        try (Socket socket = standardContext(admin)
                .getSocketFactory()
                .createSocket("127.0.0.1", Endpoint.parse(address).port())) {
            socket.getOutputStream()
                    .write(Frame.encode(
                            FrameKind.HELLO,
                            0,
                            Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT).build(),
                            Frame.EMPTY));
            assertThat(FramePrefix.kind(new DataInputStream(socket.getInputStream()).readInt()))
                    .isEqualTo(FrameKind.WELCOME);
        }
    }

    /** Returns a context that uses only the JDK's own key manager and trust manager. */
    private static SSLContext standardContext(Path files) throws Exception {
        X509Certificate own = Pem.read(files.resolve("tls.crt")).certificates().get(0);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "own",
                Pem.read(files.resolve("tls.key")).key(own),
                new char[0],
                new X509Certificate[] {own});
        store.setCertificateEntry(
                "ca", Pem.read(files.resolve("ca.crt")).certificates().get(0));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    @Test
    void rolesAreEnforcedWithAndWithoutALeader() throws Exception {
        SecuredCluster cluster = SecuredCluster.start(daemons, directory);
        for (String role : List.of("monitor", "reader", "writer")) {
            cluster.tls("client", role, "--role", role);
        }
        cluster.tls("client", "web", "--role", "writer", "--prefix", "web/");
        String backup = directory.resolve("backup.snap").toString();
        // This fills several TLS records. A megabyte needs longer timeouts, as in RelayIT.
        String large = "0123456789".repeat(10_000);
        cluster.as("writer").look("kv", "put", "secret", large);
        assertThat(cluster.as("reader").succeed("kv", "get", "secret").out())
                .isEqualTo(large + "\n");
        cluster.as("reader").look("snapshot", "save", backup);
        cluster.as("monitor").look("health");
        assertThat(cluster.as("web")
                        .look("trace", "put", "web/traced", "v")
                        .get("steps")
                        .isJsonArray())
                .isTrue();
        cluster.as("monitor").look("trace", "show");
        cluster.as("web").look("kv", "del", "web/traced");
        assertDenied(cluster.as("reader"), "trace put k v", "needs writer");
        assertThat(cluster.as("monitor").inside("doctor").out()).doesNotContain("certificate");
        assertThat(cluster.as("monitor").inside("dashboard", "--once").out()).contains("HEALTHY");
        assertThat(cluster.as("monitor")
                        .inside("dashboard", "--once", "--view", "4")
                        .out())
                .contains("You are not allowed to read the log");
        checkPrefix(cluster.as("web"), backup);
        checkLocksAndWatches(cluster, large);
        checkLocksWithinPrefix(cluster.as("web"));
        cluster.look("read-lease", "on", "-y");
        for (String command : List.of(
                "member demote n2",
                "member update n2 127.0.0.1:1",
                "leader step-down",
                "read-lease off",
                "log show",
                "log compare",
                "log verify",
                "snapshot install n2",
                "snapshot restore " + backup)) {
            assertDenied(
                    cluster.as("writer"), command + " -y -q", "has the role writer", "needs admin");
        }
        checkLimits(cluster);
        assertThat(cluster.as("monitor")
                        .inside("events", "--type", "access", "-o", "wide")
                        .out())
                .contains(
                        "admin from 127.0.0.1: read-lease on: ok",
                        "reader from 127.0.0.1: put: denied")
                .doesNotContain("secret", "web/");

        daemons.get("n2").kill();
        daemons.get("n3").kill();
        await().atMost(ProcessCluster.BOUND)
                .until(() -> cluster.status("n1").get("role").toString().contains("candidate"));
        checkLimits(cluster);
    }

    private static void checkPrefix(SecuredCluster web, String backup) {
        web.look("kv", "put", "web/a", "1");
        for (String command : List.of(
                "kv get secret",
                "kv del secret",
                "kv scan",
                "snapshot save --overwrite " + backup)) {
            assertDenied(
                    web,
                    command,
                    "'web'",
                    "only keys that start with 'web/'",
                    command.startsWith("snapshot") ? "tls client" : " web/");
        }
        try (ClusterClient client = web.client(ProcessCluster.BOUND)) {
            Scan fromOutside = Scan.newBuilder()
                    .setPrefix(ByteString.copyFromUtf8("web/"))
                    .setAfter(ByteString.copyFromUtf8("a"))
                    .build();
            assertThat(client.scan(fromOutside).response().getPage().getItemsList())
                    .extracting(item -> item.getKey().toStringUtf8())
                    .containsExactly("web/a");
        }
    }

    private static void checkLocksAndWatches(SecuredCluster cluster, String large)
            throws InterruptedException {
        SecuredCluster writer = cluster.as("writer");
        try (RaftdClient web = RaftdClient.connect(cluster.as("web").reach(ProcessCluster.BOUND));
                RaftdClient holder = RaftdClient.connect(writer.reach(ProcessCluster.BOUND));
                KeyWatch watch = web.watch(Keys.prefix("web/"));
                HeldLock lock = holder.lock("job")) {
            assertThat(writer.inside("lock", "job", "--wait", "0", "--", "/bin/true")
                            .exit())
                    .isEqualTo(124);
            holder.fenced(lock).put("web/large", large);
            List<KeyEvent> events = await().atMost(ProcessCluster.BOUND)
                    .until(() -> watch.next().events(), found -> !found.isEmpty());
            assertThat(events).extracting(event -> event.value().toString()).containsExactly(large);
            assertThat(cluster.inside("status", "-o", "wide").out())
                    .containsPattern("watches on n.: [1-9] open, 0 cancelled");
        }
        assertThat(writer.inside("lock", "job", "--", "/bin/sh", "-c", "exit 7").exit())
                .isEqualTo(7);
        Ended denied = cluster.as("reader").inside("lock", "job", "--", "/bin/true");
        assertThat(denied.exit()).isEqualTo(125);
        assertThat(denied.err()).contains("needs writer");
        assertDenied(cluster.as("web"), "kv watch secret", "only keys that start with 'web/'");
    }

    private static void checkLocksWithinPrefix(SecuredCluster web) {
        for (String verb : List.of("lock web/job", "once web/job --per 1h")) {
            Ended ran = web.inside((verb + " -- /bin/true").split(" "));
            assertThat(ran.exit()).as(ran.err()).isZero();
            assertThat(web.inside("locks", "web/job").exit()).as("released").isEqualTo(7);
        }
        for (String name : List.of("job", "web", "web%2Fjob")) {
            Ended denied = web.inside("lock", name, "--", "/bin/true");
            assertThat(denied.exit()).isEqualTo(125);
            assertThat(denied.err()).contains("only keys that start with 'web/'");
        }
        assertDenied(web, "locks", "only keys that start with 'web/'");
    }

    private static void checkLimits(SecuredCluster cluster) {
        for (Endpoint node : Endpoint.parseList(cluster.endpoints())) {
            assertDenied(cluster.as("monitor"), "kv get secret --stale -e " + node, "needs reader");
            assertDenied(
                    cluster.as("reader"),
                    "kv put secret 2 -e " + node,
                    "'reader'",
                    "needs writer",
                    "tls client");
            assertDenied(
                    cluster.as("writer"), "member remove n2 -y --force -e " + node, "needs admin");
        }
    }
}
