package io.raftd.node;

import io.raftd.raft.Configuration;
import io.raftd.raft.Member;
import io.raftd.raft.ReplicaId;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers the feature level and state size limit that each member reported in its last handshake.
 * The data is kept in memory only. A member is unknown until its first handshake with this process,
 * and stays known if it goes down.
 */
final class MemberCapabilities {
    private final ReplicaId self;

    /**
     * The last report of each replica. Removed replicas are kept, because they still receive the
     * entry that removes them.
     */
    private final Map<ReplicaId, PeerCapabilities> reported = new TreeMap<>();

    private Configuration configuration;
    private Map<ReplicaId, PeerCapabilities> known = Map.of();
    private long maxStateBytes;

    MemberCapabilities(ReplicaId self, PeerCapabilities own, Configuration configuration) {
        this.self = self;
        this.configuration = configuration;
        reported.put(self, own);
        use(configuration);
    }

    /** Returns the smallest state size limit that any member has reported. */
    long maxStateBytes() {
        return maxStateBytes;
    }

    /** Sets the current configuration. */
    void use(Configuration next) {
        configuration = next;
        Map<ReplicaId, PeerCapabilities> members = new TreeMap<>();
        members.put(self, reported.get(self));
        for (Member m : next.members()) {
            PeerCapabilities capabilities = reported.get(m.replica());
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

    /**
     * Records a handshake. A replica that is not yet a member is ignored. If it joins later, this
     * node connects to it and gets a new handshake.
     */
    void met(ReplicaId replica, PeerCapabilities capabilities) {
        boolean member = configuration.member(replica) != null || reported.containsKey(replica);
        if (member && !capabilities.equals(reported.put(replica, capabilities))) {
            use(configuration);
        }
    }

    /** Returns an immutable map of the capabilities of this node and of all known members. */
    Map<ReplicaId, PeerCapabilities> known() {
        return known;
    }

    /** Returns whether the replica can read data written at the given feature level. */
    boolean supports(ReplicaId replica, int featureLevel) {
        PeerCapabilities capabilities = reported.get(replica);
        return featureLevel == Configuration.FIRST_LEVEL
                || capabilities != null && capabilities.featureLevel() >= featureLevel;
    }
}
