package io.raftd.tls;

import io.raftd.files.Sha256;
import io.raftd.text.Step;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Reads names and dates from X.509 certificates, and describes certificates in messages. */
public final class Certificates {
    private static final int MAX_SHOWN = 128;

    private Certificates() {}

    /** Returns the holder's common name, or else its first alternative name, or its subject. */
    public static String name(X509Certificate certificate) {
        String common = commonName(certificate.getSubjectX500Principal());
        if (common != null) {
            return common;
        }
        List<AlternativeName> others = AlternativeName.of(certificate);
        return others.isEmpty()
                ? certificate.getSubjectX500Principal().getName()
                : others.getFirst().value();
    }

    /** Returns the holder's name, limited as by {@link #shorten}. */
    public static String shortName(X509Certificate certificate) {
        return shorten(name(certificate));
    }

    /** Returns the name of the CA that signed the certificate. */
    public static String signer(X509Certificate certificate) {
        X500Principal issuer = certificate.getIssuerX500Principal();
        return Objects.requireNonNullElse(commonName(issuer), issuer.getName());
    }

    /** Returns the most specific common name in a subject, or null. */
    public static @Nullable String commonName(X500Principal principal) {
        String name = null;
        try {
            for (Rdn part : new LdapName(principal.getName()).getRdns()) {
                if (part.getType().equals("CN") && part.getValue() instanceof String value) {
                    name = value;
                }
            }
            return name;
        } catch (InvalidNameException | IllegalArgumentException unusualSubject) {
            return name;
        }
    }

    public static boolean isSelfIssued(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    public static boolean isValidAt(X509Certificate certificate, Instant time) {
        return !time.isBefore(validFrom(certificate)) && !time.isAfter(validUntil(certificate));
    }

    public static Instant validFrom(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant();
    }

    public static Instant validUntil(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /** Returns the SHA-256 of a public key in hexadecimal. It identifies a CA across renewals. */
    public static String fingerprint(PublicKey key) {
        byte[] encoded = key.getEncoded();
        Sha256 digest = new Sha256();
        digest.update(encoded, 0, encoded.length);
        return digest.hex();
    }

    /** Returns a phrase with the certificate's name, signer and expiry. */
    public static String describe(X509Certificate certificate) {
        return "certificate '" + shortName(certificate) + "' (signed by '"
                + shorten(signer(certificate)) + "', valid until " + validUntil(certificate) + ")";
    }

    /** Limits a name from an unverified certificate, so that the name cannot flood a log. */
    public static String shorten(String name) {
        return name.length() <= MAX_SHOWN ? name : name.substring(0, MAX_SHOWN) + "...";
    }

    /** Returns the chain that the other side presented, leaf first. The list may be empty. */
    public static List<X509Certificate> presented(SSLSession session) {
        try {
            Certificate[] chain = session.getPeerCertificates();
            return List.of(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }

    /** Throws unless {@link CertificateClaims#identifiesNode} is true for the certificate. */
    public static void checkNode(X509Certificate certificate, @Nullable String id, String host)
            throws TlsException {
        if (!CertificateClaims.of(certificate).identifiesNode(id, host)) {
            throw wrongNode(certificate, id, host);
        }
    }

    /** Returns the error for a certificate that does not identify the expected node. */
    public static TlsException wrongNode(
            X509Certificate certificate, @Nullable String id, String host) throws TlsException {
        if (CertificateClaims.of(certificate).isExternal()) {
            return new TlsException(
                    describe(certificate) + " does not list the host " + host,
                    Step.of("to list the certificate's hosts:")
                            .command("tls", "show", "HOST:PORT"));
        }
        return new TlsException(
                describe(certificate) + " does not belong to "
                        + (id == null ? "a node" : "node " + id),
                Step.of("give each node its own certificate:")
                        .command("tls", "node", "DIR", (id == null ? "ID" : id) + "=HOST:PORT"));
    }
}
