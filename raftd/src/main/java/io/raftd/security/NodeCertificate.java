package io.raftd.security;

import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.text.Advice;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.CertificatePath;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import io.raftd.tls.TlsFiles;
import io.raftd.tls.TlsServer;
import io.raftd.tls.TrustedAuthorities;
import io.raftd.tls.TrustedAuthorities.Side;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the certificates, keys and CAs that a node uses with clients and with peers. When the files
 * change, the node switches to them only if they pass the checks that its peers would make. This
 * class is thread-safe.
 */
public final class NodeCertificate {
    private static final Logger log = LoggerFactory.getLogger(NodeCertificate.class);

    private final String node;
    private final String host;
    private volatile InUse inUse;

    /** Why the node cannot use the files on its disk, or empty. */
    private volatile Advice problem = Advice.NONE;

    /**
     * Checked credentials. They are the same object unless the peers have files of their own.
     *
     * @param peerPath the path of this node's own certificate for peers
     */
    record InUse(
            TlsCredentials forClients,
            TlsCredentials forPeers,
            CertificatePath peerPath,
            TlsServer server,
            TlsStatus status) {
        List<X509Certificate> own() {
            return List.of(forClients.chain().getFirst(), forPeers.chain().getFirst());
        }

        List<X509Certificate> authorities() {
            return Stream.of(forClients, forPeers)
                    .flatMap(credentials -> credentials.authorities().certificates().stream())
                    .toList();
        }

        /** Returns whether the CAs for peers differ from those for clients. */
        boolean separatesCas() {
            return !forPeers.authorities()
                    .certificates()
                    .equals(forClients.authorities().certificates());
        }

        /** Returns whether no CA for clients is one for peers too, or is on a peer's path. */
        boolean isOnlyForPeers(CertificatePath path) {
            return Stream.concat(
                            forPeers.authorities().certificates().stream(),
                            path.certificates().stream())
                    .noneMatch(forClients.authorities()::includes);
        }

        /**
         * Returns whether a CA is meant for clients alone, even if a CA for peers has issued it.
         * One that has issued this node's own certificate for peers is shared.
         */
        boolean isOnlyForClients(X509Certificate ca) {
            return forClients.authorities().includes(ca)
                    && !forPeers.authorities().includes(ca)
                    && peerPath.certificates().stream()
                            .noneMatch(own -> own.getPublicKey().equals(ca.getPublicKey()));
        }
    }

    /**
     * Loads the TLS files, and checks that they are valid for this node.
     *
     * @param host the host at which peers reach the node
     */
    public NodeCertificate(TlsFiles forClients, TlsFiles forPeers, String node, String host)
            throws TlsException {
        this.node = node;
        this.host = host;
        TlsCredentials clients = load(forClients);
        inUse = check(clients, forPeers.equals(forClients) ? clients : load(forPeers));
    }

    private static TlsCredentials load(TlsFiles files) throws TlsException {
        TlsCredentials credentials = TlsCredentials.load(files);
        credentials.checkKey();
        return credentials;
    }

    String node() {
        return node;
    }

    InUse inUse() {
        return inUse;
    }

    /** Describes the certificate in use. If the last reload failed, the status also says why. */
    public TlsStatus status() {
        return inUse.status.toBuilder()
                .setProblem(problem.toString())
                .setProblemAdvice(WireAdvice.encode(problem))
                .build();
    }

    /** Returns a word that changes with the certificates and CAs in use. */
    public String fingerprint() {
        InUse now = inUse;
        return Integer.toHexString(List.of(now.own(), now.authorities()).hashCode());
    }

    /** Returns a warning for each CA for clients that is below one for peers, and the reverse. */
    public List<String> nestedCas() {
        InUse own = inUse;
        TrustedAuthorities clients = own.forClients.authorities();
        TrustedAuthorities peers = own.forPeers.authorities();
        List<String> warnings = new ArrayList<>();
        for (X509Certificate ca : issuedBy(peers, clients)) {
            warnings.add("the clients' CA '" + Certificates.name(ca)
                    + "' is issued by the peers' CA, so client certificates are accepted as"
                    + " peer certificates"
                    + (own.isOnlyForClients(ca)
                            ? " by any node whose --cacert does not list the clients' CA"
                            : ""));
        }
        for (X509Certificate ca : issuedBy(clients, peers)) {
            warnings.add("the peers' CA '" + Certificates.name(ca)
                    + "' is issued by the clients' CA, so peer certificates are accepted as"
                    + " client certificates");
        }
        warnings.replaceAll(warning -> Advice.join(warning, "use two independent CAs"));
        return warnings;
    }

