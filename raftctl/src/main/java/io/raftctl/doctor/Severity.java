package io.raftctl.doctor;

/** The severity of a finding of {@code raftctl doctor}, from most to least severe. */
enum Severity {
    /** The cluster cannot serve requests, or data is at risk. */
    ERROR,
    /** The cluster serves requests, but is degraded or may fail soon. */
    WARNING,
    /** The finding is for information only. */
    NOTE
}
