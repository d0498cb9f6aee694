package io.raftctl.cluster.diagnosis;

/** How serious a problem of the cluster is, from most to least severe. */
public enum Severity {
    /** The cluster cannot serve requests, or data is at risk. */
    ERROR,
    /** The cluster serves requests, but is degraded or may fail soon. */
    WARNING,
    /** The finding is for information only. */
    NOTE
}
