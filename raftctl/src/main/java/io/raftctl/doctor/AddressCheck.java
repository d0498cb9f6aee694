package io.raftctl.doctor;

import io.raftctl.doctor.ClusterFacts.Answer;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.MemberInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Whether each member is at the address in the configuration, which the others dial. */
final class AddressCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        for (NodeView member : facts.now().members()) {
            String address = elsewhere(facts, member);
            if (address != null) {
                findings.add(Finding.of(
                                FindingCode.MOVED,
                                member.name(),
                                member.name() + " is at " + address + ", and the cluster has it at "
                                        + member.address() + ", where others look for it",
                                update(member, address))
                        .with("address", address)
                        .with("configAddress", member.address()));
            }
        }
        return findings;
    }

    /** What to type for the first member that has moved, and otherwise when none has. */
    static String next(ClusterFacts facts, String otherwise) {
        return facts.now().members().stream()
                .map(member -> next(facts, member, ""))
                .filter(next -> !next.isEmpty())
                .findFirst()
                .orElse(otherwise);
    }

    /** What to type for a member if it has moved, and otherwise when it has not. */
    static String next(ClusterFacts facts, NodeView member, String otherwise) {
        String address = elsewhere(facts, member);
        return address == null ? otherwise : update(member, address);
    }

    private static String update(NodeView member, String address) {
        return "member update " + member.name() + " " + address;
    }

    /** As the member says itself, or from where it calls others; null when it has not moved. */
    private static @Nullable String elsewhere(ClusterFacts facts, NodeView member) {
        if (member.status() != null) {
            String own = member.status().getAddress();
            return Endpoint.areApart(member.address(), own) ? own : null;
        }
        for (Answer answer : facts.members()) {
            for (MemberInfo caller : answer.status().getElsewhereList()) {
                if (caller.getNode().equals(member.id())
                        && Objects.equals(
                                ClusterFacts.id(caller.getDisk()),
                                String.valueOf(member.diskId()))) {
                    return caller.getAddress();
                }
            }
        }
        return null;
    }
}
