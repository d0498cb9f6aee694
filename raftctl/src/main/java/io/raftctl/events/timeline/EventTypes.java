package io.raftctl.events.timeline;

import java.util.List;

/** The names of the journal event types that this version of raftd writes. */
public final class EventTypes {
    public static final String TIMEOUT = "election_timeout";
    static final String PREVOTE_REQUESTED = "prevote_requested";
    static final String PREVOTE = "prevote";
    static final String VOTE_REQUESTED = "vote_requested";
    static final String VOTE = "vote";
    public static final String ROLE_CHANGED = "role_changed";
    public static final String ELECTED = "leader_elected";
    public static final String LEARNED = "election_learned";
    static final String LEADER_CHANGED = "leader_changed";
    static final String STEPPED_DOWN = "stepped_down";
    static final String TRANSFER_STARTED = "transfer_started";
    static final String TRANSFER_FAILED = "transfer_failed";
    public static final String STARTED = "started";
    public static final String STOPPING = "stopping";
    static final String SNAPSHOT_SENT = "snapshot_sent";
    static final String SNAPSHOT_INSTALLED = "snapshot_installed";
    public static final String SLOW_WRITE = "slow_write";

    /** The types of the events that are part of an election or can cause an election. */
    public static final List<String> ELECTIONS = List.of(
            TIMEOUT,
            PREVOTE_REQUESTED,
            PREVOTE,
            VOTE_REQUESTED,
            VOTE,
            ROLE_CHANGED,
            ELECTED,
            LEADER_CHANGED,
            STEPPED_DOWN,
            "quorum_lost",
            "quorum_regained",
            TRANSFER_STARTED,
            TRANSFER_FAILED,
            STARTED,
            STOPPING,
            "removed",
            "events_dropped");

    /** All other event types. */
    public static final List<String> OTHERS = List.of(
            LEARNED,
            "config_changed",
            "log_truncated",
            "entries_lost",
            "diverged",
            "log_rebuilt",
            "snapshot_taken",
            SNAPSHOT_SENT,
            SNAPSHOT_INSTALLED,
            "restored",
            "storage_fault",
            "storage_recovered",
            SLOW_WRITE,
            "fault_injected",
            "access",
            "access_dropped");

    private EventTypes() {}

    /** Returns whether the event helps to explain who led and why. */
    public static boolean explainsElections(NodeEvent e) {
        return ELECTIONS.contains(e.type()) || e.is(LEARNED) || e.is("config_changed");
    }
}
