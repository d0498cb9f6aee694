package io.raftd.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Gives the JDK's TLS engine a certificate and its key. The engine sends the certificate even if
 * the other side does not trust the CA that signed it. The other side can then name the certificate
 * in its error message.
 */
final class HandshakeKey extends X509ExtendedKeyManager {
    private static final String OWN = "own";
    private static final String FOR_PEERS = "peer";

    private final CertifiedKey own;
    private final CertifiedKey forPeers;

    /** A server presents {@code forPeers} if the other side asks for the peers' protocol. */
    HandshakeKey(CertifiedKey own, CertifiedKey forPeers) {
        this.own = own;
        this.forPeers = forPeers;
    }

    private CertifiedKey named(String alias) {
        return alias.equals(FOR_PEERS) ? forPeers : own;
    }

    private @Nullable String ifOfType(String alias, String... keyTypes) {
        return Arrays.asList(keyTypes).contains(named(alias).key().getAlgorithm()) ? alias : null;
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] types, Principal[] issuers, SSLEngine engine) {
        return ifOfType(OWN, types);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String type, Principal[] issuers, SSLEngine engine) {
        boolean peer = TlsCredentials.PEER_ALPN.equals(engine.getHandshakeApplicationProtocol());
        return ifOfType(peer ? FOR_PEERS : OWN, type);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        return ifOfType(OWN, types);
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return ifOfType(OWN, type);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        return new String[] {OWN};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        return new String[] {OWN};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return named(alias).chain().toArray(new X509Certificate[0]);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return named(alias).key();
    }
}
