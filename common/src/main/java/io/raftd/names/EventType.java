package io.raftd.names;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The type of an event in a node's journal. Those up to EVENTS_DROPPED concern elections. */
public enum EventType implements Named {
    ELECTION_TIMEOUT,
    PREVOTE_REQUESTED,
    PREVOTE,
    VOTE_REQUESTED,
    VOTE,
    ROLE_CHANGED,
    LEADER_ELECTED,
    LEADER_CHANGED,
    STEPPED_DOWN,
    QUORUM_LOST,
    QUORUM_REGAINED,
    TRANSFER_STARTED,
    TRANSFER_FAILED,
    STARTED,
    STOPPING,
    REMOVED,
    EVENTS_DROPPED,
    ELECTION_LEARNED,
    CONFIG_CHANGED,
    LOG_TRUNCATED,
    ENTRIES_LOST,
    DIVERGED,
    LOG_REBUILT,
    SNAPSHOT_TAKEN,
    SNAPSHOT_SENT,
    SNAPSHOT_UPLOADED,
    SNAPSHOT_INSTALLED,
    RESTORED,
    STORAGE_FAULT,
    STORAGE_RECOVERED,
    SLOW_WRITE,
    FAULT_INJECTED,
    ACCESS,
    ACCESS_DROPPED,
    QUORUM_CHANGED,
    PAUSED,
    CLOCK_JUMPED,
    AUTOPILOT,
    REQUESTED,
    EVENTS_COPIED,
    UNKNOWN;

    /** Returns whether such an event is part of an election, or can cause one. */
    public boolean concernsElections() {
        return compareTo(EVENTS_DROPPED) <= 0;
    }

    /**
     * Returns whether every member keeps a copy of such an event, so that it outlives its node. The
     * others are frequent, and explain no election.
     */
    public boolean isShared() {
        return switch (this) {
            case SNAPSHOT_TAKEN, SNAPSHOT_SENT, SLOW_WRITE, ACCESS, ACCESS_DROPPED, EVENTS_COPIED ->
                false;
            default -> true;
        };
    }

    /** Returns the types that this version of raftd writes. */
    public static List<String> words() {
        return Stream.of(values())
                .filter(type -> type != UNKNOWN)
                .map(Named::word)
                .toList();
    }

    public static EventType of(@Nullable String word) {
        return Named.find(values(), word, UNKNOWN);
    }
}
