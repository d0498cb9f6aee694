package io.raftd.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import io.raftd.tls.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules of {@code deny} and {@code [roles]} on certificates that OpenSSL has made. */
class CertificateRuleTest {
    private static X509Certificate read(String name) throws IOException {
        try (InputStream in =
                CertificateRuleTest.class.getResourceAsStream("/certificates/" + name + ".crt")) {
            return Pem.read(in, name).certificates().get(0);
        }
    }

    /** The subjects are the output of openssl x509 -subject with each -nameopt. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "laptop",
                "DNS:Laptop.example.",
                "subject=DC = example, C = DE, O = \"M\\C3\\BCller, Inc.\", OU = "
                        + "Dev + OU = Ops, serialNumber = 7,"
                        + " title = Lead, CN = laptop, emailAddress = ops@raft.example",
                "emailAddress=ops@raft.example,CN=laptop,title=Lead,serialNum"
                        + "ber=7,OU=Ops+OU=Dev,O=M\\C3\\BCller\\, Inc.,C=DE,DC=example",
                "subject=/DC=example/C=DE/O=M\\xC3\\xBCller, Inc./OU=Dev+OU=Ops"
                        + "/serialNumber=7/title=Lead/CN=laptop/emailAddress=ops@raft.example",
                "subject=DC=example, C=DE, O=Müller\\, Inc., OU=Dev + OU=Ops, "
                        + "serialNumber=7, title=Lead, CN=laptop, emailAddress=ops@raft.example"
            })
    void selectsByEverySpellingOfTheSubject(String text) throws IOException {
        CertificateRule rule = new CertificateRule(text);
        assertThat(rule.selects(read("laptop"))).isTrue();
        assertThat(rule.selects(read("nameless"))).isFalse();
        assertThat(rule.flaw(List.of(read("ca")))).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "app.example",
                "spiffe://raft.example/app",
                "URI:spiffe://raft.example/app",
                "IP Address:FD00:0:0:0:0:0:0:1",
                "fd00::1",
                "email:app@raft.example",
                ""
            })
    void selectsACertificateWithoutACommonName(String text) throws IOException {
        CertificateRule rule = new CertificateRule(text);
        assertThat(rule.selects(read("nameless"))).isTrue();
        assertThat(rule.selects(read("laptop"))).isFalse();
        assertThat(rule.flaw(List.of(read("ca")))).isNull();
        assertThat(Certificates.name(read("nameless"))).isEqualTo("app.example");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Laptop",
                "laptop.example",
                "CN=laptop",
                "C=DE, CN=laptop",
                "web, laptop",
                "*.example"
            })
    void nearMissGrantsNothingAndIsExplained(String text) throws IOException {
        AccessPolicy policy =
                new AccessPolicy(Map.of(new CertificateRule(text), AccessRole.ADMIN), List.of());
        assertThat(policy.roleOf(read("laptop"))).isEqualTo(AccessRole.MONITOR);
        assertThat(policy.nearMisses(read("laptop")).values())
                .singleElement()
                .asString()
                .contains("does not match", "change the rule to \"laptop\"");
        assertThat(policy.nearMisses(read("ca"))).isEmpty();
    }

    @Test
    void explainsThatARoleInTheCertificateWins() throws IOException {
        X509Certificate web = CertificateAuthority.create(Validity.days(1))
                .issue("web", CertificateClaims.ofClient(AccessRole.WRITER, ""), Validity.days(1))
                .certificate();
        AccessPolicy policy =
                new AccessPolicy(Map.of(new CertificateRule("web"), AccessRole.READER), List.of());
        assertThat(policy.nearMisses(web).values())
                .singleElement()
                .asString()
                .contains("already contains the role writer");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*|wildcards",
                "web-*|wildcards",
                "O=Example,CN=*|wildcards",
                "web\u200b|invisible",
                "IP:db.example|not a single valid IP name",
                "DNS:a.example, DNS:b.example|not a single valid DNS name",
                "3A:F1:09:7C:55:E2:10:8B:44|serial numbers",
                "pki/web/tls.crt|a file",
                "\"web\"|quotes",
                "Example CA|names a CA",
                "O = Example, CN = Example CA|names a CA"
            })
    void saysWhyARuleCanMatchNothing(String text, String flaw) throws IOException {
        assertThat(new CertificateRule(text).flaw(List.of(read("ca")))).contains(flaw);
    }
}
