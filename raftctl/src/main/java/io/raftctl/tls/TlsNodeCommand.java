package io.raftctl.tls;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftd.protocol.Endpoint;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code raftctl tls node}: issues the certificate of one more node. */
final class TlsNodeCommand extends IssuingVerb {
    private String listed = "";
    private boolean overwrite;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Create the certificate of one more node",
                "Writes DIR/ID. The other nodes accept the certificate only for this" + " id.");
        describeDirectory(syntax, "the directory of the CA");
        syntax.parameter("ID=HOST:PORT")
                .about("the node's id and address")
                .takes(String.class, text -> listed = text);
        syntax.option("--overwrite")
                .about("replace DIR/ID. Use this option when a node's address has changed")
                .flag(on -> overwrite = on);
        syntax.examples("raftctl tls node pki n4=10.0.0.4:7001");
    }

    @Override
    IssueReport run(CaDirectory ca) throws IOException {
        Map<String, Endpoint> added = NodeAddresses.parse(listed);
        if (added.size() > 1) {
            throw Failure.usage("'" + listed + "' names several nodes")
                    .withNext("run this command once for each node");
        }
        String id = added.keySet().iterator().next();
        Endpoint address = added.values().iterator().next();
        Map<String, Endpoint> nodes = ca.nodes();
        String seeds = "--join " + NodeAddresses.endpoints(nodes);
        Endpoint before = nodes.put(id, address);
        if (address.equals(before) && ca.has(id) && !overwrite) {
            return IssueReport.UNCHANGED;
        }
        ca.add(id, CaDirectory.nodeClaims(id, address), overwrite);
        ca.writeNodes(nodes);
        String message = "Created " + ca.holder(id) + " for the node at " + address;
        if (before != null) {
            return IssueReport.ofReplaced(message, ca, List.of(id), "raftctl health");
        }
        List<String> next =
                new ArrayList<>(IssueReport.setupCommands(ca.holder(id), id, nodes, seeds));
        next.add("raftctl member add " + id + " " + address);
        return new IssueReport(message, List.of(ca.holder(id)), next);
    }
}
