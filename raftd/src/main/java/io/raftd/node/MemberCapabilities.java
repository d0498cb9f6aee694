package io.raftd.node;

import io.raftd.raft.Configuration;
import io.raftd.raft.Member;
import io.raftd.raft.ReplicaId;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the members of the configuration in force have said of themselves since this process
 * started. A member that has died since is still known; one that has not spoken yet is not.
 */
final class MemberCapabilities {
    private final ReplicaId self;

    /** Also of replicas that have left, because they still get the entry that says so. */
    private final Map<ReplicaId, PeerCapabilities> heard = new TreeMap<>();

    private Configuration configuration;
    private Map<ReplicaId, PeerCapabilities> known = Map.of();
    private long maxStateBytes;

    MemberCapabilities(ReplicaId self, PeerCapabilities own, Configuration configuration) {
        this.self = self;
        this.configuration = configuration;
        heard.put(self, own);
        use(configuration);
    }

    /** The smallest limit of the state that any of them has said. */
    long maxStateBytes() {
        return maxStateBytes;
    }

    /** The configuration that is in force from now on. */
    void use(Configuration next) {
        configuration = next;
        Map<ReplicaId, PeerCapabilities> members = new TreeMap<>();
        members.put(self, heard.get(self));
        for (Member m : next.members()) {
            PeerCapabilities capabilities = heard.get(m.replica());
            if (capabilities != null) {
                members.put(m.replica(), capabilities);
            }
        }
        known = Collections.unmodifiableMap(members);
        maxStateBytes = members.values().stream()
                .mapToLong(PeerCapabilities::maxStateBytes)
                .filter(max -> max > 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Ignores strangers: once one is a member, this node connects to it and hears it again. */
    void met(ReplicaId replica, PeerCapabilities capabilities) {
        boolean member = configuration.member(replica) != null || heard.containsKey(replica);
        if (member && !capabilities.equals(heard.put(replica, capabilities))) {
            use(configuration);
        }
    }

    /** Of this node and of each member that has spoken; never changed afterwards. */
    Map<ReplicaId, PeerCapabilities> known() {
        return known;
    }

    /** Whether a replica can read what a cluster of that feature level writes. */
    boolean supports(ReplicaId replica, int featureLevel) {
        PeerCapabilities capabilities = heard.get(replica);
        return featureLevel == Configuration.FIRST_LEVEL
                || capabilities != null && capabilities.featureLevel() >= featureLevel;
    }
}
