package io.raftctl.access.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cli.GoldenTranscript;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.Certificates;
import io.raftd.tls.CertifiedKey;
import io.raftd.tls.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the offline subcommands of {@code raftctl tls}, and checks their files with OpenSSL. */
@Tag("slow")
class TlsCommandTest {
    private static final String NODES = "n1=10.0.0.1:7001,n2=n2.example:7001,n3=[fd00::3]:7001";

    private final Cli cli = new Cli();

    @TempDir
    private Path directory;

    private Path pki() {
        return directory.resolve("pki");
    }

    private String[] words(String line) {
        return Stream.of(("tls " + line).split(" "))
                .map(word -> word.replace("pki", pki().toString()))
                .toArray(String[]::new);
    }

    private void succeed(String line) {
        Cli.Result result = cli.run(words(line));
        assertThat(result.exit()).as(result.err()).isZero();
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(pki())) {
            for (Path path : all.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                        .as("%s", path)
                        .endsWith("------");
                files.put(path, Files.isDirectory(path) ? "" : Files.readString(path));
            }
        }
        return files;
    }

    private void verifyWithOpenSsl() throws IOException {
        String verify = "openssl verify -x509_strict -CAfile n1/ca.crt -purpose ";
        ExternalTool.run(
                pki(), verify + "sslclient n1/tls.crt n2/tls.crt n3/tls.crt admin/tls.crt");
        ExternalTool.run(pki(), verify + "sslserver -verify_ip 10.0.0.1 n1/tls.crt");
        ExternalTool.run(pki(), verify + "sslserver -verify_hostname n2.example n2/tls.crt");
        ExternalTool.run(pki(), verify + "sslserver -verify_ip fd00::3 n3/tls.crt");
    }

    @Test
    void outputMatchesTranscript() {
        GoldenTranscript transcript = new GoldenTranscript()
                .replacing(Pattern.quote(directory + "/"), "")
                .replacing("CA [0-9a-f]{8}", "CA 5e0c77a1")
                .replacing("20\\d\\d-\\d\\d-\\d\\d", "2037-01-01");
        for (String line : List.of(
                "renew pki",
                "init pki n1",
                "init pki " + NODES,
                "init pki " + NODES,
                "node pki n4=10.0.0.4:7001",
                "node pki n4=10.0.0.4:7001",
                "client pki web --role writer --prefix web/",
                "client pki web --role writer --prefix web/",
                "client pki web --role admin",
                "client pki ../x --role admin",
                "client pki x --role root",
                "client pki x --role admin --prefix a",
                "client pki x --role reader --prefix=",
                "renew pki n2 web --days 90",
                "renew pki n9",
                "rotate-ca pki",
                "show pki",
                "show pki/n1/tls.key",
                "init pki2 n1=127.0.0.1:7001,n2=localhost:7002,n3=a.example:7001,n4=a.example:7002",
                "renew pki2 n1 n4",
                "init pki3 n1=db1:7001 --san db.example,10.0.0.9",
                "node pki3 n2=db2:7001",
                "node pki3 n2=db2:7001 --san 10.0.0.9 --san DB.example",
                "node pki3 n2=db2:7001 --san other.example",
                "node pki3 n3=db3:7001 --san db..example")) {
            transcript.run(cli, words(line));
        }
        transcript.verify("tls");
    }

    @Test
    void openSslAcceptsTheCertificatesAtEveryStepOfARotation() throws IOException {
        succeed("init pki --days 36500 " + NODES);
        Map<Path, String> before = files();
        verifyWithOpenSsl();
        for (int step = 1; step <= 3; step++) {
            succeed("rotate-ca pki --force");
            verifyWithOpenSsl();
        }
        assertThat(files().keySet()).isEqualTo(before.keySet());
        assertThat(files().values())
                .noneMatch(text -> text.contains(before.get(pki().resolve("ca.crt"))));
    }

    @Test
    void extraHostsSurviveRenewalAndRotationAndReachNewNodes() throws IOException {
        succeed("init pki " + NODES
                + " --san https://db.example:7001,*.db.example --san [fd00::9]");
        succeed("node pki n1=10.0.0.11:7001 --overwrite");
        succeed("node pki n4=10.0.0.4:7001");
        succeed("renew pki");
        for (int step = 1; step <= 3; step++) {
            succeed("rotate-ca pki --force");
        }
        for (String host : List.of("hostname db.example", "hostname a.db.example", "ip fd00::9")) {
            ExternalTool.run(
                    pki(),
                    "openssl verify -x509_strict -CAfile ca.crt -purpose sslserver -verify_" + host
                            + " n1/tls.crt n2/tls.crt n3/tls.crt n4/tls.crt");
        }
    }

    @Test
    void newNodeInheritsOnlyTheHostsThatAllOthersShare() throws IOException {
        succeed("init pki n1=db1:7001,n2=db2:7001 --san db");
        succeed("node pki n1=db1:7001 --san db,public1 --overwrite");
        succeed("node pki n3=db3:7001");
        succeed("node pki n4=db4:7001 --san=");
        CaDirectory ca = new CaDirectory(pki(), 1);
        assertThat(ca.claims("n3").hosts()).containsExactly("db3", "localhost", "127.0.0.1", "db");
        assertThat(ca.claims("n4").hosts()).containsExactly("db4", "localhost", "127.0.0.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,,b", "*", "a.*.b", "10.0.0.256", "bücher.example", "a/b", "DNS:a"})
    void invalidExtraHostCreatesNothing(String host) {
        Cli.Result result = cli.run(words("init pki " + NODES + " --san " + host));
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("is not a host name or an IP address");
        assertThat(pki()).doesNotExist();
    }

    @Test
    void renewAlsoRenewsAnExpiredCa() throws IOException {
        succeed("init pki " + NODES);
        List<X509Certificate> chain = Pem.read(pki().resolve("ca.crt")).certificates();
        CertificateAuthority expired = new CertificateAuthority(new CertifiedKey(
                        Pem.read(pki().resolve("ca.key")).key(chain.get(0)), chain))
                .renew(new Validity(Instant.EPOCH, Instant.ofEpochSecond(60)));
        Files.writeString(pki().resolve("ca.crt"), Pem.encode(expired.signer().chain()));
        succeed("renew pki");
        assertThat(Certificates.validFrom(
                        Pem.read(pki().resolve("n1/ca.crt")).certificates().get(0)))
                .isEqualTo(Instant.EPOCH);
        verifyWithOpenSsl();
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(pki())) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file));
            }
        }
        return contents;
    }

    private void assertChangesNothing(String line, String problem) throws IOException {
        Map<Path, String> before = contents();
        Cli.Result result = cli.run(words(line));
        assertThat(result.exit()).as(line).isNotZero();
        assertThat(result.err()).contains(problem);
        assertThat(contents()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {OpenSslPki.EC, OpenSslPki.RSA})
    void signsWithAnOperatorsCaAndLeavesItAlone(String newKey) throws IOException {
        new OpenSslPki(pki(), newKey).ca("ca", "nameConstraints=critical,permitted;DNS:example");
        Files.writeString(pki().resolve("nodes.txt"), "n1=n1.example:7001\n");
        Map<Path, String> before = contents();
        succeed("client pki web --role writer");
        succeed("renew pki");
        ExternalTool.run(pki(), "openssl verify -CAfile ca.crt -purpose sslclient web/tls.crt");
        assertThat(contents()).containsAllEntriesOf(before);
        assertChangesNothing("rotate-ca pki --force", "was not written by raftctl");
        assertChangesNothing("node pki n2=n2.other:7001", "name constraints");
    }

    @Test
    void leavesAnOperatorsFilesInItsOwnDirectoryAlone() throws IOException {
        succeed("init pki --days 1 " + NODES);
        OpenSslPki theirs = new OpenSslPki(pki().resolve("theirs"), OpenSslPki.EC);
        theirs.ca("ca");
        theirs.issue("tls", "ca", "/CN=theirs", "subjectAltName=URI:raftd:client:reader");
        Files.writeString(
                Files.createDirectory(pki().resolve("pending")).resolve("tls.key"), "key");
        for (String line : List.of(
                "client pki theirs --role admin --overwrite",
                "client pki pending --role admin",
                "node pki theirs=10.0.0.9:7001 --overwrite",
                "renew pki",
                "rotate-ca pki --force")) {
            assertChangesNothing(line, "was not written by raftctl");
        }

        // This renews the CA's certificate, and so rewrites the other holders' ca.crt.
        String theirCa = Files.readString(pki().resolve("theirs/ca.crt"));
        succeed("renew pki n1 --days 9000");
        assertThat(pki().resolve("theirs/ca.crt")).hasContent(theirCa);

        Files.writeString(pki().resolve("ca.crt"), theirCa, StandardOpenOption.APPEND);
        String bundle = Files.readString(pki().resolve("ca.crt"));
        succeed("renew pki n1 --days 20000");
        assertThat(pki().resolve("ca.crt")).hasContent(bundle);
        assertChangesNothing("rotate-ca pki --force", "ca.crt was not written by raftctl");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genrsa -traditional",
                "genrsa",
                "ecparam -genkey -name secp384r1",
                "genpkey -algorithm ed25519"
            })
    void readsTheKeyFormatsOfOtherTools(String generate) throws IOException {
        ExternalTool.run(directory, "openssl " + generate + " -out tls.key");
        ExternalTool.run(
                directory, "openssl req -x509 -key tls.key -subj /O=Example/CN=a -out tls.crt");
        Path saved = directory.resolve("tls.crt");
        Files.writeString(
                saved, Files.readString(saved).replace("\n", "\r\n"), StandardCharsets.UTF_16);
        List<X509Certificate> chain = Pem.read(saved).certificates();
        assertThat(new CertifiedKey(Pem.read(directory.resolve("tls.key")).key(chain.get(0)), chain)
                        .isPair())
                .isTrue();
    }

    @Test
    void repeatedInitChangesNothingEvenWithoutTheKeyOfTheCa() throws IOException {
        succeed("init pki " + NODES + " --san db.example");
        assertUnchanged("init pki " + NODES + " --san db.example", 0, "");
        assertUnchanged("init pki n1=10.0.0.1:7001", 0, "");
        Files.delete(pki().resolve("ca.key"));
        assertUnchanged("init pki " + NODES, 0, "has no ca.key");
        assertUnchanged("init pki n4=10.0.0.4:7001", 7, "move ca.key back");
    }

    private void assertUnchanged(String line, int exit, String message) throws IOException {
        Map<Path, String> before = files();
        Cli.Result result = cli.run(words(line));
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(result.out()).isEqualTo(exit == 0 ? "unchanged\n" : "");
        assertThat(result.err()).contains(message);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void initIssuesOnlyWhatIsMissing() throws IOException {
        Files.createDirectory(pki());
        succeed("init pki n1=10.0.0.1:7001,n2=n2.example:7001 --san db.example");
        Map<Path, String> before = files();
        assertThat(cli.run(words("init pki " + NODES)).out())
                .startsWith("Created certificates for n3;")
                .contains("--join 10.0.0.1:7001,n2.example:7001", "member add n3")
                .doesNotContain("--bootstrap");
        before.remove(pki().resolve("nodes.txt"));
        assertThat(files()).containsAllEntriesOf(before);
        assertUnchanged("init pki " + NODES + " --san db.example", 0, "");

        for (String file : List.of("nodes.txt", "n2/tls.key", "admin/tls.key", "admin/tls.crt")) {
            Files.delete(pki().resolve(file));
        }
        assertThat(cli.run(words("init pki " + NODES)).out())
                .startsWith("Created certificates for admin and n2;");
        assertUnchanged("init pki " + NODES, 0, "");
        verifyWithOpenSsl();
    }

    @Test
    void initRefusesCertificatesThatDoNotFit() throws IOException {
        succeed("init pki " + NODES);
        assertUnchanged("init pki a=h:1,n1=10.0.0.9:7001", 6, "n1=10.0.0.9:7001 --overwrite");
        assertUnchanged("init pki " + NODES + " --san db.example", 6, "db.example --overwrite");
        succeed("client pki admin --role reader --overwrite");
        assertUnchanged("init pki " + NODES, 6, "--role admin --overwrite");
        assertUnchanged("init pki/n1 " + NODES, 6, "specify a new or empty directory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls.key", "ca.crt", "tls.crt tls.key ca.crt"})
    void filesOfAnotherCaAreNeitherAcceptedNorOverwritten(String copied) throws IOException {
        succeed("init pki " + NODES);
        succeed("init pki2 " + NODES);
        for (String file : copied.split(" ", -1)) {
            Files.writeString(
                    pki().resolve("n1/" + file),
                    Files.readString(directory.resolve("pki2/n1/" + file)));
        }
        assertUnchanged("init pki " + NODES, 6, "n1 cannot be used");
        assertUnchanged("node pki n1=10.0.0.1:7001", 6, "tls renew");
        succeed("renew pki n1");
        assertUnchanged("init pki " + NODES, 0, "");
    }

    @Test
    void expiredCertificateIsNotCalledUnchanged() throws IOException {
        succeed("init pki " + NODES);
        new CaDirectory(pki(), 0).renew(List.of("admin"));
        await().until(() -> cli.run(words("client pki admin --role admin")).exit() != 0);
        assertUnchanged("init pki " + NODES, 6, "has expired");
    }
}
