package io.raftd.tls;

import io.raftd.tls.TrustedAuthorities.Side;
import java.io.IOException;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the constraints that the JDK's path validation leaves out, but OpenSSL and Go apply: the
 * extended key usage of every CA, and all that the trusted CA's own certificate says.
 */
final class CaConstraints {
    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final int KEY_CERT_SIGN = 5;

    private CaConstraints() {}

    /** Describes the first constraint that a path breaks, or returns null. */
    static @Nullable String violation(List<X509Certificate> path, Side side) {
        X509Certificate leaf = path.getFirst();
        X509Certificate authority = path.getLast();
        if (leaf.equals(authority)) {
            return null;
        }
        String start = Certificates.describe(leaf) + " chains to the CA '";
        for (X509Certificate ca : path.subList(1, path.size())) {
            if (!side.isAllowedBy(ca)) {
                return start + Certificates.shortName(ca) + "', which is not allowed to issue TLS "
                        + side + " certificates";
            }
        }
        String problem = ofAuthority(authority, path.subList(0, path.size() - 1));
        return problem == null ? null : start + Certificates.shortName(authority) + "', " + problem;
    }

    private static @Nullable String ofAuthority(
            X509Certificate authority, List<X509Certificate> below) {
        boolean[] usage = authority.getKeyUsage();
        if (authority.getVersion() >= 3 && authority.getBasicConstraints() < 0
                || usage != null && !usage[KEY_CERT_SIGN]) {
            return "which is not allowed to sign certificates";
        }
        if (authority.hasUnsupportedCriticalExtension()) {
            return "which has an unknown critical extension";
        }
        long intermediates = below.stream()
                .skip(1)
                .filter(ca -> !Certificates.isSelfIssued(ca))
                .count();
        if (intermediates > maxIntermediates(authority)) {
            return "whose path length limit of " + maxIntermediates(authority) + " is exceeded";
        }
        for (X509Certificate certificate : below) {
            if (!permitsNames(authority, certificate, certificate.equals(below.getFirst()))) {
                return "whose name constraints forbid a name in the certificate '"
                        + Certificates.shortName(certificate) + "'";
            }
        }
        return null;
    }

    static int maxIntermediates(X509Certificate authority) {
        return authority.getBasicConstraints() < 0
                ? Integer.MAX_VALUE
                : authority.getBasicConstraints();
    }

    /** Returns whether the name constraints of a CA allow all names of a certificate below it. */
    static boolean permitsNames(
            X509Certificate authority, X509Certificate certificate, boolean leaf) {
        byte[] extension = authority.getExtensionValue(NAME_CONSTRAINTS);
        if (extension == null || !leaf && Certificates.isSelfIssued(certificate)) {
            return true;
        }
        // The JDK takes any common name for a DNS name if there is no other. OpenSSL does so only
        // in a leaf, and only if the name has a dot.
        boolean hasDnsName = leaf && Certificates.name(certificate).contains(".")
                || AlternativeName.of(certificate).stream()
                        .anyMatch(name -> name.type() == AlternativeName.Type.DNS);
        try {
            byte[] constraints = Der.content(extension);
            X509CertSelector selector = new X509CertSelector();
            selector.setNameConstraints(hasDnsName ? constraints : withoutDns(constraints));
            return selector.match(certificate);
        } catch (IOException | RuntimeException incomparable) {
            // RFC 5280 says to refuse a name that cannot be compared with a constraint of its type,
            // such as a URI without a host. The JDK throws unchecked exceptions for those.
            return false;
        }
    }

    private static byte[] withoutDns(byte[] constraints) {
        int dns = Der.IMPLICIT + AlternativeName.Type.DNS.tag;
        List<byte[]> lists = new ArrayList<>();
        for (byte[] permittedOrExcluded : Der.elements(constraints)) {
            byte[][] kept = Der.elements(permittedOrExcluded).stream()
                    .filter(subtree -> Der.tag(Der.content(subtree)) != dns)
                    .toArray(byte[][]::new);
            if (kept.length > 0) {
                lists.add(Der.value(Der.tag(permittedOrExcluded), kept));
            }
        }
        return Der.sequence(lists);
    }
}
