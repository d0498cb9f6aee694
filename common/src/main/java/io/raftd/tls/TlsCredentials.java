package io.raftd.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The certificates and the key that were loaded from {@link TlsFiles}. An instance is immutable and
 * creates the TLS engines for outgoing connections, which use only TLS 1.3.
 */
public final class TlsCredentials {
    /** The name of raftd's own protocol in ALPN, the protocol negotiation of TLS. */
    public static final String ALPN = "raftd";

    /** The name under which a node asks another node for raftd's own protocol. */
    public static final String PEER_ALPN = "raftd-peer";

    private final TlsFiles files;
    private final List<Pem> content;
    private final TrustedAuthorities authorities;
    private final @Nullable CertifiedKey own;
    private final SSLContext context;

    private TlsCredentials(TlsFiles files, List<Pem> content) throws TlsException {
        this.files = files;
        this.content = content;
        authorities =
                new TrustedAuthorities(content.get(0).certificates(), files.ca().toString());
        List<X509Certificate> chain =
                content.size() == 1 ? null : content.get(1).certificates();
        own = chain == null ? null : new CertifiedKey(content.get(2).key(chain.get(0)), chain);
        context = newContext(
                own == null ? null : new HandshakeKey(own, own),
                new HandshakeTrust(presented -> authorities.verify(
                        presented, TrustedAuthorities.Side.SERVER, Instant.now())));
    }

    public static TlsCredentials load(TlsFiles files) throws TlsException {
        return new TlsCredentials(files, read(files));
    }

    /** Reads the files again. Returns this object if their content has not changed. */
    public TlsCredentials reload() throws TlsException {
        List<Pem> current = read(files);
        if (current.equals(content)) {
            return this;
        }
        TlsCredentials changed = new TlsCredentials(files, current);
        changed.checkKey();
        return changed;
    }

    private static List<Pem> read(TlsFiles files) throws TlsException {
        return files.certificate() == null || files.key() == null
                ? List.of(Pem.read(files.ca()))
                : List.of(
                        Pem.read(files.ca()), Pem.read(files.certificate()), Pem.read(files.key()));
    }

    static SSLContext newContext(@Nullable HandshakeKey key, HandshakeTrust trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(
                    key == null ? null : new KeyManager[] {key}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java does not support TLS 1.3", e);
        }
    }

    /**
     * Throws if the key does not belong to the certificate. {@link #load} skips this check, because
     * it would slow down every short command.
     */
    public void checkKey() throws TlsException {
        if (own != null && !own.isPair()) {
            throw new TlsException(
                    files.key() + " does not match " + own,
                    "use the private key that belongs to this certificate");
        }
    }

    public TrustedAuthorities authorities() {
        return authorities;
    }

    /** Returns this side's certificate chain, leaf first. The list may be empty. */
    public List<X509Certificate> chain() {
        return own == null ? List.of() : own.chain();
    }

    CertifiedKey own() {
        return Objects.requireNonNull(own, "a server needs a certificate");
    }

    /**
     * Creates the engine for a connection to {@code host}. The handshake verifies the server's
     * chain. The caller must then check the server's name with {@link Certificates#checkNode}.
     *
     * @param protocols the ALPN names to offer, preferred first
     */
    public SSLEngine newClientEngine(String host, String... protocols) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setCipherSuites(
                new String[] {"TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384"});
        parameters.setServerNames(HostNames.serverName(host));
        parameters.setApplicationProtocols(protocols);
        engine.setSSLParameters(parameters);
        return engine;
    }
}
