package io.raftd.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Fetches a server's certificate for display. The probe verifies nothing and sends no data. */
public final class CertificateProbe {
    private CertificateProbe() {}

    /**
     * Returns the server's chain, leaf first. Throws SSLException if the server does not use TLS.
     */
    public static List<X509Certificate> fetch(InetSocketAddress address, int timeoutMs)
            throws IOException {
        SSLContext context = TlsCredentials.newContext(null, new HandshakeTrust(_ -> {}));
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket()) {
            socket.connect(address, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(HostNames.serverName(address.getHostString()));
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return Certificates.presented(socket.getSession());
        }
    }
}