    private static List<X509Certificate> issuedBy(
            TrustedAuthorities upper, TrustedAuthorities lower) {
        var names = upper.certificates().stream()
                .map(X509Certificate::getSubjectX500Principal)
                .toList();
        return lower.certificates().stream()
                .filter(ca -> !ca.getIssuerX500Principal().equals(ca.getSubjectX500Principal()))
                .filter(ca -> !upper.includes(ca) && names.contains(ca.getIssuerX500Principal()))
                .toList();
    }

    /**
     * Rereads the files and returns whether the node switched to new files. This call may block.
     */
    synchronized boolean reload() {
        InUse old = inUse;
        boolean switched = false;
        try {
            TlsCredentials clients = old.forClients.reload();
            TlsCredentials peers = old.forPeers == old.forClients ? clients : old.forPeers.reload();
            if (clients != old.forClients || peers != old.forPeers) {
                inUse = check(clients, peers);
                switched = true;
                TlsCredentials changed = clients != old.forClients ? clients : peers;
                log.info(
                        "TLS files reloaded: {}",
                        Certificates.describe(changed.chain().getFirst()));
            }
            problem = Advice.NONE;
        } catch (TlsException e) {
            if (!problem.equals(e.advice())) {
                problem = e.advice();
                log.warn("still using the old TLS files: {}", problem);
            }
        }
        return switched;
    }

    private InUse check(TlsCredentials forClients, TlsCredentials forPeers) throws TlsException {
        Instant now = Instant.now();
        Certificates.checkNode(forPeers.chain().getFirst(), node, host);
        List<CertificatePath> paths = new ArrayList<>();
        paths.add(lastingPath(forPeers, Side.CLIENT, now));
        paths.add(lastingPath(forPeers, Side.SERVER, now));
        if (forClients != forPeers) {
            paths.add(pathForClients(forClients, now));
        }
        X509Certificate own = forClients.chain().getFirst();
        X509Certificate signer = paths.getLast().authority();
        TlsStatus.Builder status = TlsStatus.newBuilder()
                .setName(Certificates.name(own))
                .setSigner(Certificates.signer(own))
                .setValidUntilMs(earliestMs(paths.stream().map(CertificatePath::validUntil)))
                .setRenewByMs(earliestMs(paths.stream().map(CertificatePath::renewBy)))
                .setSignerKey(Certificates.fingerprint(signer.getPublicKey()));
        if (CertificateClaims.statesRole(own)) {
            status.addAllHosts(CertificateClaims.of(own).hosts());
        }
        forClients
                .authorities()
                .certificates()
                .forEach(ca -> status.addTrustedKeys(Certificates.fingerprint(ca.getPublicKey())));
        return new InUse(
                forClients,
                forPeers,
                paths.getFirst(),
                new TlsServer(forClients, forPeers),
                status.build());
    }

    private static long earliestMs(Stream<Instant> times) {
        return Collections.min(times.toList()).toEpochMilli();
    }

    /** Returns the path that stays valid longest. A cross-signed chain has more than one. */
    private CertificatePath lastingPath(TlsCredentials own, Side side, Instant now)
            throws TlsException {
        CertificatePath path = own.authorities().verify(own.chain(), side, now);
        while (true) {
            try {
                Instant later = path.validUntil().plusSeconds(1);
                path = own.authorities().verify(own.chain(), side, later);
            } catch (TlsException noLaterPath) {
                return path;
            }
        }
    }

    /**
     * Checks a certificate that only clients see. As in etcd, it need not come from the CA of the
     * clients' certificates, because the node cannot know which CAs its clients trust.
     */
    private CertificatePath pathForClients(TlsCredentials own, Instant now) throws TlsException {
        X509Certificate leaf = own.chain().getFirst();
        TrustedAuthorities.checkLeaf(leaf, Side.SERVER, now);
        try {
            return lastingPath(own, Side.SERVER, now);
        } catch (TlsException otherCa) {
            return new CertificatePath(List.of(leaf));
        }
    }
}
