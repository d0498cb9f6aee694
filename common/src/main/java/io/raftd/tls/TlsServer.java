package io.raftd.tls;

import java.util.List;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * Creates the TLS engines for a node's accepted connections. Peers and clients share one port, so
 * the protocol that the other side asks for in ALPN selects the certificate that the node presents.
 */
public final class TlsServer {
    private static final int MAX_CACHED_SESSIONS = 64;
    private static final String[] SUITES = {
        "TLS_AES_128_GCM_SHA256",
        "TLS_AES_256_GCM_SHA384",
        "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"
    };

    static {
        // In TLS 1.2, a client could otherwise repeat the handshake, also with another certificate.
        // The JDK has no switch for one engine.
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    }

    private final SSLContext context;

    /** Creates a server. Both credentials must have a certificate, and may be the same. */
    public TlsServer(TlsCredentials forClients, TlsCredentials forPeers) {
        context = TlsCredentials.newContext(
                new HandshakeKey(forClients.own(), forPeers.own()), new HandshakeTrust(_ -> {}));
        context.getServerSessionContext().setSessionCacheSize(MAX_CACHED_SESSIONS);
    }

    /**
     * Creates an engine. Its handshake proves only that the client holds the key of its
     * certificate. <b>The caller must verify the client's chain afterwards.</b> Verifying
     * afterwards lets the node send the reason for a refusal. During the handshake it could send
     * only a TLS alert, which carries no text.
     */
    public SSLEngine newUnverifiedEngine(List<String> tlsVersions) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(tlsVersions.toArray(String[]::new));
        engine.setEnabledCipherSuites(SUITES);
        engine.setWantClientAuth(true);
        return engine;
    }
}
