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

/** Keeps the nodes that apply to this member, and watches for other processes with their ids. */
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
     * Lets one tick pass. A process answers if it applies, or if any member is connected to it.
     *
     * @param own this node and its connections
     * @param fit whether a member keeps up with this node as its leader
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

    /** Returns the applicants as of the last tick, in the order in which they came. */
    Collection<Applicant> all() {
        return known.values();
    }
}
