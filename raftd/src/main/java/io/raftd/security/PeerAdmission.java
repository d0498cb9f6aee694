package io.raftd.security;

import io.raftd.protocol.Endpoint;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Step;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a caller may send Raft messages under the node id that it claims.
 *
 * <p>A certificate from {@code raftctl tls} states the node id. An external certificate (one from
 * another PKI) states only hosts, so it must list a host that this node already expects. If this
 * node trusted the address that the caller claims, any machine with a certificate from that PKI
 * could pose as a new leader.
 *
 * @param bootstrap the hosts in {@code --bootstrap}, by node id
 * @param join the hosts in {@code --join} or {@code --bootstrap}
 */
public record PeerAdmission(Map<String, String> bootstrap, List<String> join) {
    /**
     * Throws unless the caller is the node that it claims to be.
     *
     * @param vouchedFor whether the certificate may act as a node that this node does not know yet:
     *     it has the role admin, or comes from a CA that is only for peers
     * @param claimedHost the host at which the caller says that it listens
     * @param configuration this node's view of the members, or null if this node has no cluster yet
     */
    void check(
            X509Certificate certificate,
            boolean vouchedFor,
            String claimedId,
            String claimedHost,
            ReplicaId self,
            @Nullable Configuration configuration)
            throws TlsException {
        CertificateClaims claims = CertificateClaims.of(certificate);
        List<String> hosts = knownHosts(claimedId, configuration);
        if (hosts.isEmpty() && (!claims.isExternal() || vouchedFor)) {
            hosts = List.of(claimedHost);
        }
        boolean joining = configuration == null || configuration.member(self) == null;
        if ((hosts.isEmpty() && joining ? join : hosts)
                .stream().anyMatch(host -> claims.identifiesNode(claimedId, host))) {
            return;
        }
        throw hosts.isEmpty()
                ? new TlsException(
                        Certificates.describe(certificate) + " claims to be " + claimedId
                                + ", a node that " + self.node() + " does not know",
                        Step.note("if the certificate belongs to a node, assign it the role admin"
                                + " under [roles] on " + self.node()))
                : Certificates.wrongNode(certificate, claimedId, hosts.getFirst());
    }

    private List<String> knownHosts(String id, @Nullable Configuration configuration) {
        if (configuration == null) {
            return Stream.ofNullable(bootstrap.get(id)).toList();
        }
        return configuration.members().stream()
                .filter(member -> member.replica().node().equals(id))
                .map(member -> Endpoint.parse(member.address()).host())
                .toList();
    }
}
