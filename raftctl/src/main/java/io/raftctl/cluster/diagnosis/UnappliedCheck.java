package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.tls.HostNames;

import java.util.ArrayList;
import java.util.List;

/** Finds changes that an operator has left half done: of a node's settings, or of its address. */
final class UnappliedCheck implements Rule {
    @Override
    public List<Finding> examine(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        for (Answer member : Answer.members(view)) {
            if (member.status().getNeedsRestartCount() > 0) {
                findings.add(restart(member.name(), member.status().getNeedsRestartList()));
            }
            List<String> hosts = member.status().getTls().getHostsList();
            String host = MemberLookup.host(member.node());
            if (!hosts.isEmpty()
                    && hosts.stream().noneMatch(name -> HostNames.covers(name, host))) {
                findings.add(certificate(member.node(), host, hosts));
            }
        }
        return findings;
    }

    private static Finding restart(String node, List<String> settings) {
        return Finding.of(
                        FindingCode.RESTART_PENDING,
                        node,
                        node + " needs a restart to apply the changes to " + Phrases.and(settings),
                        Step.run("member", "can-stop", node))
                .advising(List.of(
                        Step.note("The configuration has changed in a way that a reload cannot"
                                + " apply."),
                        Step.of("restart " + node + ", or undo the change and reload")))
                .groupedBy(settings)
                .with("settings", settings);
    }

    private static Finding certificate(NodeView member, String host, List<String> hosts) {
        String node = member.name();
        Step issue = Step.run("tls", "node", "DIR", node + "=" + member.address(), "--overwrite");
        return Finding.of(
                        FindingCode.CERTIFICATE_LACKS_ADDRESS,
                        node,
                        node + " has the address " + host
                                + ", but its certificate is valid only for " + Phrases.and(hosts),
                        issue)
                .advising(List.of(
                        Step.note("Clients that verify the host name, such as etcdctl, will"
                                + " reject the certificate."),
                        issue,
                        Step.of("copy the files in DIR/" + node + " to " + node
                                + "; the node loads them automatically")))
                .with("host", host)
                .with("certificateHosts", hosts);
    }
}
