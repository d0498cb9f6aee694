package io.raftd.node.autopilot;

import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tracks the <i>applicants</i>: the nodes that have recently sent this member an
 * <i>application</i>, which is a request to change their membership without an operator, for
 * example to admit them to the cluster. For each applicant, this class watches for a <i>rival</i>,
 * which is another running process with the same node id.
 */
final class Applicants {
    private final Recent<Member, Application> applications = new Recent<>();
    private final Recent<ReplicaId, List<Member>> peersConnections = new Recent<>();
    private Map<Member, Applicant> known = Map.of();

    void add(Application application) {
        applications.put(new Member(application.from(), application.address()), application);
    }

    void reported(ReplicaId peer, List<Member> connections) {
        peersConnections.put(peer, connections);
    }

    /**
     * Advances time by {@link Discovery#TICK_MS}: forgets the applicants that have stopped
     * applying, and updates each remaining applicant's rival and timers. A process can be a rival
     * if it has recently sent an application, or if this node or one of its peers is connected to
     * it. A process that was removed from the cluster is never a rival.
     *
     * @param own this node and the peers that it is connected to
     * @param members the current Raft configuration
     * @param fit tests whether this node is the leader and the given member keeps up with its log
     */
    void tick(List<Member> own, Configuration members, Predicate<ReplicaId> fit) {
        applications.tick();
        peersConnections.tick();
        List<Member> answering = new ArrayList<>(own);
        peersConnections.values().forEach(answering::addAll);
        applications.values().forEach(a -> answering.add(new Member(a.from(), a.address())));
        answering.removeIf(process -> members.removed().contains(process.replica()));

        Map<Member, Applicant> next = new LinkedHashMap<>();
        for (Application application : applications.values()) {
            Member node = new Member(application.from(), application.address());
            Applicant before = known.getOrDefault(node, new Applicant(application, null, 0, 0));
            Member rival = answering.stream()
                    .filter(other ->
                            other.replica().node().equals(before.id()) && !other.equals(node))
                    .findFirst()
                    .orElse(null);
            next.put(
                    node,
                    new Applicant(
                            application,
                            rival,
                            rival == null ? before.aloneMs() + Discovery.TICK_MS : 0,
                            fit.test(node.replica()) ? before.steadyMs() + Discovery.TICK_MS : 0));
        }
        known = next;
    }

    /**
     * Returns the applicants as of the last {@link #tick}, in the order in which their first
     * applications arrived.
     */
    Collection<Applicant> all() {
        return known.values();
    }
}
