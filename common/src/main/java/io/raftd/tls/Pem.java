package io.raftd.tls;

import io.raftd.files.FileProblem;
import io.raftd.files.TextFile;
import io.raftd.text.InvalidInputException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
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

/** The content of a PEM file, which holds certificates or a private key as Base64 text. */
public final class Pem {
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";
    private static final String COPY_AGAIN = "copy the file again, or run: raftctl tls renew DIR";

    private final String file;
    private final String text;

    private Pem(String file, String text) {
        this.file = file;
        this.text = text;
    }

    public static Pem read(Path file) throws TlsException {
        if (file.toString().contains("-----")) {
            throw new TlsException(
                    "the content of a PEM file was given as its name", "give the path of the file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString());
        } catch (IOException e) {
            throw new TlsException(
                    "cannot read " + file + ": " + FileProblem.reason(e),
                    "check the path and its owner");
        } catch (InvalidInputException e) {
            throw new TlsException(file + " is not a PEM text file", "convert it with openssl");
        }
    }

    /** Reads a stream. Error messages call the stream {@code name}. */
    public static Pem read(InputStream in, String name) throws IOException {
        return new Pem(name, new TextFile(in, name).readAll());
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
                    file + " holds a private key, not a certificate",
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
        if (text.contains("ENCRYPTED")) {
            throw new TlsException(file + " is encrypted", "decrypt it with: openssl pkey");
        }
        PublicKey publicKey = certificate.getPublicKey();
        String algorithm = publicKey.getAlgorithm();
        try {
            List<byte[]> keys = blocks(KEY);
            // The JDK reads only PKCS #8. The tools cert-manager and cfssl write keys in older
            // formats, so wrap such keys in a PKCS #8 structure.
            for (byte[] bare : blocks(algorithm + " " + KEY)) {
                keys.add(Der.sequence(
                        Der.integer(0),
                        Der.firstElement(publicKey.getEncoded()),
                        Der.value(Der.OCTET_STRING, bare)));
            }
            if (keys.isEmpty()) {
                throw new TlsException(
                        file + " holds no " + algorithm + " private key", COPY_AGAIN);
            }
            return KeyFactory.getInstance(algorithm)
                    .generatePrivate(new PKCS8EncodedKeySpec(keys.get(0)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // The cause is left out, because its message may quote the key.
            throw new TlsException(
                    file + " holds no valid " + algorithm + " private key", COPY_AGAIN);
        }
    }

    private List<byte[]> blocks(String label) throws TlsException {
        String begin = marker("BEGIN", label);
        List<byte[]> blocks = new ArrayList<>();
        for (int at = text.indexOf(begin); at >= 0; at = text.indexOf(begin, at + 1)) {
            int end = text.indexOf(marker("END", label), at + begin.length());
            if (end < 0) {
                throw new TlsException(file + " is incomplete", COPY_AGAIN);
            }
            blocks.add(Base64.getMimeDecoder().decode(text.substring(at + begin.length(), end)));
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
