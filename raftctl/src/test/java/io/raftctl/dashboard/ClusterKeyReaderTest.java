package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.client.ClientOptions;
import io.raftd.client.Login;
import io.raftd.protocol.Endpoint;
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
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterKeyReaderTest {
    @Test
    void onlyACertificateWithoutALoginConfinesTheKeys(@TempDir Path directory) throws IOException {
        CertificateAuthority ca = CertificateAuthority.create(Validity.days(1));
        CertifiedKey web = ca.issue(
                "web", CertificateClaims.ofClient(AccessRole.READER, "web/"), Validity.days(1));
        TlsFiles files = TlsFiles.in(directory);
        Files.writeString(files.ca(), Pem.encode(ca.signer().chain()));
        Files.writeString(files.certificate(), Pem.encode(web.chain()));
        Files.writeString(files.key(), Pem.encode(web.key()));
        assertThat(Stream.of(
                        with(files),
                        with(files).withLogin(new Login("ann", "pw")),
                        with(new TlsFiles(files.ca(), null, null))))
                .map(options -> ClusterKeyReader.prefixOf(options).toStringUtf8())
                .containsExactly("web/", "", "");
    }

    private static ClientOptions with(TlsFiles files) throws IOException {
        Duration second = Duration.ofSeconds(1);
        return new ClientOptions(
                Endpoint.parseList("127.0.0.1:1"), second, second, TlsCredentials.load(files));
    }
}
