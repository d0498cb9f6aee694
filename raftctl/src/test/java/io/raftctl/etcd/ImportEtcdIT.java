package io.raftctl.etcd;

import static io.raftctl.e2e.ProcessCluster.BOUND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.Launchers.Ended;
import io.raftctl.e2e.OperatedCluster;
import io.raftctl.playground.LoopbackPorts;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LeaseGrantResponse;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.protocol.Endpoint;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests {@code raftctl import etcd}. The source of the import is a second raftd, which serves
 * etcd's API. In the suite {@code etcd}, the tests also import from a real etcd.
 */
class ImportEtcdIT {
    @RegisterExtension
    final OperatedCluster source = new OperatedCluster();

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @RegisterExtension
    final ClientPrograms programs = new ClientPrograms();

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static void put(GrpcClient etcd, ByteString key, ByteString value, long lease)
            throws Exception {
        etcd.call(
                "/etcdserverpb.KV/Put",
                PutRequest.newBuilder()
                        .setKey(key)
                        .setValue(value)
                        .setLease(lease)
                        .build(),
                PutResponse.parser());
    }

    private static void grant(GrpcClient etcd, long id) throws Exception {
        etcd.call(
                "/etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(id).setTTL(600).build(),
                LeaseGrantResponse.parser());
    }

    /**
     * Writes 307 keys. Two of them belong to a lock, and the holder's key sorts after the waiter's
     * key.
     */
    private static void fill(GrpcClient etcd) throws Exception {
        for (int i = 0; i < 300; i++) {
            put(etcd, bytes("app/" + i), bytes("v" + i), 0);
        }
        for (int i = 0; i < 3; i++) {
            put(etcd, bytes("large/" + i), bytes("x".repeat((1536 << 10) - 64)), 0);
        }
        put(etcd, ByteString.fromHex("00"), ByteString.EMPTY, 0);
        put(etcd, ByteString.fromHex("ffff"), ByteString.fromHex("00ff"), 0);
        for (long lease : List.of(0xbbL, 0xaaL)) {
            grant(etcd, lease);
            put(etcd, bytes("lock/" + Long.toHexString(lease)), ByteString.EMPTY, lease);
        }
    }

    private static List<KeyValuePair> contents(GrpcClient client) throws Exception {
        ByteString all = ByteString.fromHex("00");
        return client
                .call(
                        "/etcdserverpb.KV/Range",
                        RangeRequest.newBuilder().setKey(all).setRangeEnd(all).build(),
                        RangeResponse.parser())
                .getKvsList()
                .stream()
                .map(pair -> pair.toBuilder()
                        .clearCreateRevision()
                        .clearModRevision()
                        .clearVersion()
                        .build())
                .toList();
    }

    private static GrpcClient connect(OperatedCluster cluster) throws Exception {
        cluster.bootstrap(1);
        cluster.awaitLeader();
        return GrpcClient.connect(Endpoint.parse(cluster.endpoints()), null, BOUND);
    }

    private Ended run(String options) {
        return daemons.inside(("import etcd " + options).split(" "));
    }

    private Ended logIn(String options, String password) {
        Map<String, String> environment = new HashMap<>(daemons.environment());
        environment.put("ETCDCTL_PASSWORD", password);
        return Launchers.inside(
                environment, List.of(("import etcd --user root " + options).split(" ")));
    }

    private static void assertFailed(Ended ended, int exit, String... texts) {
        assertThat(ended.err()).contains(texts).contains("next: ");
        assertThat(ended.exit()).as(ended.err()).isEqualTo(exit);
    }

    private long created(String key) {
        return daemons.look("kv", "get", key).get("createRevision").getAsLong();
    }

    @Test
    void largeValuesAfterSmallOnesFitASmallHeap() throws Exception {
        try (GrpcClient etcd = connect(source);
                GrpcClient raftd = connect(daemons)) {
            for (int i = 0; i < 48 + 50; i++) {
                String value = "x".repeat(i < 48 ? 1 : 1 << 20);
                put(etcd, bytes("%03d".formatted(i)), bytes(value), 0);
            }
            Map<String, String> environment = new HashMap<>(daemons.environment());
            environment.put("RAFTCTL_JAVA_OPTS", "-Xmx96m");
            Ended ended = Launchers.raftctl(
                    environment, List.of("import", "etcd", "--endpoints=" + source.endpoints()));
            assertThat(ended.exit()).as(ended.err()).isZero();
            assertThat(contents(raftd)).hasSize(98);
        }
    }

    @Test
    void copiesOneRevisionAndOverwritesOnlyWithConsent() throws Exception {
        try (GrpcClient etcd = connect(source);
                GrpcClient raftd = connect(daemons)) {
            fill(etcd);
            String from = "--endpoints=http://" + source.endpoints();
            daemons.look("kv", "put", "app/7", "mine");
            daemons.look("kv", "put", "extra", "mine");

            assertThat(run(from + " --dry-run --prefix app/").out()).isEqualTo("""
                    Compared with revision 308 of etcd; nothing changed
                    Equal:          0 keys
                    Different:      1 key ('app/7')
                    Only in etcd:   299 keys ('app/0' and 298 more)
                    Only in raftd:  0 keys
                    """);
            assertFailed(run(from), 2, "Overwrite 1 key ('app/7') in raftd?", "--yes");
            assertThat(contents(raftd)).hasSize(2);

            // Use the launcher script, to check that it puts Netty on the class path. Also check
            // that --to overrides RAFTCTL_ENDPOINTS.
            assertThat(source.ctl("import", "etcd", from, "--to", daemons.endpoints(), "--yes"))
                    .isEqualTo(new Ended(0, """
                    Imported 307 keys from revision 308 of etcd
                    Equal:          307 keys
                    Different:      0 keys
                    Only in etcd:   0 keys
                    Only in raftd:  1 key ('extra')
                    """, ""));
            daemons.look("kv", "del", "extra");
            assertThat(contents(raftd).equals(contents(etcd))).isTrue();
            assertThat(created("lock/bb")).isLessThan(created("lock/aa"));
            assertThat(run(from).out()).isEqualTo("unchanged\n");

            assertLaterChangesInEtcdAreReported(etcd, from);
            assertConcurrentWriteIsKept(from);
        }
    }

