package io.raftctl.doctor;

import io.raftctl.doctor.ClusterFacts.Answer;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.MemberInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A check of {@code raftctl doctor} that finds members that have moved. A member has moved if its
 * actual address differs from its address in the Raft configuration.
 */
final class AddressCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        for (NodeView member : facts.now().members()) {
            String address = newAddress(facts, member);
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

    /**
     * Returns the {@code member update} command to suggest for the first member that has moved. If
     * no member has moved, returns the {@code otherwise} argument.
     */
    static String next(ClusterFacts facts, String otherwise) {
        return facts.now().members().stream()
                .map(member -> next(facts, member, ""))
                .filter(next -> !next.isEmpty())
                .findFirst()
                .orElse(otherwise);
    }

    /** Like {@link #next(ClusterFacts, String)}, but considers only the given member. */
    static String next(ClusterFacts facts, NodeView member, String otherwise) {
        String address = newAddress(facts, member);
        return address == null ? otherwise : update(member, address);
    }

    private static String update(NodeView member, String address) {
        return "member update " + member.name() + " " + address;
    }

    /**
     * Returns the member's new address, or null if the member has not moved. An unreachable member
     * cannot be asked, so this method uses the address that the member announced to its peers.
     */
    private static @Nullable String newAddress(ClusterFacts facts, NodeView member) {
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
