package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds members that have moved. A member has moved if its actual address differs from its address
 * in the Raft configuration.
 */
public final class AddressFindings {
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
                        .with("address", address)
                        .with("configAddress", member.address()));
            } else if (member.status() != null
                    && Endpoint.areApart(member.address(), member.status().getAddress())) {
                findings.add(onlyAdvertised(member, member.status().getAddress()));
            }
        }
        return findings;
    }

    /** Reports an advertised address that may not work, and so leaves the choice to a person. */
    private static Finding onlyAdvertised(NodeView member, String address) {
        String id = member.name();
        return Finding.of(
                        FindingCode.MOVED,
                        id,
                        id + " advertises " + address + ", but answers at " + member.address(),
                        Step.run("member", "list"))
                .advising(List.of(
                        Step.of("restart " + id + " with --advertise " + member.address()),
                        Step.note("or, if all nodes reach it there:")
                                .command("member", "update", id, address)))
                .with("address", address)
                .with("configAddress", member.address());
    }
}
