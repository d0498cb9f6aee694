package io.raftd.security;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The subject of a certificate. RFC 2253 prints its parts from last to first, and OpenSSL from
 * first to last, so both orders count as the same subject.
 */
record Subject(X500Principal principal) {
    /** The attributes that OpenSSL prints by name, but RFC 2253 does not. */
    private static final Map<String, String> OIDS = Map.ofEntries(
            Map.entry("EMAILADDRESS", "1.2.840.113549.1.9.1"),
            Map.entry("UNSTRUCTUREDNAME", "1.2.840.113549.1.9.2"),
            Map.entry("SN", "2.5.4.4"),
            Map.entry("SERIALNUMBER", "2.5.4.5"),
            Map.entry("TITLE", "2.5.4.12"),
            Map.entry("DESCRIPTION", "2.5.4.13"),
            Map.entry("BUSINESSCATEGORY", "2.5.4.15"),
            Map.entry("POSTALCODE", "2.5.4.17"),
            Map.entry("NAME", "2.5.4.41"),
            Map.entry("GN", "2.5.4.42"),
            Map.entry("INITIALS", "2.5.4.43"),
            Map.entry("X500UNIQUEIDENTIFIER", "2.5.4.45"),
            Map.entry("DNQUALIFIER", "2.5.4.46"),
            Map.entry("PSEUDONYM", "2.5.4.65"),
            Map.entry("ORGANIZATIONIDENTIFIER", "2.5.4.97"));

    private static final Map<String, String> KEYWORDS = new HashMap<>();

    static {
        OIDS.forEach((keyword, oid) -> KEYWORDS.put(oid, keyword));
    }

    static Subject of(X509Certificate certificate) {
        return new Subject(certificate.getSubjectX500Principal());
    }

    /**
     * Parses {@code CN=a,O=b}, {@code subject=O = b, CN = a} or {@code /O=b/CN=a}. Throws
     * IllegalArgumentException for anything else.
     */
    static Subject parse(String text) {
        String name = text.replaceFirst("(?i)^\\s*subject\\s*[=:]\\s*", "");
        if (name.startsWith("/")) {
            name = Stream.of(name.substring(1).split("/(?=[\\w.]+=)"))
                    .map(part -> part.replace("\\x", "\\").replaceAll("[,;<>\"]", "\\\\$0"))
                    .collect(Collectors.joining(","));
        }
        return new Subject(new X500Principal(name, OIDS));
    }

    boolean isSameAs(Subject other) {
        if (principal.equals(other.principal)) {
            return true;
        }
        List<Rdn> parts = parts();
        List<Rdn> reversed = new ArrayList<>(parts);
        Collections.reverse(reversed);
        return !parts.isEmpty() && List.of(parts, reversed).contains(other.parts());
    }

    boolean isPartOf(Subject other) {
        return !parts().isEmpty() && other.parts().containsAll(parts());
    }

    /** Returns the parts as text, so that the string type of a value does not matter. */
    private List<Rdn> parts() {
        try {
            return new LdapName(principal.getName(X500Principal.RFC2253, KEYWORDS)).getRdns();
        } catch (InvalidNameException | IllegalArgumentException unusualSubject) {
            return List.of();
        }
    }
}
