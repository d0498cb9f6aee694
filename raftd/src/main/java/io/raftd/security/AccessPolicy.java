package io.raftd.security;

import io.raftd.text.Advice;
import io.raftd.text.Step;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The access rules in a node's configuration.
 *
 * @param roles maps each rule to a role. These roles apply only to certificates that do not state a
 *     role themselves.
 * @param denied the rules that select the certificates to refuse
 */
public record AccessPolicy(Map<CertificateRule, AccessRole> roles, List<CertificateRule> denied) {
    public boolean isEmpty() {
        return roles.isEmpty() && denied.isEmpty();
    }

    /**
     * Returns the role of a verified certificate, or throws if the certificate is denied. If
     * several rules match, the weakest role applies.
     */
    AccessRole roleOf(X509Certificate certificate) throws TlsException {
        return Objects.requireNonNullElse(givenRole(certificate), AccessRole.MONITOR);
    }

    /** Works like {@link #roleOf}, but returns null if neither a claim nor a rule gives a role. */
    @Nullable
    AccessRole givenRole(X509Certificate certificate) throws TlsException {
        CertificateClaims claims = CertificateClaims.of(certificate);
        for (CertificateRule rule : denied) {
            if (rule.selects(certificate)
                    || rule.isName(Certificates.name(certificate))
                    || rule.isName(claims.node())) {
                throw new TlsException(
                        Certificates.describe(certificate) + " is on the node's deny list",
                        CertificateAuthority.hasWritten(certificate)
                                ? Step.of("get a certificate with another name:")
                                        .command("tls", "client", "DIR", "NAME", "--role", "ROLE")
                                : Step.of("get a certificate with another name"));
            }
        }
        if (claims.role() != null) {
            return claims.role();
        }
        return roles.entrySet().stream()
                .filter(rule -> rule.getKey().selects(certificate))
                .map(Map.Entry::getValue)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Returns whether a rule gives the certificate a role. */
    boolean lists(X509Certificate certificate) {
        return roles.keySet().stream().anyMatch(rule -> rule.selects(certificate));
    }

    /** Returns a warning for each rule that can match no certificate of this node's CAs. */
    public Map<CertificateRule, String> flaws(NodeCertificate node) {
        Map<CertificateRule, String> flaws = flaws("deny", denied, node.inUse());
        flaws.putAll(flaws("[roles]", roles.keySet(), node.inUse()));
        return flaws;
    }

    private static Map<CertificateRule, String> flaws(
            String where, Collection<CertificateRule> rules, NodeCertificate.InUse node) {
        Map<CertificateRule, String> flaws = new LinkedHashMap<>();
        for (CertificateRule rule : rules) {
            String flaw = rule.flaw(node.authorities());
            if (flaw != null && node.own().stream().noneMatch(rule::selects)) {
                flaws.put(
                        rule,
                        describe(rule, where) + " cannot match any certificate, because " + flaw);
            }
        }
        return flaws;
    }

    /**
     * Returns a warning for each rule that seems meant for an admitted certificate but has no
     * effect on it. Only a certificate reveals such a mistake, for example half a subject.
     */
    Map<CertificateRule, String> nearMisses(X509Certificate certificate) throws TlsException {
        Map<CertificateRule, String> warnings = new LinkedHashMap<>();
        AccessRole stated = CertificateClaims.of(certificate).role();
        boolean listed = lists(certificate);
        roles.forEach((rule, role) -> {
            if (stated != null && stated != role && rule.selects(certificate)) {
                warnings.put(
                        rule,
                        Advice.join(
                                describe(rule, "[roles]") + " has no effect on "
                                        + Certificates.describe(certificate)
                                        + ", which already contains the role " + stated,
                                "to change the role, issue a certificate with another name, and"
                                        + " add the old one to the deny list"));
            } else if (stated == null && !listed && rule.resembles(certificate)) {
                warnings.put(rule, nearMiss(rule, "[roles]", certificate));
            }
        });
        for (CertificateRule rule : denied) {
            if (rule.resembles(certificate)) {
                warnings.put(rule, nearMiss(rule, "deny", certificate));
            }
        }
        return warnings;
    }

    private static String nearMiss(
            CertificateRule rule, String where, X509Certificate certificate) {
        return Advice.join(
                describe(rule, where) + " does not match " + Certificates.describe(certificate),
                "to match this certificate, change the rule to \""
                        + Certificates.shortName(certificate) + "\"");
    }

    private static String describe(CertificateRule rule, String where) {
        return "the rule '" + Certificates.shorten(rule.toString()) + "' in " + where;
    }
}
