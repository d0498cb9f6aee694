package io.raftd.node.port;

import io.raftd.raft.model.Member;
import io.raftd.text.Advice;
import io.raftd.text.Step;

import org.jspecify.annotations.Nullable;

/**
 * The reason why a node did not complete a request.
 *
 * @param leader the node to try instead, or null if unknown
 */
public record Refusal(
        Reason reason, Advice advice, @Nullable Member leader) {
    /** Creates a refusal without steps. */
    public Refusal(Reason reason, String problem, @Nullable Member leader) {
        this(reason, Advice.of(problem), leader);
    }

    /** Creates a refusal that names no leader. */
    public Refusal(Reason reason, Advice advice) {
        this(reason, advice, null);
    }

    /** Creates a refusal that names no leader and has no steps. */
    public Refusal(Reason reason, String problem) {
        this(reason, Advice.of(problem));
    }

    /** Creates a refusal with one step. */
    public Refusal(Reason reason, String problem, Step next) {
        this(reason, Advice.of(problem, next));
    }

    /** Returns the advice as one line. */
    public String message() {
        return advice.toString();
    }

    /**
     * The kind of refusal. Every kind except {@link #UNKNOWN} guarantees that the request has no
     * effect.
     */
    public enum Reason {
        /** Another node is, or may be, the leader. */
        NOT_LEADER,
        /** No leader is known. */
        NO_LEADER,
        /** The node cannot accept the request now. The client should retry. */
        BUSY,
        /** The disk has no space for new entries. */
        NO_SPACE,
        /**
         * The replicated state has reached its size limit, and the command would add to the state.
         */
        STATE_FULL,
        /** A safety check failed. */
        UNSAFE,
        /** The request names a node that is not a member, or a snapshot that is not stored. */
        NOT_FOUND,
        /** The request is invalid. */
        INVALID,
        /** The operation failed and changed nothing. */
        FAILED,
        /** The stored data that the request reads is damaged. */
        DAMAGED,
        /**
         * The node accepted the request and then lost leadership or gave up waiting. The request
         * may still take effect.
         */
        UNKNOWN
    }
}
