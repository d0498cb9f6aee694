package io.raftctl.cluster.diagnosis;

import java.util.Locale;

/** The one word that sums up an {@link Assessment}, wherever that is shown. */
public enum Verdict {
    HEALTHY,
    DEGRADED,
    UNAVAILABLE,
    /** Replicas have conflicting data. */
    DIVERGED,
    /** No node is reachable from this machine. The cluster may still serve others. */
    NO_ANSWER;

    /** Returns the verdict as users read it, such as "no answer". */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
