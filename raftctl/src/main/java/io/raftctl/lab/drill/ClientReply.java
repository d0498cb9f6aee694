package io.raftctl.lab.drill;

import io.raftd.protocol.ErrorCode;

/**
 * The cluster's reply to one request that a drill has sent. A drill is a scripted exercise that
 * disrupts a test cluster and checks how the cluster responds.
 *
 * @param message the reason for a failure
 * @param value the value returned, or empty if there is none
 */
record ClientReply(ErrorCode code, String message, String value) {
    boolean ok() {
        return code == ErrorCode.OK;
    }

    /** Returns whether the cluster was unable to confirm the write or serve the read. */
    boolean isUnavailable() {
        return code.exit() == ErrorCode.NO_QUORUM.exit()
                || code == ErrorCode.UNREACHABLE
                || code == ErrorCode.UNKNOWN_OUTCOME;
    }

    /** Formats the reply. A failure includes the exit code that raftctl would give. */
    @Override
    public String toString() {
        if (ok()) {
            return value.isEmpty() ? "ok" : "ok, " + value;
        }
        return (message.isEmpty() ? code.meaning() : message) + " (" + code + ", exit "
                + code.exit() + ")";
    }
}
