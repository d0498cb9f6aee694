package io.raftd.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.PKIXReason;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The CAs that one side of a connection trusts. This record verifies certificate chains against
 * those CAs, and explains any failure.
 *
 * @param origin the name of the CA file, for use in messages
 */
public record TrustedAuthorities(List<X509Certificate> certificates, String origin) {
    /** The side of a connection that presents a certificate. */
    public enum Side {
        SERVER("1.3.6.1.5.5.7.3.1"),
        CLIENT("1.3.6.1.5.5.7.3.2");

        private final String extendedKeyUsage;

        Side(String extendedKeyUsage) {
            this.extendedKeyUsage = extendedKeyUsage;
        }
    }

    /**
     * Verifies the signatures, dates and purpose of a chain, and returns the trusted CA at the root
     * of the chain.
     *
     * @param chain the presented certificates, leaf first; not empty
     */
    public X509Certificate verify(List<X509Certificate> chain, Side side, Instant now)
            throws TlsException {
        int length = 1;
        while (length < chain.size() && !isAuthority(chain.get(length))) {
            length++;
        }
        List<X509Certificate> path = chain.subList(0, length);
        for (X509Certificate certificate : path) {
            checkDates(certificate, now);
        }
        X509Certificate leaf = chain.get(0);
        try {
            X509Certificate authority = validate(path, now);
            checkDates(authority, now);
            List<String> usages = leaf.getExtendedKeyUsage();
            boolean signs = leaf.getKeyUsage() == null || leaf.getKeyUsage()[0];
            if (!signs || usages != null && !usages.contains(side.extendedKeyUsage)) {
                throw new TlsException(
                        Certificates.describe(leaf) + " is not meant for a TLS "
                                + side.name().toLowerCase(Locale.ROOT),
                        "a node needs the usages serverAuth and clientAuth, a client clientAuth");
            }
            return authority;
        } catch (GeneralSecurityException e) {
            boolean unknown = e instanceof CertPathValidatorException invalid
                    && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR;
            throw new TlsException(
                    Certificates.describe(leaf)
                            + (unknown
                                    ? " is not signed by a CA in " + origin
                                    : " is invalid: " + e.getMessage()),
                    "use certificates of one CA, and compare them with: raftctl tls show DIR");
        }
    }

    private boolean isAuthority(X509Certificate certificate) {
        return certificates.stream()
                .anyMatch(ca -> ca.getPublicKey().equals(certificate.getPublicKey()));
    }

    private X509Certificate validate(List<X509Certificate> path, Instant now)
            throws GeneralSecurityException {
        Set<TrustAnchor> anchors = new HashSet<>();
        for (X509Certificate authority : certificates) {
            anchors.add(new TrustAnchor(authority, null));
        }
        PKIXParameters parameters = new PKIXParameters(anchors);
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(now));
        var result = (PKIXCertPathValidatorResult) CertPathValidator.getInstance("PKIX")
                .validate(
                        CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
        return newestCopy(result.getTrustAnchor().getTrustedCert());
    }

    /**
     * Returns the certificate of this CA that expires last. After a CA has been renewed, the CA
     * file may hold both the old and the new certificate.
     */
    private X509Certificate newestCopy(X509Certificate authority) {
        X509Certificate newest = authority;
        for (X509Certificate copy : certificates) {
            if (copy.getPublicKey().equals(authority.getPublicKey())
                    && Certificates.validUntil(copy).isAfter(Certificates.validUntil(newest))) {
                newest = copy;
            }
        }
        return newest;
    }

    private static void checkDates(X509Certificate certificate, Instant now) throws TlsException {
        if (now.isAfter(Certificates.validUntil(certificate))) {
            throw new TlsException(
                    Certificates.describe(certificate) + " has expired", "raftctl tls renew DIR");
        }
        if (now.isBefore(Certificates.validFrom(certificate))) {
            throw new TlsException(
                    Certificates.describe(certificate) + " is not valid before "
                            + Certificates.validFrom(certificate),
                    "check the clocks on both sides with: date -u");
        }
    }
}
