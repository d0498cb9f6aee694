package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.client.ClientOptions;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.CertifiedKey;
import io.raftd.tls.Pem;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import io.raftd.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A test cluster of three real daemons, set up for TLS the way an operator would do it.
 * {@code raftctl tls} writes the certificates to {@code directory/pki}, and each node gets a copy
 * of its own files. Commands use the certificate of {@code client}.
 */
public record SecuredCluster(OperatedCluster daemons, Path directory, String client)
        implements ProcessCluster {
    static final List<String> IDS = List.of("n1", "n2", "n3");

    /**
     * A daemon option for tests that depend on which node leads, or send megabytes over TLS. Test
     * daemons run without the optimizing compiler. On a busy machine, one large value or cold code
     * can keep the leader from sending heartbeats for longer than the default election timeout.
     */
    static final String LONG_ELECTION_TIMEOUT = "--election-timeout=5s";

    /** Creates and copies the certificates, but starts no daemon. */
    public static SecuredCluster prepare(OperatedCluster daemons, Path directory)
            throws IOException {
        SecuredCluster cluster = new SecuredCluster(daemons, directory, "admin");
        cluster.tls("init", daemons.bootstrapList(IDS.size()));
        Files.writeString(directory.resolve("raftd.toml"), "");
        for (String id : IDS) {
            cluster.copy(id);
        }
        return cluster;
    }

    static SecuredCluster start(OperatedCluster daemons, Path directory) throws IOException {
        SecuredCluster cluster = prepare(daemons, directory);
        daemons.bootstrap(
                IDS.size(), daemon -> daemon.setExtraOptions(cluster.options(daemon.id())));
        cluster.awaitHealthy();
        return cluster;
    }

    private List<String> options(String id, String... more) {
        return Stream.concat(
                        Stream.of(
                                "--tls=" + directory.resolve(id),
                                "--config=" + directory.resolve("raftd.toml")),
                        Stream.of(more))
                .toList();
    }

    /**
     * Switches a running cluster from plain connections to TLS while a client writes. Checks that
     * no write fails or is lost.
     */
    public void migrateFromPlain() {
        try (BackgroundWriter plain = BackgroundWriter.paced(daemons)) {
            restartEach(daemons, plain, "--accept-plain");
            assertThat(inside("status").out()).contains("n1 accepts connections without TLS");
            plain.check();
        }
        try (BackgroundWriter secured = BackgroundWriter.paced(this)) {
            restartEach(this, secured);
            secured.check();
        }
        awaitHealthy();
        assertThat(daemons.inside("status").exit()).isEqualTo(8);
    }

    private void restartEach(ProcessCluster observer, BackgroundWriter load, String... more) {
        for (String id : IDS) {
            LiveNode daemon = daemons.get(id);
            daemon.stop();
            daemon.setExtraOptions(options(id, more));
            daemon.start();
            observer.awaitAll("caught-up=" + id);
            load.awaitMore(20);
        }
    }

    /** Issues a certificate for a new node, starts the node, and makes it a voter. */
    void addNode(String id) throws IOException {
        LiveNode daemon = daemons.add(id, "--join", endpoints());
        tls("node", id + "=" + daemon.address());
        copy(id);
        daemon.setExtraOptions(options(id));
        daemon.start();
        look("member", "add", id, daemon.address());
    }

    Path pki() {
        return directory.resolve("pki");
    }

    /** Returns the same cluster as seen by another client. */
    SecuredCluster as(String other) {
        return new SecuredCluster(daemons, directory, other);
    }

    /** Runs a subcommand of {@code raftctl tls}, and asserts success. */
    void tls(String verb, String... words) {
        look(Stream.concat(Stream.of("tls", verb, pki().toString()), Stream.of(words))
                .toArray(String[]::new));
    }

    /** Copies a node's files from the CA's directory to the node. */
    void copy(String id) throws IOException {
        Path target = Files.createDirectories(directory.resolve(id));
        for (String file : List.of(TlsFiles.CA, TlsFiles.CERTIFICATE, TlsFiles.KEY)) {
            Files.copy(
                    pki().resolve(id).resolve(file),
                    target.resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Copies the files of these nodes, and waits until each node uses them. */
    void deploy(List<String> ids) throws IOException {
        for (String id : ids) {
            long before = reloads(id);
            copy(id);
            daemons.get(id).signal("HUP");
            await().atMost(BOUND).until(() -> reloads(id) > before);
        }
    }

    private long reloads(String id) {
        return daemons.get(id)
                .stderr()
                .lines()
                .filter(line -> line.contains("TLS files reloaded"))
                .count();
    }

    /** Replaces the configuration file of all nodes, and makes them reload it. */
    void configure(String toml) throws IOException {
        Files.writeString(directory.resolve("raftd.toml"), toml);
        IDS.forEach(id -> daemons.get(id).signal("HUP"));
    }

    CertificateAuthority ca() throws IOException {
        List<X509Certificate> chain = Pem.read(pki().resolve(TlsFiles.CA)).certificates();
        return new CertificateAuthority(
                new CertifiedKey(Pem.read(pki().resolve("ca.key")).key(chain.get(0)), chain));
    }

    /**
     * Writes a certificate that {@code raftctl tls} would not issue. Returns a copy of this object
     * whose commands use that certificate.
     */
    SecuredCluster issue(
            CertificateAuthority ca, String name, CertificateClaims claims, Validity validity)
            throws IOException {
        CertifiedKey issued = ca.issue(name, claims, validity);
        Path files = Files.createDirectories(pki().resolve(name));
        Files.writeString(files.resolve(TlsFiles.CA), Files.readString(pki().resolve(TlsFiles.CA)));
        Files.writeString(files.resolve(TlsFiles.CERTIFICATE), Pem.encode(issued.chain()));
        Files.writeString(files.resolve(TlsFiles.KEY), Pem.encode(issued.key()));
        return as(name);
    }

    @Override
    public String endpoints() {
        return daemons.endpoints();
    }

    @Override
    public Map<String, String> environment() {
        return Map.of(
                "RAFTCTL_ENDPOINTS",
                endpoints(),
                "RAFTCTL_TLS",
                pki().resolve(client).toString());
    }

    @Override
    public ClientOptions reach(Duration timeout) {
        try {
            return new ClientOptions(
                    Endpoint.parseList(endpoints()),
                    timeout,
                    Duration.ofSeconds(2),
                    TlsCredentials.load(TlsFiles.in(pki().resolve(client))));
        } catch (TlsException e) {
            throw new UncheckedIOException(e);
        }
    }
}
