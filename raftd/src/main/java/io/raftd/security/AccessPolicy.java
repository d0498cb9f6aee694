package io.raftd.security;

import io.raftd.text.InvalidInputException;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsException;

import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import javax.security.auth.x500.X500Principal;

/**
 * The access rules in a node's configuration. A rule selects certificates by their common name, or
 * by their whole subject such as {@code CN=backup,O=Example}.
 *
 * @param roles maps each rule to a role. These roles apply only to certificates that do not state a
 *     role themselves.
 * @param denied the rules that select the certificates to refuse
 */
public record AccessPolicy(Map<String, AccessRole> roles, List<String> denied) {
    public boolean isEmpty() {
        return roles.isEmpty() && denied.isEmpty();
    }

    /**
     * Returns the role of a verified certificate, or throws if the certificate is denied. If
     * several rules match, the weakest role applies.
     */
    AccessRole roleOf(X509Certificate certificate) throws TlsException {
        CertificateClaims claims = CertificateClaims.of(certificate);
        for (String rule : denied) {
            if (selects(rule, certificate)
                    || rule.equalsIgnoreCase(Certificates.name(certificate))
                    || rule.equalsIgnoreCase(claims.node())) {
                throw new TlsException(
                        Certificates.describe(certificate) + " is on the node's deny list",
                        "get one with another name: raftctl tls client DIR NAME --role ROLE");
            }
        }
        if (claims.role() != null) {
            return claims.role();
        }
        return roles.entrySet().stream()
                .filter(rule -> selects(rule.getKey(), certificate))
                .map(Map.Entry::getValue)
                .min(Comparator.naturalOrder())
                .orElse(AccessRole.MONITOR);
    }

    /** Returns whether a rule gives the certificate a role. */
    boolean lists(X509Certificate certificate) {
        return roles.keySet().stream().anyMatch(rule -> selects(rule, certificate));
    }

    /** Validates the name or subject in a rule, and returns it without surrounding blanks. */
    public static String parseRule(String text) {
        try {
            return text.contains("=") ? new X500Principal(text).getName() : text.strip();
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(
                    "'" + text + "' is not a certificate subject",
                    "copy the subject from: raftctl tls show FILE -o wide");
        }
    }

    private static boolean selects(String rule, X509Certificate certificate) {
        return rule.contains("=")
                ? new X500Principal(rule).equals(certificate.getSubjectX500Principal())
                : rule.equals(Certificates.name(certificate));
    }
}
