package io.raftctl.access.tls;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftd.protocol.Endpoint;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code raftctl tls init}: creates a CA and the first certificates of a cluster. */
final class TlsInitCommand extends IssuingVerb {
    private final Value<List<String>> listed = syntax.text(
                    "ID=HOST:PORT,...", "the nodes, as in raftd --bootstrap")
            .oneOrMore();
    private final Value<List<String>> sans = ExtraHosts.declare(syntax, """
            additional host names or IP addresses that clients use to reach the nodes, such as a
            load balancer's address
            """);

    TlsInitCommand() {
        super(Effect.ADJUSTS_LOCAL, "the directory to create", """
                Create a CA and the certificates of a cluster
                Writes one directory for each node, and DIR/admin for the first
                administrator. Then prints the commands that copy the files to the nodes, and the
                steps that enable TLS in a new or a running cluster. Works offline.
                If you run it again, it issues only the certificates that are missing, or prints
                'unchanged'. Exit code 6 means that an existing certificate does not match the
                arguments or is not valid.
                $ raftctl tls init pki n1=10.0.0.1:7001,n2=10.0.0.2:7001,n3=10.0.0.3:7001
                $ raftctl tls init pki n1=db1:7001,n2=db2:7001,n3=db3:7001 --san db.example.com
                """);
    }

    @Override
    IssueReport run(CaDirectory ca) throws IOException {
        Map<String, Endpoint> nodes = NodeAddresses.parse(String.join(" ", listed.get()));
        List<String> extraHosts = ExtraHosts.parse(sans.get());
        Map<String, Endpoint> before = ca.nodesSoFar();
        List<String> issued = ca.create(nodes, extraHosts);
        if (!ca.hasKey()) {
            globals()
                    .warn("warning: " + ca
                            + " has no ca.key, which you need to renew certificates");
        }
        if (issued.isEmpty()) {
            return IssueReport.UNCHANGED;
        }
        List<String> joining = new ArrayList<>();
        for (String id : issued) {
            if (!before.isEmpty() && nodes.containsKey(id) && !before.containsKey(id)) {
                joining.addAll(IssueReport.joinCommands(
                        ca.holder(id), id, ca.nodes(), NodeAddresses.endpoints(before)));
            }
        }
        String message = "Created certificates for " + Phrases.and(issued)
                + ExtraHosts.mention(extraHosts) + "; keep " + ca.path().resolve("ca.key")
                + " off the nodes";
        if (joining.isEmpty() && issued.size() <= nodes.size()) {
            return IssueReport.ofReplaced(message, ca, issued, "raftctl status");
        }
        return new IssueReport(
                message,
                issued.stream().map(ca::holder).toList(),
                joining.isEmpty() ? firstSteps(ca, nodes) : joining);
    }

    private static List<String> firstSteps(CaDirectory ca, Map<String, Endpoint> nodes) {
        List<String> next = new ArrayList<>();
        String seeds = "--bootstrap " + NodeAddresses.format(nodes, ",");
        for (String id : nodes.keySet()) {
            next.addAll(IssueReport.copyCommands(ca.holder(id), id, nodes));
        }
        next.add("# If the cluster is already running, restart one node at a time with");
        next.add("# --tls DIR --accept-plain. Once every client has a certificate,");
        next.add("# restart the nodes again with --accept-plain=false.");
        next.add("# If the cluster is new, start its nodes instead:");
        for (String id : nodes.keySet()) {
            next.add(IssueReport.startCommand(ca.holder(id), id, nodes, seeds));
        }
        next.add("# In both cases:");
        next.add("export RAFTCTL_TLS="
                + ShellWord.of(ca.holder(CaDirectory.ADMIN).toAbsolutePath()));
        next.add("export RAFTCTL_ENDPOINTS=" + NodeAddresses.endpoints(nodes));
        next.add("raftctl status");
        return next;
    }
}
