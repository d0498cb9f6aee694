package io.raftctl.cluster.diagnosis;

/** The overall health of a cluster. */
public enum Health {
    /** A quorum confirms the leader, and no problems were found. */
    HEALTHY,
    /** The cluster serves requests but has a problem. */
    DEGRADED,
    /** The cluster cannot serve requests, for example because it has no quorum or no leader. */
    UNAVAILABLE
}
