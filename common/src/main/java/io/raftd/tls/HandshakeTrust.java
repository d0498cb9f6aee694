package io.raftd.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

import javax.net.ssl.X509TrustManager;

/** Tells the JDK's TLS engine whether a handshake may continue with the presented certificates. */
record HandshakeTrust(ServerCheck serverCheck) implements X509TrustManager {
    /** Throws to abort the handshake with a server. */
    interface ServerCheck {
        void check(List<X509Certificate> chain) throws TlsException;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        try {
            serverCheck.check(List.of(chain));
        } catch (TlsException e) {
            throw new CertificateException(e);
        }
    }

    /**
     * Accepts every client's chain. The node verifies the chain after the handshake instead,
     * because only then can the node tell the client why it was refused. See
     * {@link TlsServer#newUnverifiedEngine}.
     */
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
