package io.raftctl.access.tls;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Value;
import io.raftd.protocol.Endpoint;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.HostNames;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** {@code raftctl tls node}: issues the certificate of one more node. */
final class TlsNodeCommand extends IssuingVerb {
    private final Value<String> listed =
            syntax.text("ID=HOST:PORT", "the node's id and address").required();
    private final Value<List<String>> sans = ExtraHosts.declare(syntax, """
            additional host names or IP addresses that clients use to reach the node, or '' for none
            (default: the node's current names, or for a new node, the names that all other nodes
            share)
            """);
    private final Flag overwrite = syntax.flag("--overwrite", """
            replace DIR/ID. Use this option when a node's address or names change
            """);

    TlsNodeCommand() {
        super(Effect.ADJUSTS_LOCAL, "the directory of the CA", """
                Create the certificate of an additional node
                Writes DIR/ID. The other nodes accept the certificate only for this id.
                $ raftctl tls node pki n4=10.0.0.4:7001
                $ raftctl tls node pki n1=10.0.0.1:7001 --san db.example.com --overwrite
                """);
    }

    @Override
    IssueReport run(CaDirectory ca) throws IOException {
        Map<String, Endpoint> added = NodeAddresses.parse(listed.get());
        if (added.size() > 1) {
            throw Failure.usage("'" + listed.get() + "' lists more than one node")
                    .withNext("run this command once for each node");
        }
        String id = added.keySet().iterator().next();
        Endpoint address = added.values().iterator().next();
        Map<String, Endpoint> nodes = ca.nodes();
        String seeds = NodeAddresses.endpoints(nodes);
        Endpoint before = nodes.put(id, address);
        List<String> extraHosts =
                sans.get().isEmpty() ? ca.inheritedHosts(id) : ExtraHosts.parse(sans.get());
        CertificateClaims claims = CaDirectory.nodeClaims(id, address, extraHosts);
        boolean same = address.equals(before)
                && ca.has(id)
                && (sans.get().isEmpty() || haveSameHosts(claims, ca.claims(id)));
        if (same && !overwrite.isSet() && ca.isComplete(id)) {
            return IssueReport.UNCHANGED;
        }
        ca.add(id, claims, same || overwrite.isSet());
        ca.writeNodes(nodes);
        String message = "Created " + ca.holder(id) + " for the node at " + address
                + ExtraHosts.mention(extraHosts);
        if (before != null) {
            return IssueReport.ofReplaced(message, ca, List.of(id), "raftctl health");
        }
        return new IssueReport(
                message,
                List.of(ca.holder(id)),
                IssueReport.joinCommands(ca.holder(id), id, nodes, seeds));
    }

    private static boolean haveSameHosts(CertificateClaims one, CertificateClaims other) {
        return one.hosts().size() == other.hosts().size()
                && one.hosts().stream().allMatch(host -> HostNames.contains(other.hosts(), host));
    }
}
