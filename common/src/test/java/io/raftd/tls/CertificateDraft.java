package io.raftd.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** A certificate of any shape, sensible or not, that a test can have signed by another. */
final class CertificateDraft {
    static final String SERVER_AUTH = "2b06010505070301";
    static final String CLIENT_AUTH = "2b06010505070302";
    static final String ANY_USAGE = "551d2500";
    static final int DIGITAL_SIGNATURE = 0x80;
    static final int KEY_ENCIPHERMENT = 0x20;
    static final int KEY_CERT_SIGN = 0x04;

    private static final byte[] ALGORITHM = Der.sequence(Der.objectId("2a8648ce3d040302"));
    private static final byte[] TRUE = Der.value(Der.BOOLEAN, new byte[] {-1});
    private static final AtomicLong SERIAL = new AtomicLong(1);

    private final X500Principal subject;
    private final KeyPair keys;
    private final Map<String, byte[]> extensions = new LinkedHashMap<>();
    private PrivateKey signingKey;
    private int firstDay = -10;
    private int lastDay = 10;

    CertificateDraft(String name, KeyPair keys) {
        this.subject = new X500Principal("CN=" + name);
        this.keys = keys;
        signingKey = keys.getPrivate();
        extension("551d0e", false, Der.value(Der.OCTET_STRING, keyId()));
    }

    static byte[] dns(String name) {
        return Der.value(Der.IMPLICIT + 2, name.getBytes(US_ASCII));
    }

    static byte[] uri(String name) {
        return Der.value(Der.IMPLICIT + 6, name.getBytes(US_ASCII));
    }

    /** Returns an address, or in a constraint an address and its mask. */
    static byte[] ip(String hex) {
        return Der.value(Der.IMPLICIT + 7, HexFormat.of().parseHex(hex));
    }

    /**
     * Makes this an impostor, which keeps its name and key identifier but signs with another key.
     */
    CertificateDraft withKeys(KeyPair other) {
        signingKey = other.getPrivate();
        return this;
    }

    CertificateDraft ca() {
        return extension("551d13", true, Der.sequence(TRUE));
    }

    CertificateDraft ca(int pathLength) {
        return extension("551d13", true, Der.sequence(TRUE, Der.integer(pathLength)));
    }

    CertificateDraft noCa() {
        return extension("551d13", true, Der.sequence());
    }

    /** Sets the period of validity in days from now. */
    CertificateDraft days(int first, int last) {
        firstDay = first;
        lastDay = last;
        return this;
    }

    CertificateDraft keyUsage(int bits) {
        byte unused = (byte) Integer.numberOfTrailingZeros(bits);
        return extension(
                "551d0f", true, Der.value(Der.BIT_STRING, new byte[] {unused, (byte) bits}));
    }

    CertificateDraft usages(String... oids) {
        return extension(
                "551d25", false, Der.sequence(Stream.of(oids).map(Der::objectId).toList()));
    }

    CertificateDraft names(byte[]... names) {
        return extension("551d11", false, Der.sequence(names));
    }

    CertificateDraft permits(byte[] subtree) {
        return extension(
                "551d1e", true, Der.sequence(Der.value(Der.EXPLICIT, Der.sequence(subtree))));
    }

    CertificateDraft excludes(byte[] subtree) {
        return extension(
                "551d1e", true, Der.sequence(Der.value(Der.EXPLICIT + 1, Der.sequence(subtree))));
    }

    CertificateDraft unknownCriticalExtension() {
        return extension("2a0304", true, Der.sequence());
    }

    private CertificateDraft extension(String oid, boolean critical, byte[] value) {
        extensions.put(
                oid,
                Der.sequence(
                        Der.objectId(oid),
                        critical ? TRUE : new byte[0],
                        Der.value(Der.OCTET_STRING, value)));
        return this;
    }

    private byte[] keyId() {
        return HexFormat.of().parseHex(Certificates.fingerprint(keys.getPublic()), 0, 16);
    }

    X509Certificate signedBy(CertificateDraft issuer) {
        extension("551d23", false, Der.sequence(Der.value(Der.IMPLICIT, issuer.keyId())));
        Instant now = Instant.now();
        byte[] content = Der.sequence(
                Der.value(Der.EXPLICIT, Der.integer(2)),
                Der.integer(SERIAL.incrementAndGet()),
                ALGORITHM,
                issuer.subject.getEncoded(),
                Der.sequence(
                        Der.time(now.plus(Duration.ofDays(firstDay))),
                        Der.time(now.plus(Duration.ofDays(lastDay)))),
                subject.getEncoded(),
                keys.getPublic().getEncoded(),
                Der.value(Der.EXPLICIT + 3, Der.sequence(List.copyOf(extensions.values()))));
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(issuer.signingKey);
            signature.update(content);
            return Pem.decode(Der.sequence(
                    content, ALGORITHM, Der.value(Der.BIT_STRING, new byte[1], signature.sign())));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
