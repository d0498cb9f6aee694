package io.raftctl.backup.etcd;

import static io.raftctl.e2e.ProcessCluster.BOUND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LeaseGrantResponse;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests {@code raftctl import etcd} and {@code export etcd}. The other side is a generated backup,
 * or a second raftd, which serves etcd's API. In the suite {@code etcd}, it is a real etcd.
 */
class ImportEtcdIT {
    @RegisterExtension
    final OperatedCluster source = new OperatedCluster();

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @RegisterExtension
    final OperatedCluster narrow = new OperatedCluster("--max-request", "64KiB");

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

    private static RangeResponse all(GrpcClient client) throws Exception {
        ByteString all = ByteString.fromHex("00");
        return client.call(
                "/etcdserverpb.KV/Range",
                RangeRequest.newBuilder().setKey(all).setRangeEnd(all).build(),
                RangeResponse.parser());
    }

    /** Returns the keys without their revisions. */
    private static List<KeyValuePair> contents(GrpcClient client) throws Exception {
        return all(client).getKvsList().stream()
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
    @Tag("gate")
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
    void mergeAfterARehearsalSucceedsOnlyWithEtcdsLatestValues() throws Exception {
        try (GrpcClient etcd = connect(source);
                GrpcClient raftd = connect(daemons)) {
            String merge = "--merge --yes --endpoints=" + source.endpoints();
            grant(etcd, 111);
            put(etcd, bytes("svc/a"), bytes("old address"), 111);
            assertThat(run(merge).exit()).isZero();
            List<KeyValuePair> rehearsed = contents(raftd);
            grant(etcd, 222);
            put(etcd, bytes("svc/a"), bytes("new address"), 222);

            assertFailed(run(merge), 11, "'svc/a'", "--force");
            assertThat(contents(raftd)).isEqualTo(rehearsed);

            assertThat(run(merge + " --force").exit()).isZero();
            assertThat(contents(raftd)).isEqualTo(contents(etcd));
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
                    Compared raftd with revision 308 of etcd; nothing was imported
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
                    """, """
                    The keys get new revisions and versions, because clients have written to raftd
                    Raised raftd's revision from 3 to 308 to match etcd, and cleared raftd's history
                    """));
            daemons.look("kv", "del", "extra");
            assertThat(contents(raftd).equals(contents(etcd))).isTrue();
            assertThat(created("lock/bb")).isGreaterThan(308).isLessThan(created("lock/aa"));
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

        assertThat(ended.exit()).as(ended.err()).isEqualTo(11);
        assertThat(ended.err()).contains("etcd has changed since revision 309, and is now at 310");
        assertThat(daemons.inside("kv", "get", "app/1").out()).isEqualTo("early\n");
    }

    private void assertConcurrentWriteIsKept(String from) {
        Ended ended = confirmAfter(() -> daemons.look("kv", "put", "lock/aa", "mine"), from);

        assertFailed(ended, 11, "stopped after 1 key\n  another client wrote 'lock/aa'");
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

    private Ended importFile(byte[] file, String options) throws IOException {
        Path path = Files.write(programs.directory().resolve("etcd.db"), file);
        return run(("--file " + path + " " + options).strip());
    }

    @Test
    @Tag("smoke")
    void importsABackupExactlyUntilAClientWrites() throws Exception {
        SampleDatabase etcd = new SampleDatabase(5_000_000).lease(7, 600).lease(8, 600);
        etcd.put("a", "1", 0).put("b", "x".repeat(300_000), 7).put("a", "2", 0).put("c", "", 0);
        try (GrpcClient raftd = connect(daemons)) {
            byte[] damaged = etcd.backup();
            damaged[damaged.length / 2]++;
            assertFailed(importFile(damaged, ""), 9, "the checksum does not match");
            assertThat(importFile(etcd.backup(), "--dry-run").out()).contains("Would keep:");
            assertThat(all(raftd).getHeader().getRevision()).isEqualTo(1);

            assertThat(importFile(etcd.backup(), "").out())
                    .startsWith("Imported 3 keys from revision 5000004 of etcd")
                    .contains("all revisions, and 2 leases");
            assertThat(all(raftd).getKvsList().equals(etcd.keys())).isTrue();

            etcd.delete("c");
            assertFailed(
                    importFile(etcd.backup(), ""), 2, "Replace the keys from the previous import");
            assertFailed(
                    importFile(etcd.file(), "--yes"), 11, "is not a backup", "deleted 1 key ('c')");
            assertThat(all(raftd).getKvsList().equals(etcd.keys())).isTrue();
            assertThat(all(raftd).getHeader().getRevision()).isEqualTo(5_000_005);

            byte[] tooLong = new SampleDatabase(1).put("k".repeat(4097), "", 0).backup();
            assertFailed(importFile(tooLong, "--yes"), 2, "is too long: 4097 bytes");

            byte[] other = new SampleDatabase(1).put("a", "1", 0).backup();
            assertThat(importFile(other, "--dry-run").err())
                    .contains("import from a different etcd");
            assertFailed(
                    importFile(
                            new SampleDatabase(5_000_000)
                                    .put("a", "1", 0)
                                    .user("u".repeat(300), "root")
                                    .backup(),
                            "--dry-run"),
                    2,
                    "etcd's user 'uuu");

            put(raftd, bytes("mine"), ByteString.EMPTY, 8);
            etcd.bump(100).put("d", "", 0).user("root", "root").authentication(true);
            assertFailed(importFile(etcd.backup(), ""), 6, "requires passwords", "--insecure");
            assertThat(importFile(etcd.backup(), "--insecure").err())
                    .contains("clients have written", "the keys are open to every client");
            assertThat(contents(raftd)).hasSize(4);
            assertThat(created("d")).isEqualTo(5_000_107);
            assertThat(importFile(etcd.bump(100).backup(), "-o json").err())
                    .contains("Raised raftd's revision", "the keys are open to every client");
        }
    }

    @Test
    void mergeKeepsWithinASmallRequestLimit() throws Exception {
        SampleDatabase etcd = new SampleDatabase(1).put("k".repeat(4096), "v".repeat(60 << 10), 0);
        for (int i = 0; i < 3000; i++) {
            etcd.put("%04d".formatted(i), "v".repeat(i < 200 ? 2048 : 140), 0);
        }
        try (GrpcClient raftd = connect(narrow)) {
            Ended ended = importFile(etcd.backup(), "--merge --to " + narrow.endpoints());
            assertThat(ended.out()).as(ended.err()).startsWith("Imported 3001 keys");
            assertThat(contents(raftd)).hasSize(3001);
        }
    }

    private static SampleDatabase rehearsal() {
        return new SampleDatabase(1).put("kept", "1", 0).put("old", "1", 0).user("root", "root");
    }

    private static SampleDatabase withShop(SampleDatabase etcd) {
        return etcd.user("ann", "shop").role("shop", "", "b", "k", "", "m", "m\0", "x", "\0");
    }

    @Test
    void mergesOnlyOnRequestIfThatKeepsWhatEtcdHasDropped() throws Exception {
        try (GrpcClient raftd = connect(daemons)) {
            assertThat(importFile(withShop(rehearsal()).backup(), "").exit()).isZero();
            put(raftd, bytes("mine"), ByteString.EMPTY, 0);
            RangeResponse before = all(raftd);

            SampleDatabase later = withShop(rehearsal()).delete("old").put("new", "1", 0);
            Map<String, SampleDatabase> drops = Map.of(
                    "1 key ('old')", later,
                    "2 keys ('kept' and 'old')",
                            withShop(rehearsal()).delete("old").delete("kept"),
                    "the user 'ann'", rehearsal(),
                    "the role 'shop' of", withShop(rehearsal()).user("ann", "root"),
                    "a permission of", withShop(rehearsal()).role("shop", "k", ""));
            for (var drop : drops.entrySet()) {
                Ended ended = importFile(drop.getValue().backup(), "--yes");
                assertFailed(ended, 6, drop.getKey(), "--merge", "a new cluster");
            }
            assertFailed(importFile(later.backup(), "--dry-run"), 6, "'old'");
            assertThat(all(raftd)).isEqualTo(before);

            for (Ended merged : List.of(
                    importFile(withShop(rehearsal()).put("added", "", 0).backup(), ""),
                    importFile(new SampleDatabase(1).put("foreign", "", 0).backup(), ""),
                    importFile(later.backup(), "--merge"))) {
                assertThat(merged.out()).as(merged.err()).startsWith("Imported 1 key");
            }
            assertThat(contents(raftd)).hasSize(6);
        }
    }

    @Test
    void refusesIfACompactionHidesWhetherTheRehearsalWasOfThisEtcd() throws Exception {
        try (GrpcClient raftd = connect(daemons)) {
            assertThat(importFile(rehearsal().backup(), "").exit()).isZero();
            SampleDatabase later =
                    new SampleDatabase(1).bump(10).put("new", "", 0).compactedAt(10);
            assertFailed(importFile(later.backup(), "--yes"), 6, "'old'", "--merge");
            put(raftd, bytes("mine"), ByteString.EMPTY, 0);
            assertFailed(importFile(later.backup(), "--yes"), 6, "'old'", "--merge");
        }
    }

    @Test
    void replacesARehearsalOfWhichEtcdHasDeletedEveryKey() throws Exception {
        try (GrpcClient raftd = connect(daemons)) {
            SampleDatabase etcd = rehearsal();
            assertThat(importFile(etcd.backup(), "").exit()).isZero();
            importFile(etcd.delete("old").delete("kept").put("new", "", 0).backup(), "--yes");
            assertThat(all(raftd).getKvsList()).isEqualTo(etcd.keys());
        }
    }

    @Test
    void exportsToAStoreWithAHigherRevision() throws Exception {
        try (GrpcClient raftd = connect(daemons);
                GrpcClient etcd = connect(source)) {
            fill(raftd);
            grant(raftd, 0xcc);
            String[] export = {"export", "etcd", "--endpoints", source.endpoints(), "--yes"};
            assertFailed(
                    daemons.inside(export),
                    6,
                    "lower than raftd's revision 308",
                    "--bump-revision 1000308");

            assertFailed(
                    source.inside("export", "etcd", "--endpoints", daemons.endpoints(), "--yes"),
                    6,
                    "would write nothing and delete 307 keys");

            // The old store has an equal key, an outdated one, and the lock's queue the other way.
            SampleDatabase old = new SampleDatabase(1).lease(0xaa, 600).lease(0xbb, 600);
            old.put("app/0", "v0", 0).put("app/1", "v1", 0).put("app/2", "old", 0);
            old.put("gone", "", 0)
                    .put("lock/aa", "", 0xaa)
                    .put("lock/bb", "", 0xbb)
                    .bump(1000);
            importFile(old.backup(), "--to " + source.endpoints());
            assertFailed(
                    daemons.inside(Arrays.copyOf(export, 4)),
                    2,
                    "Overwrite 3 keys and delete 1 key in etcd?");

            assertThat(daemons.inside(export).out()).isEqualTo("""
                    Exported revision 308 of raftd, with 3 leases
                    Written:  305 keys
                    Deleted:  1 key ('gone')
                    Equal:    2 keys
                    """);
            assertThat(contents(etcd).equals(contents(raftd))).isTrue();
            assertThat(source.look("kv", "get", "lock/aa").get("createRevision").getAsLong())
                    .isEqualTo(all(etcd).getHeader().getRevision());
            assertThat(daemons.look(export).get("written").getAsInt()).isZero();
            assertThat(source.inside("kv", "get", "app/0", "--rev", "1001").exit())
                    .isEqualTo(7);

            // The holder's new value must not send it behind the waiter.
            put(raftd, bytes("lock/bb"), bytes("news"), 0xbb);
            put(etcd, bytes("lock/bb"), bytes("other"), 0xbb);
            daemons.look(export);
            assertThat(source.look("kv", "get", "lock/aa").get("createRevision").getAsLong())
                    .isEqualTo(all(etcd).getHeader().getRevision());
            assertFailed(
                    daemons.inside("export", "etcd", "--endpoints", daemons.endpoints()),
                    2,
                    "raftd itself");
            put(etcd, bytes("session"), ByteString.EMPTY, 0xcc);
            assertUserExportsItsShareOfALease(raftd);
        }
    }

    private void assertUserExportsItsShareOfALease(GrpcClient raftd) throws Exception {
        put(raftd, bytes("app/leased"), bytes("alive"), 0xaa);
        for (String words : List.of(
                "role add app",
                "role grant-permission app --prefix read app/",
                "user add app:pw",
                "user grant-role app app",
                "user add root:pw",
                "auth enable --yes")) {
            daemons.look(words.split(" "));
        }
        var login = Map.of("RAFTCTL_USER", "app", "RAFTCTL_PASSWORD", "pw");
        String export = "export etcd --prefix app/ --yes -o json --from %s --endpoints %s"
                .formatted(daemons.endpoints(), source.endpoints());
        assertThat(Launchers.inside(login, List.of(export.split(" "))).err())
                .contains("REFUSED", "requires passwords", "--insecure");
        assertThat(Launchers.inside(login, List.of((export + " --insecure").split(" ")))
                        .err())
                .contains("etcd has authentication disabled", "history was not compacted");
        assertThat(source.inside("kv", "get", "app/leased").out()).isEqualTo("alive\n");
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
            assertFailed(run(both + " --user root:secret"), 2, "must not include a password");
            assertFailed(run(both + " --file db"), 2, "--file cannot be used");
            assertFailed(run(to + " --file missing.db"), 7, "missing.db does not exist");
            assertFailed(run(both), 3, "cannot reach etcd", address);
        }
    }

    @Test
    @Tag("etcd")
    void importsFromARealEtcdWithTlsAndAPassword() throws Exception {
        List<Integer> ports = FreePorts.consecutive(2);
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
            List<KeyValuePair> expected = all(etcd).getKvsList();
            put(etcd, bytes("z".repeat(5000)), ByteString.EMPTY, 0);
            assertFailed(run(from), 2, "is too long: 5000 bytes");
            assertThat(contents(raftd)).isEmpty();
            programs.run(ClientPrograms.ETCDCTL, from + " del --prefix z");

            // etcd has authentication disabled, and needs no password.
            assertThat(logIn(from, "unused").out()).startsWith("Imported 307 keys");
            assertThat(all(raftd).getKvsList().equals(expected)).isTrue();
            for (String words : List.of(
                    "user add root:secret",
                    "user add shop:pw",
                    "role add shop",
                    "role grant-permission shop --prefix read app/",
                    "user grant-role shop shop",
                    "auth enable")) {
                programs.run(ClientPrograms.ETCDCTL, from + " " + words);
            }

            assertFailed(run(from), 8, "permission denied");
            assertFailed(logIn(from, "wrong"), 8, "authentication failed");
            assertFailed(run("--endpoints " + Endpoint.parse(url)), 3, "--cacert");
            // The first endpoint fails, because it does not speak TLS.
            Ended ended = logIn(from.replace(url, daemons.endpoints() + "," + url), "secret");

            assertThat(ended.out()).as(ended.err()).startsWith("Imported 307 keys");
            assertThat(ended.out()).contains("with authentication on");
            String shop = " --user shop:pw --endpoints " + daemons.endpoints();
            assertThat(programs.run(ClientPrograms.ETCDCTL, "get app/7" + shop)).contains("v7");
            assertThat(programs.run(ClientPrograms.ETCDCTL, "lease timetolive aa" + shop))
                    .contains("TTL(600s)");
            assertThatThrownBy(() -> contents(raftd)).isInstanceOf(GrpcException.class);
            assertRaftdTakesItsOwnLogin(from);
        }
    }

    private void assertRaftdTakesItsOwnLogin(String from) {
        assertFailed(logIn(from, "secret"), 8, "RAFTCTL_USER");
        Map<String, String> environment = new HashMap<>(daemons.environment());
        environment.putAll(Map.of("RAFTCTL_USER", "root", "RAFTCTL_PASSWORD", "secret"));
        environment.put("ETCDCTL_PASSWORD", "pw");
        Ended shop = Launchers.inside(
                environment, List.of(("import etcd --user shop --prefix app/ " + from).split(" ")));
        assertThat(shop.out()).as(shop.err()).isEqualTo("unchanged\n");
        assertThat(shop.err()).contains("only raftd's own permissions protect the keys");

        environment.put("ETCDCTL_PASSWORD", "secret");
        Ended root = Launchers.inside(
                environment, List.of(("import etcd --user root --yes " + from).split(" ")));
        assertThat(root.err()).contains("etcd's users and roles replace raftd's 2 users");
        assertThat(root.exit()).isZero();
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
