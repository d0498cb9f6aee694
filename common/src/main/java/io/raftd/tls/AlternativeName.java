package io.raftd.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** A subject alternative name of a certificate. */
public record AlternativeName(Type type, String value) {
    /** The types that raftd reads, in the order in which they serve as a certificate's name. */
    public enum Type {
        DNS(2),
        URI(6),
        EMAIL(1),
        IP(7);

        final int tag;

        Type(int tag) {
            this.tag = tag;
        }
    }

    /** Returns the names, sorted by type. A certificate whose names are malformed has none. */
    public static List<AlternativeName> of(X509Certificate certificate) {
        Collection<List<?>> listed;
        try {
            listed = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException malformed) {
            return List.of();
        }
        List<AlternativeName> names = new ArrayList<>();
        for (Type type : Type.values()) {
            for (List<?> name : listed == null ? List.<List<?>>of() : listed) {
                if (name.get(0).equals(type.tag)) {
                    names.add(new AlternativeName(type, name.get(1).toString()));
                }
            }
        }
        return names;
    }

    /** Returns whether a text spells this name. A wildcard stands only for itself. */
    public boolean isSpelled(String text) {
        return switch (type) {
            case DNS, IP -> HostNames.areSame(value, text);
            case EMAIL -> value.equalsIgnoreCase(text);
            case URI -> value.equals(text);
        };
    }
}
