package io.raftd.security;

import io.raftd.text.InvalidInputException;
import io.raftd.tls.AlternativeName;
import io.raftd.tls.Certificates;
import io.raftd.tls.HostNames;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Selects certificates for {@code deny} or {@code [roles]}. A rule is one of:
 *
 * <pre>
 *   backup                  a common name; without one, any alternative name of the certificate
 *   CN=backup,O=Example     a whole {@link Subject}
 *   DNS:backup.example      an alternative name: DNS, URI, IP or email, as OpenSSL prints it
 *   spiffe://example/app    short for URI:spiffe://example/app
 * </pre>
 */
public final class CertificateRule {
    private static final Pattern TYPED =
            Pattern.compile("(?i)(DNS|URI|email|IP)(?: Address)?: *(.*)|([a-z][a-z0-9+.-]*://.*)");
    private static final Pattern SERIAL_NUMBER = Pattern.compile(
            "(?i)(sha-?\\d+:)?\\p{XDigit}{2}(:\\p{XDigit}{2}){7,}|\\p{XDigit}{65,}");
    private static final Pattern FILE_NAME = Pattern.compile("(?i).*\\.(crt|cer|pem|key)");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]");

    private final String text;
    private final @Nullable AlternativeName alternative;
    private final @Nullable Subject subject;

    /** Parses a rule. Throws InvalidInputException if it looks like a subject but is none. */
    public CertificateRule(String typed) {
        text = typed.strip();
        Matcher parts = TYPED.matcher(text);
        if (!parts.matches()) {
            alternative = null;
        } else if (parts.group(1) == null) {
            alternative = new AlternativeName(AlternativeName.Type.URI, text);
        } else {
            AlternativeName.Type type =
                    AlternativeName.Type.valueOf(parts.group(1).toUpperCase(Locale.ROOT));
            alternative = new AlternativeName(type, parts.group(2));
        }
        subject = alternative == null && text.contains("=") ? parseSubject(typed) : null;
    }

    private static Subject parseSubject(String text) {
        try {
            return Subject.parse(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(
                    "'" + text + "' is not a valid certificate subject",
                    "copy the subject from: raftctl tls show FILE -o wide");
        }
    }

    boolean selects(X509Certificate certificate) {
        if (subject != null) {
            return subject.isSameAs(Subject.of(certificate));
        }
        String common = Certificates.commonName(certificate.getSubjectX500Principal());
        if (text.equals(common)
                || text.isEmpty()
                        && certificate.getSubjectX500Principal().getName().isEmpty()) {
            return true;
        }
        return AlternativeName.of(certificate).stream()
                .anyMatch(name -> alternative == null
                        ? common == null && name.isSpelled(text)
                        : name.type() == alternative.type() && name.isSpelled(alternative.value()));
    }

    /** Returns whether the rule is this name, in any letter case. */
    boolean isName(@Nullable String name) {
        return text.equalsIgnoreCase(name);
    }

    /**
     * Returns whether the rule was probably meant for a certificate: it has a part of the subject,
     * or one of the names in another letter case, in a list, or with a wildcard.
     */
    boolean resembles(X509Certificate certificate) {
        if (subject != null) {
            return subject.isPartOf(Subject.of(certificate));
        }
        List<String> names = new ArrayList<>(List.of(Certificates.name(certificate)));
        AlternativeName.of(certificate).forEach(name -> names.add(name.value()));
        String wanted = alternative == null ? text : alternative.value();
        for (String item : wanted.toLowerCase(Locale.ROOT).split("[,;] *", -1)) {
            if (names.stream().anyMatch(name -> fits(item, name.toLowerCase(Locale.ROOT)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean fits(String pattern, String name) {
        int star = pattern.indexOf('*');
        return star < 0
                ? pattern.equals(name)
                : name.startsWith(pattern.substring(0, star))
                        && name.endsWith(pattern.substring(pattern.lastIndexOf('*') + 1));
    }

    /** Says why the rule cannot select a certificate that these CAs issue, or returns null. */
    @Nullable
    String flaw(List<X509Certificate> authorities) {
        String value = alternative == null ? text : alternative.value();
        if (INVISIBLE.matcher(text).find()) {
            return "it has an invisible character";
        }
        if (value.indexOf('*', value.startsWith("*.") ? 1 : 0) >= 0 && !text.contains("=*.")) {
            return "rules do not support wildcards";
        }
        if (alternative != null) {
            boolean valid = alternative.type() == AlternativeName.Type.IP
                    ? HostNames.ipAddress(value) != null
                    : value.matches("\\S+");
            return valid ? null : "it is not a single valid " + alternative.type() + " name";
        }
        if (SERIAL_NUMBER.matcher(text).matches()) {
            return "rules do not support serial numbers or fingerprints";
        }
        if (subject == null && FILE_NAME.matcher(text).matches()) {
            return "it names a file";
        }
        if (text.matches("(['\"]).*\\1|\\[.*]")) {
            return "the quotes or brackets are read as part of the name";
        }
        boolean namesCa = !text.isEmpty()
                && authorities.stream()
                        .anyMatch(ca -> ca.getBasicConstraints() >= 0 && selects(ca));
        return namesCa ? "it names a CA, not the certificates that the CA has issued" : null;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CertificateRule rule && text.equals(rule.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
