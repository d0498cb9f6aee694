package io.raftd.tls;

import io.raftd.tls.TrustedAuthorities.Side;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertStore;
import java.security.cert.Certificate;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathChecker;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets the JDK's PKIX path builder search a presented chain for a path to a trusted CA. The chain
 * may be in any order, and may hold duplicates, cross-certificates and certificates of no use.
 */
final class PathSearch {
    /** Anyone can present certificates that form thousands of paths. Go has the same limit. */
    private static final int MAX_STEPS = 100;

    private final List<X509Certificate> chain;
    private final X509Certificate leaf;
    private final Side side;
    private final Instant now;
    private int steps;

    PathSearch(List<X509Certificate> chain, Side side, Instant now) {
        this.chain = chain;
        this.leaf = chain.getFirst();
        this.side = side;
        this.now = now;
    }

    /** Returns a path within the CAs' constraints, or null if there is none. */
    @Nullable
    CertificatePath find(List<X509Certificate> authorities) throws GeneralSecurityException {
        for (X509Certificate authority : authorities) {
            if (Certificates.isValidAt(authority, now) && isNamedAsIssuer(authority)) {
                CertificatePath path = build(authority);
                if (path != null) {
                    return path;
                }
            }
        }
        return null;
    }

    private boolean isNamedAsIssuer(X509Certificate authority) {
        return chain.stream()
                .anyMatch(certificate -> certificate
                        .getIssuerX500Principal()
                        .equals(authority.getSubjectX500Principal()));
    }

    private List<X509Certificate> permittedBy(X509Certificate authority) {
        return chain.stream()
                .filter(side::isAllowedBy)
                .filter(other -> CaConstraints.permitsNames(authority, other, other.equals(leaf)))
                .toList();
    }

    private @Nullable CertificatePath build(X509Certificate authority)
            throws GeneralSecurityException {
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(leaf);
        TrustAnchor anchor = new TrustAnchor(
                authority.getSubjectX500Principal(), authority.getPublicKey(), null);
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(Set.of(anchor), target);
        parameters.addCertStore(CertStore.getInstance(
                "Collection", new CollectionCertStoreParameters(permittedBy(authority))));
        parameters.setMaxPathLength(CaConstraints.maxIntermediates(authority));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(now));
        parameters.addCertPathChecker(new StepLimit());
        List<X509Certificate> path = new ArrayList<>();
        try {
            CertPathBuilder.getInstance("PKIX")
                    .build(parameters)
                    .getCertPath()
                    .getCertificates()
                    .forEach(certificate -> path.add((X509Certificate) certificate));
        } catch (CertPathBuilderException | RuntimeException none) {
            // The JDK throws unchecked exceptions for a name that it cannot compare with a
            // constraint.
            return null;
        }
        path.add(authority);
        return CaConstraints.violation(path, side) == null ? new CertificatePath(path) : null;
    }

    /** Refuses every further certificate once the search has taken too many steps. */
    private final class StepLimit extends PKIXCertPathChecker {
        @Override
        public void init(boolean forward) {}

        @Override
        public boolean isForwardCheckingSupported() {
            return true;
        }

        @Override
        public Set<String> getSupportedExtensions() {
            return Set.of();
        }

        @Override
        public void check(Certificate certificate, Collection<String> unresolvedExtensions)
                throws CertPathValidatorException {
            if (++steps > MAX_STEPS) {
                throw new CertPathValidatorException("too many paths");
            }
        }
    }
}
