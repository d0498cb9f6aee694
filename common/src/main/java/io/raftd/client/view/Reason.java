package io.raftd.client.view;

import org.jspecify.annotations.Nullable;

/**
 * A reason why a cluster is not healthy.
 *
 * @param node the affected node, or null if the whole cluster is affected
 */
public record Reason(Code code, @Nullable String node, String message) {
    /**
     * The kind of problem. The order matters: the codes up to and including NOT_SERVING, and
     * WRITES_STALLED, mean that the cluster is unavailable.
     */
    public enum Code {
        NOT_FORMED,
        NO_QUORUM,
        NO_LEADER,
        /** The disk is full on the leader or on too many other voters. Reads are still served. */
        WRITES_REFUSED,
        NOT_SERVING,
        UNREACHABLE,
        CUT_OFF,
        LAGGING,
        REBUILDING,
        ALARM,
        DIVERGED,
        /**
         * The replicated state is close to its size limit, or a second copy of the state would not
         * fit in a node's heap. The cluster still works normally.
         */
        STATE_SIZE,
        OTHER_CLUSTER,
        /** A disk is nearly full; see {@link DiskHeadroom}. The node still works normally. */
        LOW_DISK,
        CERTIFICATE_EXPIRES,
        CERTIFICATE_UNUSABLE,
        ACCEPTS_PLAIN,
        /** The last good backup is older than twice the configured backup interval. */
        BACKUP_OVERDUE,
        /** A certificate in use breaks a constraint of its CA, and the node tolerates that. */
        CERTIFICATE_CONSTRAINT,
        /** A node could not reload its configuration, so its old access rules stay in force. */
        RELOAD_FAILED,
        /** A rule in {@code deny} or {@code [roles]} can match no certificate. */
        RULE_MATCHES_NOTHING,
        /** Changes come so fast that the history has space for less than a minute of them. */
        HISTORY_SHORT,
        /** A node's disk takes seconds for a write, or hangs. */
        DISK_STALLED,
        /** A member answers the leader, but does not store the entries that it lacks. */
        STALLED,
        /** One member cannot connect to another, although both run. */
        NO_CONNECTION,
        /** There is a leader, but too few voters store its entries. */
        WRITES_STALLED,
        /** A member's log or snapshot is damaged, and it waits for the autopilot. */
        DAMAGED,
        /** A node has lost its data so often that the autopilot delays the next repair. */
        KEEPS_FAILING,
        /** A node has found its snapshot damaged within the last hour. It still works normally. */
        SNAPSHOT_DAMAGED,
        /** A node asks for no certificate, although authentication is off. */
        ACCEPTS_ANONYMOUS,
        /** Files that a node needs for its next start are lost, and not yet written anew. */
        FILES_LOST,
        /** A running node has lost its data directory, and takes no part in the cluster. */
        DIRECTORY_LOST,
        /** A node takes seconds to apply one entry, or the leader has no time for a read. */
        BUSY;

        /**
         * Returns whether this is a warning about TLS. Such a problem does not affect requests yet.
         */
        public boolean isTlsWarning() {
            return this == CERTIFICATE_EXPIRES
                    || this == CERTIFICATE_UNUSABLE
                    || this == ACCEPTS_PLAIN
                    || this == ACCEPTS_ANONYMOUS
                    || this == CERTIFICATE_CONSTRAINT
                    || this == RELOAD_FAILED
                    || this == RULE_MATCHES_NOTHING;
        }

        /** Returns whether this problem makes the cluster unavailable. */
        public boolean isFatal() {
            return compareTo(NOT_SERVING) <= 0 || this == WRITES_STALLED;
        }
    }
}
