package io.raftd.tls;

import io.raftd.files.FileProblem;
import io.raftd.text.Phrases;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The content of a PEM file, which holds certificates or a private key as blocks of Base64 text.
 * Whatever stands around the blocks is ignored, in any encoding.
 */
public final class Pem {
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";
    private static final String COPY_AGAIN = "copy the file again, or get a new certificate";
    private static final int MAX_BYTES = 8 << 20;

    /** How a certificate starts in binary form. */
    private static final String DER_START = "0\u0082";

    /**
     * The rest of a line that only mentions a marker, such as "paste it from -----BEGIN ... on".
     */
    private static final Pattern PROSE =
            Pattern.compile("(?![ \\t]*+([\\r\\n]|\\z)|[^\\r\\n]{0,16}[\\w+/]{40})");

    private final String file;
    private final String text;

    private Pem(String file, String text) {
        this.file = file;
        this.text = text;
    }

    public static Pem read(Path file) throws TlsException {
        if (file.toString().contains("-----")) {
            throw new TlsException(
                    "expected the path of a PEM file, but got its content",
                    "pass the path of the file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString());
        } catch (TlsException e) {
            throw e;
        } catch (IOException e) {
            throw new TlsException(
                    "cannot read " + file + ": " + FileProblem.reason(e),
                    "check the path and its permissions");
        }
    }

    /** Reads a stream. Error messages call the stream {@code name}. */
    public static Pem read(InputStream in, String name) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new TlsException(
                    name + " is larger than " + Phrases.size(MAX_BYTES),
                    "check that this is the right file");
        }
        // The blocks are ASCII, so dropping the zero bytes decodes them from UTF-16 as well.
        String text = new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", "");
        if (text.startsWith(DER_START) && !text.contains("-----BEGIN")) {
            throw new TlsException(name + " is not a PEM text file", "convert it with openssl");
        }
        return new Pem(name, text);
    }

    /** Returns whether the file holds certificates and nothing else, not even a comment. */
    public boolean holdsOnlyCertificates() throws TlsException {
        return text.replaceAll("\\s", "").equals(encode(certificates()).replaceAll("\\s", ""));
    }

    /** Returns the certificates in the order of the file. There is at least one. */
    public List<X509Certificate> certificates() throws TlsException {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            for (byte[] block : blocks(CERTIFICATE)) {
                certificates.add(decode(block));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw new TlsException(file + " holds a damaged certificate", COPY_AGAIN);
        }
        if (certificates.isEmpty() && text.contains(KEY + "-----")) {
            throw new TlsException(
                    file + " contains a private key, not a certificate",
                    "use the certificate file, which is usually named " + TlsFiles.CERTIFICATE);
        }
        if (certificates.isEmpty()) {
            throw new TlsException(file + " holds no certificate", COPY_AGAIN);
        }
        return certificates;
    }

    static X509Certificate decode(byte[] der) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(der));
    }

    /** Returns the private key, which must use the same algorithm as the certificate. */
    public PrivateKey key(X509Certificate certificate) throws TlsException {
        PublicKey publicKey = certificate.getPublicKey();
        String algorithm = publicKey.getAlgorithm();
        try {
            List<byte[]> keys = blocks(KEY);
            // The JDK reads only PKCS #8. The tools cert-manager and cfssl write keys in older
            // formats, so wrap such keys in a PKCS #8 structure.
            for (byte[] bare : blocks(algorithm + " " + KEY)) {
                keys.add(Der.sequence(
                        Der.integer(0),
                        Der.elements(publicKey.getEncoded()).getFirst(),
                        Der.value(Der.OCTET_STRING, bare)));
            }
            if (keys.isEmpty() && text.contains(marker("BEGIN", "ENCRYPTED " + KEY))) {
                throw encrypted();
            }
            if (keys.isEmpty()) {
                throw new TlsException(
                        file + " contains no " + algorithm + " private key", COPY_AGAIN);
            }
            return KeyFactory.getInstance(algorithm)
                    .generatePrivate(new PKCS8EncodedKeySpec(keys.getFirst()));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // The cause is left out, because its message may quote the key.
            throw new TlsException(
                    file + " contains no valid " + algorithm + " private key", COPY_AGAIN);
        }
    }

    private TlsException encrypted() {
        return new TlsException(file + " is encrypted", "decrypt it with: openssl pkey");
    }

    private List<byte[]> blocks(String label) throws TlsException {
        String begin = marker("BEGIN", label);
        List<byte[]> blocks = new ArrayList<>();
        for (int at = text.indexOf(begin); at >= 0; at = text.indexOf(begin, at)) {
            at += begin.length();
            if (PROSE.matcher(text).region(at, text.length()).lookingAt()) {
                continue;
            }
            int end = text.indexOf("-----", at);
            if (!text.startsWith(marker("END", label), end)) {
                throw new TlsException(file + " is incomplete", COPY_AGAIN);
            }
            String body = text.substring(at, end);
            if (body.contains("Proc-Type: 4,ENCRYPTED")) {
                throw encrypted();
            }
            blocks.add(Base64.getMimeDecoder().decode(body));
        }
        return blocks;
    }

    public static String encode(PrivateKey key) {
        return encode(KEY, key.getEncoded());
    }

    public static String encode(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            try {
                text.append(encode(CERTIFICATE, certificate.getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new IllegalStateException("a decoded certificate cannot be encoded", e);
            }
        }
        return text.toString();
    }

    private static String encode(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return String.join("\n", marker("BEGIN", label), body, marker("END", label), "");
    }

    private static String marker(String edge, String label) {
        return "-----" + edge + " " + label + "-----";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Pem pem && text.equals(pem.text);
    }

    @Override
    public int hashCode() {
        return text.length();
    }
}
