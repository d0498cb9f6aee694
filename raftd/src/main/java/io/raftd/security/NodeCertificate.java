package io.raftd.security;

import io.raftd.protocol.wire.TlsStatus;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import io.raftd.tls.TlsFiles;
import io.raftd.tls.TrustedAuthorities;
import io.raftd.tls.TrustedAuthorities.Side;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the certificate, key and CAs that a node uses. When the files change, the node switches to
 * the new certificate only if that certificate passes the checks that the node's peers would make.
 * This class is thread-safe.
 */
public final class NodeCertificate {
    private static final Logger log = LoggerFactory.getLogger(NodeCertificate.class);

    private final String node;
    private final String host;
    private volatile TlsCredentials credentials;
    private volatile TlsStatus status;

    /**
     * Loads the TLS files, and checks that the certificate is valid for this node. {@code node} is
     * the node's id, and {@code host} is the host at which peers reach the node.
     */
    public NodeCertificate(TlsFiles files, String node, String host) throws TlsException {
        this.node = node;
        this.host = host;
        credentials = TlsCredentials.load(files);
        credentials.checkKey();
        status = check(credentials, node, host);
    }

    TlsCredentials credentials() {
        return credentials;
    }

    /** Describes the certificate in use. If the last reload failed, the status also says why. */
    public TlsStatus status() {
        return status;
    }

    /**
     * Rereads the files and returns whether the node switched to new files. This call may block.
     */
    synchronized boolean reload() {
        try {
            TlsCredentials loaded = credentials.reload();
            if (loaded == credentials) {
                status = status.toBuilder().clearProblem().build();
                return false;
            }
            TlsStatus checked = check(loaded, node, host);
            credentials = loaded;
            status = checked;
            log.info(
                    "TLS files reloaded: {}",
                    Certificates.describe(loaded.chain().get(0)));
            return true;
        } catch (TlsException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(status.getProblem())) {
                log.warn("the old TLS files stay in use: {}", problem);
                status = status.toBuilder().setProblem(problem).build();
            }
            return false;
        }
    }

    private static TlsStatus check(TlsCredentials credentials, String node, String host)
            throws TlsException {
        List<X509Certificate> chain = credentials.chain();
        X509Certificate own = chain.get(0);
        Certificates.checkNode(own, node, host);
        TrustedAuthorities trusted = credentials.authorities();
        trusted.verify(chain, Side.CLIENT, Instant.now());
        X509Certificate signer = trusted.verify(chain, Side.SERVER, Instant.now());
        Instant expiry = Stream.concat(chain.stream(), Stream.of(signer))
                .map(Certificates::validUntil)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        TlsStatus.Builder status = TlsStatus.newBuilder()
                .setName(Certificates.name(own))
                .setSigner(Certificates.signer(own))
                .setValidUntilMs(expiry.toEpochMilli())
                .setSignerKey(Certificates.fingerprint(signer.getPublicKey()));
        trusted.certificates()
                .forEach(ca -> status.addTrustedKeys(Certificates.fingerprint(ca.getPublicKey())));
        return status.build();
    }
}
