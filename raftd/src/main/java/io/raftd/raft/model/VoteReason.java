package io.raftd.raft.model;

/**
 * The reason why a vote or pre-vote was granted or refused. The codes are part of the wire format
 * and must never be reused. Section numbers refer to the Raft dissertation.
 */
public enum VoteReason {
    GRANTED(1),
    /** The candidate's log is less up to date than the voter's (3.6.1). */
    LOG_BEHIND(2),
    /** The voter has voted for another candidate in this term. */
    ALREADY_VOTED(3),
    /**
     * The voter has heard from a leader recently: within the election timeout, or within the
     * duration of the read lease (4.2.3).
     */
    LEADER_ALIVE(4),
    /** The candidate's term is out of date. */
    STALE_TERM(5),
    /** The replica that was asked to vote is not a member of any configuration that it knows. */
    NOT_A_MEMBER(6),
    /** A write to the voter's disk has been pending for a whole election timeout. */
    DISK_STALLED(7),
    /** The voter has lost its log and may lack entries that it acknowledged. */
    REBUILDING(8);

    private static final VoteReason[] ALL = values();

    private final int code;

    VoteReason(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    public boolean granted() {
        return this == GRANTED;
    }

    /**
     * Returns the reason with this wire code.
     *
     * @throws IllegalArgumentException if the code is unknown
     */
    public static VoteReason of(int code) {
        if (code < 1 || code > ALL.length) {
            throw new IllegalArgumentException(
                    "vote reason " + code + " is not supported by this release");
        }
        return ALL[code - 1];
    }
}
