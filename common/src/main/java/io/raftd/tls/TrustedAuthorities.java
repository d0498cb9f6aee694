package io.raftd.tls;

import io.raftd.text.Step;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.PKIXReason;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The CAs that one side of a connection trusts. This record verifies certificate chains against
 * those CAs, and explains any failure. Every CA ends a path, whether it is self-signed or not.
 *
 * @param origin the name of the CA file, for use in messages
 */
public record TrustedAuthorities(List<X509Certificate> certificates, String origin) {
    /** The side of a connection that presents a certificate. */
    public enum Side {
        SERVER("1.3.6.1.5.5.7.3.1"),
        CLIENT("1.3.6.1.5.5.7.3.2");

        private static final String ANY_USAGE = "2.5.29.37.0";

        private final String extendedKeyUsage;

        Side(String extendedKeyUsage) {
            this.extendedKeyUsage = extendedKeyUsage;
        }

        boolean isAllowedBy(X509Certificate certificate) {
            try {
                List<String> usages = certificate.getExtendedKeyUsage();
                return usages == null
                        || usages.contains(extendedKeyUsage)
                        || usages.contains(ANY_USAGE);
            } catch (CertificateParsingException malformed) {
                return false;
            }
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Verifies the signatures, dates and purpose of a chain, and the constraints of its CAs.
     * Returns its path to a trusted CA.
     *
     * <p>The chain is first validated in the presented order, which is quick and explains a
     * failure. If that fails, the JDK searches for another path.
     *
     * @param chain the presented certificates, leaf first; not empty
     */
    public CertificatePath verify(List<X509Certificate> chain, Side side, Instant now)
            throws TlsException {
        checkLeaf(chain.getFirst(), side, now);
        try {
            return validateInOrder(chain, side, now);
        } catch (TlsException invalid) {
            CertificatePath found = search(chain, side, now);
            if (found == null) {
                throw invalid;
            }
            return found;
        }
    }

    /** Checks the dates and the purpose of a certificate, but not who has signed it. */
    public static void checkLeaf(X509Certificate leaf, Side side, Instant now) throws TlsException {
        checkDates(leaf, now);
        boolean signs = leaf.getKeyUsage() == null || leaf.getKeyUsage()[0];
        if (!signs || !side.isAllowedBy(leaf)) {
            throw new TlsException(
                    Certificates.describe(leaf) + " is not valid for a TLS " + side,
                    signs
                            ? "get a certificate with the right extended key usage: serverAuth and"
                                    + " clientAuth for a node, or clientAuth for a client"
                            : "get a certificate with the key usage digitalSignature");
        }
    }

    /** Returns whether a certificate has the key of a trusted CA. */
    public boolean includes(X509Certificate certificate) {
        return certificates.stream()
                .anyMatch(ca -> ca.getPublicKey().equals(certificate.getPublicKey()));
    }

    private @Nullable CertificatePath search(List<X509Certificate> chain, Side side, Instant now)
            throws TlsException {
        try {
            return new PathSearch(chain, side, now).find(certificates);
        } catch (GeneralSecurityException e) {
            throw invalid(chain.getFirst(), e);
        }
    }

    private CertificatePath validateInOrder(List<X509Certificate> chain, Side side, Instant now)
            throws TlsException {
        int length = 1;
        while (length < chain.size() && !includes(chain.get(length))) {
            checkDates(chain.get(length++), now);
        }
        List<X509Certificate> path = new ArrayList<>(chain.subList(0, length));
        try {
            path.add(validate(path, now));
        } catch (GeneralSecurityException e) {
            throw invalid(chain.getFirst(), e);
        } catch (RuntimeException e) {
            // The JDK fails like this on a URI without a host under a constraint on URIs.
            throw invalid(
                    chain.getFirst(),
                    new CertPathValidatorException(
                            "Java cannot verify the certificate chain: " + e));
        }
        checkDates(path.get(length), now);
        String violation = CaConstraints.violation(path, side);
        if (violation != null) {
            throw new TlsException(
                    violation, "get a certificate that satisfies the CA's constraints");
        }
        return new CertificatePath(path);
    }

    private TlsException invalid(X509Certificate leaf, GeneralSecurityException cause) {
        boolean unknown = cause instanceof CertPathValidatorException invalid
                && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR;
        return new TlsException(
                Certificates.describe(leaf)
                        + (unknown
                                ? " is not signed by a CA in " + origin
                                : " is invalid: " + cause.getMessage()),
                "use certificates from the same CA on both sides, and check their issuers with:"
                        + " raftctl tls show DIR");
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
                    Certificates.describe(certificate) + " has expired",
                    CertificateAuthority.hasWritten(certificate)
                            ? Step.run("tls", "renew", "DIR")
                            : Step.of("have your CA renew it"));
        }
        if (now.isBefore(Certificates.validFrom(certificate))) {
            throw new TlsException(
                    Certificates.describe(certificate) + " is not valid before "
                            + Certificates.validFrom(certificate),
                    "check the clocks on both sides with: date -u");
        }
    }
}