    private void assertLaterChangesInEtcdAreReported(GrpcClient etcd, String from)
            throws Exception {
        grant(etcd, 0xcc);
        put(etcd, bytes("app/1"), bytes("early"), 0xcc);
        Ended ended = confirmAfter(() -> source.look("kv", "put", "app/1", "late"), from);

        assertThat(ended.exit()).as(ended.err()).isZero();
        assertThat(ended.err()).contains("etcd has changed, and is now at revision 310");
        assertThat(daemons.inside("kv", "get", "app/1").out()).isEqualTo("early\n");
    }

    private void assertConcurrentWriteIsKept(String from) {
        Ended ended = confirmAfter(() -> daemons.look("kv", "put", "lock/aa", "mine"), from);

        assertFailed(ended, 11, "stopped after 1 key: another client wrote 'lock/aa'");
        assertThat(daemons.inside("kv", "get", "lock/aa").out()).isEqualTo("mine\n");
        assertThat(run(from + " --yes").out()).startsWith("Imported 1 key ");
    }

    /** Runs an import, and makes a change while the import waits for its confirmation. */
    private Ended confirmAfter(Runnable change, String from) {
        InputStream answer = new ByteArrayInputStream("y\n".getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                change.run();
                return super.read(buffer, offset, length);
            }
        };
        Cli.Result result = new Cli()
                .with("RAFTCTL_STDIN_TTY", "1")
                .stdin(answer)
                .run("import", "etcd", from, "--to", daemons.endpoints());
        return new Ended(result.exit(), result.out(), result.err());
    }

    @Test
    void explainsWrongOptions() throws IOException {
        try (Socket deaf = new Socket()) {
            deaf.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "127.0.0.1:" + deaf.getLocalPort();
            String to = "--to " + address;
            String both = to + " --endpoints " + address;

            assertFailed(run(to), 2, "etcd's address is missing");
            assertFailed(run(to + " --endpoints https://" + address), 2, "add --cacert");
            assertFailed(run(both + " --user root"), 2, "ETCDCTL_PASSWORD");
            assertFailed(run(both + " --user root:secret"), 2, "takes no password");
            assertFailed(run(both), 3, "cannot reach etcd", address);
        }
    }

    @Test
    @Tag("etcd")
    void importsFromARealEtcdWithTlsAndAPassword() throws Exception {
        List<Integer> ports = LoopbackPorts.free(2);
        String url = "https://127.0.0.1:" + ports.get(0);
        TlsFiles files = startEtcd(url, "http://127.0.0.1:" + ports.get(1));
        String from = "--endpoints=%s --cacert=%s --cert=%s --key=%s"
                .formatted(url, files.ca(), files.certificate(), files.key());
        ClientPrograms.eventually(
                () -> programs.run(ClientPrograms.ETCDCTL, from + " endpoint health"));
        try (GrpcClient etcd =
                        GrpcClient.connect(Endpoint.parse(url), TlsCredentials.load(files), BOUND);
                GrpcClient raftd = connect(daemons)) {
            fill(etcd);
            List<KeyValuePair> expected = contents(etcd);
            put(etcd, bytes("z".repeat(5000)), ByteString.EMPTY, 0);
            assertFailed(run(from), 2, "has 5000 bytes");
            assertThat(contents(raftd)).isEmpty();
            for (String words : List.of("del --prefix z", "user add root:secret", "auth enable")) {
                programs.run(ClientPrograms.ETCDCTL, from + " " + words);
            }

            assertFailed(run(from), 8, "permission denied");
            assertFailed(logIn(from, "wrong"), 8, "authentication failed");
            assertFailed(run("--endpoints " + Endpoint.parse(url)), 3, "--cacert");
            // The first endpoint fails, because it does not speak TLS.
            Ended ended = logIn(from.replace(url, daemons.endpoints() + "," + url), "secret");

            assertThat(ended.out()).as(ended.err()).startsWith("Imported 307 keys");
            assertThat(contents(raftd).equals(expected)).isTrue();
            assertThat(programs.run(
                            ClientPrograms.ETCDCTL,
                            "lease timetolive aa --endpoints",
                            daemons.endpoints()))
                    .contains("TTL(600s)");
        }
    }

    private TlsFiles startEtcd(String clients, String peers) throws Exception {
        String request = "req -x509 -newkey rsa:2048 -nodes ";
        programs.run("openssl", request + "-subj /CN=ca -keyout ca.key -out ca.crt");
        programs.run("openssl", request + """
                -subj /CN=etcd -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key
                -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE
                """);
        programs.start(ClientPrograms.ETCD, """
                --listen-client-urls=%1$s --advertise-client-urls=%1$s --listen-peer-urls=%2$s
                --initial-advertise-peer-urls=%2$s --initial-cluster=default=%2$s
                --cert-file=tls.crt --key-file=tls.key --trusted-ca-file=ca.crt --client-cert-auth
                """.formatted(clients, peers));
        return TlsFiles.in(programs.directory());
    }
}
