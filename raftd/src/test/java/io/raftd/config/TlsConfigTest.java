package io.raftd.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.security.AccessPolicy;
import io.raftd.security.CertificateRule;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.CertifiedKey;
import io.raftd.tls.Pem;
import io.raftd.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that raftd refuses TLS settings that are invalid or would have no effect. */
class TlsConfigTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void writeCertificateOfN2() throws IOException {
        CertificateAuthority ca = CertificateAuthority.create(Validity.days(1));
        CertifiedKey n2 = ca.issue(
                "n2", CertificateClaims.ofNode("n2", List.of("10.0.0.2")), Validity.days(1));
        Files.writeString(directory.resolve(TlsFiles.CA), Pem.encode(ca.signer().chain()));
        Files.writeString(directory.resolve(TlsFiles.CERTIFICATE), Pem.encode(n2.chain()));
        Files.writeString(directory.resolve(TlsFiles.KEY), Pem.encode(n2.key()));
    }

    /** Parses a configuration file whose lines are separated by semicolons. */
    private DaemonConfig parse(String id, String lines) throws IOException {
        Path file = Files.writeString(
                directory.resolve("raftd.toml"),
                lines.replace("DIR", directory.toString()).replace(';', '\n'));
        Map<Setting, String> flags =
                Map.of(Setting.ID, id, Setting.LISTEN, "10.0.0.2:7001", Setting.DATA, "data");
        return DaemonConfig.of(SettingValues.of(flags, Map.of(), file));
    }

    @Test
    void readsSeparateFilesAndAccessRules() throws IOException {
        DaemonConfig config = parse(
                "n2",
                "cacert='DIR/ca.crt';cert='DIR/tls.crt';key='DIR/tls.key';"
                        + "deny=[' web '];[roles];'CN = a, O = b'='Reader'");
        assertThat(requireNonNull(config.tls()).policy())
                .isEqualTo(new AccessPolicy(
                        Map.of(new CertificateRule("CN = a, O = b"), AccessRole.READER),
                        List.of(new CertificateRule("web"))));
    }

    @ParameterizedTest
    @CsvSource({"insecure=false,false", "insecure=true,true", "accept-plain=true,true"})
    void reachableNodeIsOpenOnlyOnRequest(String setting, boolean open) throws IOException {
        DaemonConfig config = parse("n2", "tls='DIR';client-certs='optional';" + setting);
        assertThat(requireNonNull(config.tls()).accepted().open()).isEqualTo(open);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "n4|tls='DIR'|does not belong to node n4",
                "n2|;|raftctl tls init",
                "n2|cacert='DIR/ca.crt'|--cert and --key are missing",
                "n2|tls='DIR/none'|No such file",
                "n2|tls='DIR';key='-----BEGIN secret'|expected the path of a PEM file",
                "n2|insecure=true;join='https://10.0.0.1:7001'|--join has an address with https://",
                "n2|insecure=true;bootstrap='n2=https://10.0.0.2:7001'|but TLS is off",
                "n2|tls='DIR';metrics-listen='https://127.0.0.1:9100'|metrics port has no TLS",
                "n2|insecure=true;deny=['web']|no effect without TLS",
                "n2|insecure=true;accept-plain=true|no effect without TLS",
                "n2|insecure=true;peer-cacert='DIR/ca.crt'|--peer-cacert has no effect without TLS",
                "n2|tls='DIR';peer-cert='DIR/tls.crt'|--peer-key is missing",
                "n2|tls='DIR';tls-min-version='1.1'|1.2 or 1.3",
                "n2|tls='DIR';[roles];'issuer=CN = a'='reader'|is not a valid certificate subject",
                "n2|tls='DIR';deny='web'|deny must be a list",
                "n2|tls='DIR';[roles];a='reader';deny=['web']|put [roles] last",
                "n2|tls='DIR';[roles];a='root'|monitor, reader, writer or admin"
            })
    void explainsUnusableSettings(String id, String lines, String message) {
        assertThatThrownBy(() -> parse(id, lines))
                .isInstanceOf(ExitException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }
}
