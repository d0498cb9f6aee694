package io.raftd.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The certificates and the key that were loaded from {@link TlsFiles}. An instance is immutable and
 * creates TLS engines. The engines use only TLS 1.3, which has no renegotiation, so the identity of
 * the other side cannot change after the handshake.
 */
public final class TlsCredentials {
    /** The name of raftd's own protocol in ALPN, the protocol negotiation of TLS. */
    public static final String ALPN = "raftd";

    private static final int MAX_CACHED_SESSIONS = 64;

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
                own,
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

    static SSLContext newContext(@Nullable CertifiedKey own, HandshakeTrust trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(
                    own == null ? null : new KeyManager[] {new HandshakeKey(own)},
                    new TrustManager[] {trust},
                    null);
            context.getServerSessionContext().setSessionCacheSize(MAX_CACHED_SESSIONS);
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
                    files.key() + " is not the key of " + own,
                    "copy the certificate and its key together");
        }
    }

    public TrustedAuthorities authorities() {
        return authorities;
    }

    /** Returns this side's certificate chain, leaf first. The list may be empty. */
    public List<X509Certificate> chain() {
        return own == null ? List.of() : own.chain();
    }

    /**
     * Creates the engine for an outgoing connection. The handshake verifies the server's chain. The
     * caller must then check the server's name with {@link Certificates#checkNode}.
     */
    public SSLEngine newClientEngine() {
        SSLEngine engine = newEngine(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {ALPN});
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * Creates the engine for an accepted connection. The handshake proves only that the client
     * holds the key of its certificate. <b>The caller must verify the client's chain
     * afterwards.</b> Verifying afterwards lets the node send the reason for a refusal. During the
     * handshake it could send only a TLS alert, which carries no text.
     */
    public SSLEngine newUnverifiedServerEngine() {
        SSLEngine engine = newEngine(false);
        engine.setWantClientAuth(true);
        return engine;
    }

    private SSLEngine newEngine(boolean client) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(client);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        engine.setEnabledCipherSuites(
                new String[] {"TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384"});
        return engine;
    }
}
