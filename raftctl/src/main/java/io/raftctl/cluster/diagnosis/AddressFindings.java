package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds members whose address differs from the one in the Raft configuration, for example after a
 * restart on a new IP address. Each result is a {@link Finding}: one problem, with advice on how to
 * correct it. The input is a {@link ClusterView}, which holds the status that each node gave when
 * raftctl last asked.
 */
public final class AddressFindings {
    private enum Kind {
        MOVED,
        ONLY_ADVERTISED
    }

    private AddressFindings() {}

    public static List<Finding> of(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        for (NodeView member : view.members()) {
            String address = MemberLookup.newAddress(view, member);
            if (address != null) {
                findings.add(Finding.of(
                                FindingCode.MOVED,
                                member.name(),
                                member.name() + " is at " + address
                                        + ", but its configured address is " + member.address(),
                                Step.run("member", "update", member.name(), address))
                        .advising(new MemberAdvice(view).moved(member, address))
                        .groupedBy(Kind.MOVED)
                        .with("address", address)
                        .with("configAddress", member.address()));
            } else if (member.status() != null
                    && Endpoint.areApart(member.address(), member.status().getAddress())) {
                findings.add(onlyAdvertised(member, member.status().getAddress()));
            }
        }
        return findings;
    }

    /**
     * Reports a member that still answers at its address in the Raft configuration, but tells other
     * nodes to connect to {@code address} instead (with its option {@code --advertise}). raftctl
     * cannot tell which address is right, so the advice offers two corrections: change the option,
     * or change the configuration.
     */
    private static Finding onlyAdvertised(NodeView member, String address) {
        String id = member.name();
        return Finding.of(
                        FindingCode.MOVED,
                        id,
                        id + " advertises " + address + ", but answers at " + member.address(),
                        Step.run("member", "list"))
                .advising(List.of(
                        Step.of("restart " + id + " with --advertise " + member.address()),
                        Step.note("or, if all nodes can reach " + address + ":")
                                .command("member", "update", id, address)))
                .groupedBy(Kind.ONLY_ADVERTISED)
                .with("address", address)
                .with("configAddress", member.address());
    }
}
