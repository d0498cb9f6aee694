package io.raftd.security;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Rejection;
import io.raftd.text.Advice;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Why a caller may not do something.
 *
 * @param action what it tried, for the audit trail
 * @param message for the caller
 * @param reason for the node's log, and its problem for the audit trail. Monitors read that, so it
 *     names no key.
 */
public record Denial(Rejection.Cause cause, String action, Advice message, Advice reason) {
    private static final Logger log = LoggerFactory.getLogger(Denial.class);

    /** Is no verdict on the caller, who should try again or at another node. */
    public static final Denial OLD_RIGHTS = new Denial(
            Rejection.Cause.OLD_RIGHTS,
            "",
            Advice.of("this node has not yet applied the latest changes to users and roles"),
            Advice.NONE);

    public boolean isFinal() {
        return cause != Rejection.Cause.OLD_RIGHTS;
    }

    /** Records the denial. etcd's clients are told little, so the node's log says why. */
    public void record(Caller caller) {
        if (isFinal() && caller.record(action, ErrorCode.DENIED, reason.problem())) {
            log.warn("refused a request from {}: {}", caller.host(), reason);
        }
    }
}
