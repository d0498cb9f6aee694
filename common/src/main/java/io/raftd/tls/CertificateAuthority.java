package io.raftd.tls;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Issues the X.509 certificates of a cluster (RFC 5280). New keys are ECDSA P-256. The JDK has no
 * public API for issuing certificates, so this class assembles each certificate and lets the JDK
 * sign it.
 */
public record CertificateAuthority(CertifiedKey signer) {
    private static final byte[] ECDSA_WITH_SHA256 = Der.sequence(Der.objectId("2a8648ce3d040302"));
    private static final byte[] RSA_WITH_SHA256 =
            Der.sequence(Der.objectId("2a864886f70d01010b"), Der.value(Der.NULL));
    private static final byte[] SERVER_AUTH = Der.objectId("2b06010505070301");
    private static final byte[] CLIENT_AUTH = Der.objectId("2b06010505070302");
    private static final byte[] SUBJECT_KEY_ID = Der.objectId("551d0e");
    private static final byte[] KEY_USAGE = Der.objectId("551d0f");
    private static final byte[] ALTERNATIVE_NAMES = Der.objectId("551d11");
    private static final byte[] BASIC_CONSTRAINTS = Der.objectId("551d13");
    private static final byte[] AUTHORITY_KEY_ID = Der.objectId("551d23");
    private static final byte[] EXTENDED_KEY_USAGE = Der.objectId("551d25");
    private static final byte[] TRUE = Der.value(Der.BOOLEAN, new byte[] {-1});
    private static final byte[] SIGNS_HANDSHAKES = Der.value(Der.BIT_STRING, new byte[] {7, -128});
    private static final byte[] SIGNS_CERTIFICATES = Der.value(Der.BIT_STRING, new byte[] {1, 6});
    private static final byte[] VERSION_3 = Der.value(Der.EXPLICIT, Der.integer(2));
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The period in which a certificate is valid. */
    public record Validity(Instant from, Instant until) {
        /**
         * Returns a period that ends the given number of days from now. The period starts an hour
         * ago, so that a machine with a slow clock accepts the certificate.
         */
        public static Validity days(int days) {
            Instant now = Instant.now();
            return new Validity(now.minus(Duration.ofHours(1)), now.plus(Duration.ofDays(days)));
        }
    }

    /**
     * Creates a CA with a new key. Its name is unique, so that messages can distinguish two CAs.
     */
    public static CertificateAuthority create(Validity validity) {
        KeyPair keys = newKeys();
        return selfSigned(
                subject("raftd CA " + Certificates.fingerprint(keys.getPublic()).substring(0, 8)),
                keys,
                validity);
    }

    /**
     * Returns this CA with a new validity period. The name and the key stay the same, so the
     * certificates that the CA has issued remain trusted.
     */
    public CertificateAuthority renew(Validity validity) {
        return selfSigned(
                certificate().getSubjectX500Principal(),
                new KeyPair(certificate().getPublicKey(), signer.key()),
                validity);
    }

    /**
     * Returns whether this class has assembled a certificate. Other programs derive the subject key
     * identifier in other ways.
     */
    public static boolean hasWritten(X509Certificate certificate) {
        return Arrays.equals(statedKeyId(certificate), keyId(certificate.getPublicKey()));
    }

    /** Returns whether this class can sign with a key. */
    public static boolean canSignWith(PublicKey key) {
        return List.of("EC", "RSA").contains(key.getAlgorithm());
    }

    public X509Certificate certificate() {
        return signer.certificate();
    }

    /**
     * Issues a certificate with a new key. Only a certificate that lists hosts is valid for a
     * server.
     */
    public CertifiedKey issue(String name, CertificateClaims claims, Validity validity) {
        KeyPair keys = newKeys();
        byte[] extensions = Der.sequence(
                critical(BASIC_CONSTRAINTS, Der.sequence()),
                critical(KEY_USAGE, SIGNS_HANDSHAKES),
                extension(
                        EXTENDED_KEY_USAGE,
                        claims.hosts().isEmpty()
                                ? Der.sequence(CLIENT_AUTH)
                                : Der.sequence(SERVER_AUTH, CLIENT_AUTH)),
                subjectKeyId(keys.getPublic()),
                authorityKeyId(),
                extension(ALTERNATIVE_NAMES, claims.encode()));
        return sign(
                certificate().getSubjectX500Principal(),
                signer.key(),
                subject(name),
                keys,
                validity,
                extensions);
    }

    private static CertificateAuthority selfSigned(
            X500Principal name, KeyPair keys, Validity validity) {
        byte[] extensions = Der.sequence(
                critical(BASIC_CONSTRAINTS, Der.sequence(TRUE, Der.integer(0))),
                critical(KEY_USAGE, SIGNS_CERTIFICATES),
                subjectKeyId(keys.getPublic()));
        return new CertificateAuthority(
                sign(name, keys.getPrivate(), name, keys, validity, extensions));
    }

    private static CertifiedKey sign(
            X500Principal issuer,
            PrivateKey issuerKey,
            X500Principal subject,
            KeyPair keys,
            Validity validity,
            byte[] extensions) {
        byte[] serial = new BigInteger(126, RANDOM).add(BigInteger.ONE).toByteArray();
        boolean rsa = issuerKey.getAlgorithm().equals("RSA");
        byte[] algorithm = rsa ? RSA_WITH_SHA256 : ECDSA_WITH_SHA256;
        byte[] content = Der.sequence(
                VERSION_3,
                Der.value(Der.INTEGER, serial),
                algorithm,
                issuer.getEncoded(),
                Der.sequence(Der.time(validity.from), Der.time(validity.until)),
                subject.getEncoded(),
                keys.getPublic().getEncoded(),
                Der.value(Der.EXPLICIT + 3, extensions));
        try {
            Signature signature = Signature.getInstance(rsa ? "SHA256withRSA" : "SHA256withECDSA");
            signature.initSign(issuerKey);
            signature.update(content);
            byte[] bits = Der.value(Der.BIT_STRING, new byte[1], signature.sign());
            return new CertifiedKey(
                    keys.getPrivate(), List.of(Pem.decode(Der.sequence(content, algorithm, bits))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign the certificate of " + subject, e);
        }
    }

    /** Generates a P-256 key pair. */
    static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java does not support P-256", e);
        }
    }

    private static X500Principal subject(String name) {
        return new X500Principal("CN=" + Rdn.escapeValue(name));
    }

    private static byte[] keyId(PublicKey key) {
        return HexFormat.of().parseHex(Certificates.fingerprint(key), 0, 40);
    }

    private static byte @Nullable [] statedKeyId(X509Certificate certificate) {
        byte[] extension = certificate.getExtensionValue("2.5.29.14");
        try {
            return extension == null ? null : Der.content(Der.content(extension));
        } catch (IndexOutOfBoundsException | ArithmeticException malformed) {
            return null;
        }
    }

    private static byte[] subjectKeyId(PublicKey key) {
        return extension(SUBJECT_KEY_ID, Der.value(Der.OCTET_STRING, keyId(key)));
    }

    private byte[] authorityKeyId() {
        byte[] id = statedKeyId(certificate());
        return id == null
                ? new byte[0]
                : extension(AUTHORITY_KEY_ID, Der.sequence(Der.value(Der.IMPLICIT, id)));
    }

    private static byte[] extension(byte[] id, byte[] value) {
        return Der.sequence(id, Der.value(Der.OCTET_STRING, value));
    }

    private static byte[] critical(byte[] id, byte[] value) {
        return Der.sequence(id, TRUE, Der.value(Der.OCTET_STRING, value));
    }
}
