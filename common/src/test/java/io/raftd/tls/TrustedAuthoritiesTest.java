package io.raftd.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.TrustedAuthorities.Side;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import javax.net.ssl.SNIHostName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which certificates {@link TrustedAuthorities} accepts, and for which purposes. */
class TrustedAuthoritiesTest {
    private static final Validity YEAR = Validity.days(365);
    private static final CertificateClaims N1 =
            CertificateClaims.ofNode("n1", List.of("10.0.0.1", "n1.example"));

    private final CertificateAuthority ca = CertificateAuthority.create(Validity.days(36_500));
    private final TrustedAuthorities trusted =
            new TrustedAuthorities(ca.signer().chain(), "ca.crt");

    private void assertRejected(List<X509Certificate> chain, Side side, String problem) {
        assertThatThrownBy(() -> trusted.verify(chain, side, Instant.now()))
                .isInstanceOf(TlsException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void claimsSurviveIssuing() throws TlsException {
        for (CertificateClaims claims :
                List.of(N1, CertificateClaims.ofClient(AccessRole.READER, "größe: a+b%/"))) {
            CertifiedKey issued = ca.issue("name", claims, YEAR);
            assertThat(trusted.verify(issued.chain(), Side.CLIENT, Instant.now())
                            .authority())
                    .isEqualTo(ca.certificate());
            assertThat(CertificateClaims.of(issued.certificate())).isEqualTo(claims);
        }
    }

    @Test
    void clientCannotActAsServerOrNode() {
        CertifiedKey admin = ca.issue("n1", CertificateClaims.ofClient(AccessRole.ADMIN, ""), YEAR);
        assertRejected(admin.chain(), Side.SERVER, "is not valid for a TLS server");
        assertThatThrownBy(() -> Certificates.checkNode(admin.certificate(), "n1", "n1"))
                .hasMessageContaining("does not belong to node n1");
    }

    @Test
    void rejectsForgedSignatureUnderTheTrustedName() {
        PrivateKey other = CertificateAuthority.create(YEAR).signer().key();
        CertifiedKey forged = new CertificateAuthority(
                        new CertifiedKey(other, ca.signer().chain()))
                .issue("n1", N1, YEAR);
        assertRejected(List.of(forged.certificate(), ca.certificate()), Side.CLIENT, "is invalid");
    }

    @Test
    void rejectsCertificateThatAnotherHolderHasSigned() {
        CertifiedKey monitor =
                ca.issue("m", CertificateClaims.ofClient(AccessRole.MONITOR, ""), YEAR);
        CertifiedKey forged = new CertificateAuthority(monitor).issue("n1", N1, YEAR);
        assertRejected(
                List.of(forged.certificate(), monitor.certificate()), Side.CLIENT, "is invalid");
    }

    @Test
    void rejectsOtherCaEvenIfTheChainIncludesIt() {
        CertificateAuthority other = CertificateAuthority.create(YEAR);
        assertRejected(
                List.of(other.issue("n1", N1, YEAR).certificate(), other.certificate()),
                Side.SERVER,
                "is not signed by a CA in ca.crt");
    }

    @Test
    void expiredCaIsTrustedAgainAfterItsRenewal() throws TlsException {
        X509Certificate expired =
                ca.renew(new Validity(Instant.EPOCH, YEAR.from())).certificate();
        List<X509Certificate> chain = ca.issue("n1", N1, YEAR).chain();
        assertThatThrownBy(() -> new TrustedAuthorities(List.of(expired), "")
                        .verify(chain, Side.SERVER, Instant.now()))
                .hasMessageContaining("has expired");
        assertThat(new TrustedAuthorities(List.of(expired, ca.certificate()), "")
                        .verify(chain, Side.SERVER, Instant.now())
                        .authority())
                .isEqualTo(ca.certificate());
    }

    @ParameterizedTest
    @CsvSource({"PT24H,PT4H48M", "P90D,P18D", "P150D,P30D", "P3650D,P30D"})
    void warnsByTheShareOfTheLifetime(Duration lifetime, Duration warning) throws TlsException {
        Instant from = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        CertifiedKey issued = ca.issue("n1", N1, new Validity(from, from.plus(lifetime)));
        assertThat(trusted.verify(issued.chain(), Side.SERVER, from).renewBy())
                .isEqualTo(from.plus(lifetime).minus(warning));
    }

    @ParameterizedTest
    @CsvSource({
        "n1.example,n1.example",
        "n1.example.,n1.example",
        "n1,n1",
        "10.0.0.1,",
        "::1,",
        "a_b,"
    })
    void sendsOnlyValidServerNames(String host, @Nullable String sent) {
        assertThat(HostNames.serverName(host))
                .isEqualTo(sent == null ? List.of() : List.of(new SNIHostName(sent)));
    }

    @ParameterizedTest
    @CsvSource({
        "A.example,a.example,true",
        "*.example,a.example,true",
        "*.example,A.example.,true",
        "a.example.,a.example,true",
        "*.example,a.b.example,false",
        "*.example,example,false",
        "*.0.0.1,10.0.0.1,false",
        "0:0:0:0:0:0:0:1,::1,true",
        "localhost,127.0.0.1,false"
    })
    void externalCertificateMustListTheHost(String listed, String host, boolean matches) {
        assertThat(new CertificateClaims(null, null, "", List.of(listed))
                        .identifiesNode("n1", host))
                .isEqualTo(matches);
    }
}
