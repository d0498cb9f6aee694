package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.OutageFactor.Kind;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An event, such as a vote, a restart or a snapshot, from a node's <i>journal</i>: the local list
 * of events that each node keeps for operators.
 *
 * <p>Each type of event has its own fields. Code that makes a decision should read them with the
 * named accessors, such as {@link #leader}. If the event lacks the field, these return null, false,
 * an empty list or a default number. Only code that merely prints a field should look it up by a
 * string.
 *
 * @param timeMs the time in ms since the epoch, from the node's own clock
 * @param seq the sequence number within the node's journal
 * @param term the Raft term that the event belongs to
 * @param fields the type-specific fields, in order. A value is a String, a Long, a Boolean, a list
 *     of strings or null.
 * @param copies for {@code events_copied}, the other members' events that the node has stored
 */
public record NodeEvent(
        long timeMs,
        String node,
        long seq,
        String type,
        long term,
        Map<String, @Nullable Object> fields,
        List<Copy> copies) {
    /** Another member's event, and the disk on which that member recorded it. */
    public record Copy(UUID disk, NodeEvent event) {}

    public NodeEvent {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        copies = List.copyOf(copies);
    }

    public NodeEvent(
            long timeMs,
            String node,
            long seq,
            String type,
            long term,
            Map<String, @Nullable Object> fields) {
        this(timeMs, node, seq, type, term, fields, List.of());
    }

    public EventType kind() {
        return EventType.of(type);
    }

    public boolean is(EventType other) {
        return other.is(type);
    }

    /** Returns whether the event helps to explain who led and why. */
    public boolean explainsElections() {
        return kind().concernsElections()
                || is(EventType.ELECTION_LEARNED)
                || is(EventType.CONFIG_CHANGED)
                || is(EventType.QUORUM_CHANGED)
                || is(EventType.PAUSED)
                || is(EventType.CLOCK_JUMPED);
    }

    /**
     * Returns a copy of this event with another timestamp, such as one that is converted to another
     * node's clock.
     */
    NodeEvent at(long otherMs) {
        return otherMs == timeMs ? this : new NodeEvent(otherMs, node, seq, type, term, fields);
    }

    NodeEvent numbered(long otherSeq) {
        return new NodeEvent(timeMs, node, otherSeq, type, term, fields);
    }

    /**
     * Returns when the thing that this event reports happened. That is normally {@link #timeMs}.
     * The exception is an event in which a node learns of an earlier election from the Raft log.
     * For that event, this returns the time of the election.
     */
    long happenedMs() {
        return numberOr("electedMs", timeMs);
    }

    /**
     * Returns the id of the leader that the event names, or null. In an election timeout or a vote,
     * that is the last leader from which the node had heard.
     */
    public @Nullable String leader() {
        return text("leader");
    }

    /**
     * For an event that reports a won election, returns the last leader from which the winner had
     * heard before it campaigned.
     */
    public @Nullable String heard() {
        return text("heard");
    }

    /**
     * For an election timeout or a vote, returns for how many ms the node had not heard from a
     * leader. For an event that reports a won election, returns the same for the winner.
     */
    public @Nullable Long silentMs() {
        return number("silentMs");
    }

    /**
     * Returns whether the event says that the previous leader's process had exited, as opposed to
     * being merely silent.
     */
    public boolean isLeaderGone() {
        return flag("gone");
    }

    public @Nullable String hindrance() {
        return text("hindrance");
    }

    public @Nullable String candidate() {
        return text("candidate");
    }

    public @Nullable String voter() {
        return text("voter");
    }

    public boolean isGranted() {
        return flag("granted");
    }

    public @Nullable String reason() {
        return text("reason");
    }

    public boolean isTransfer() {
        return flag("transfer");
    }

    public @Nullable String target() {
        return text("target");
    }

    public List<String> votes() {
        return texts("votes");
    }

    /**
     * For an event that reports a won election, returns the voters that refused to vote for the
     * winner. Each element has a node id and a reason, such as {@code n4 log_behind}.
     */
    public List<String> refusals() {
        return texts("refusals");
    }

    public @Nullable Long electionMs() {
        return number("electionMs");
    }

    public @Nullable String from() {
        return text("from");
    }

    /**
     * Returns the field {@code to}, whose meaning depends on the event: the new role in
     * {@code role_changed}, the successor or the node with the newer term in {@code stepped_down},
     * and the receiver in {@code snapshot_sent}.
     */
    public @Nullable String to() {
        return text("to");
    }

    public List<String> silent() {
        return texts("silent");
    }

    public boolean commits() {
        return flag("commits");
    }

    public @Nullable Long blockedMs() {
        return number("blockedMs");
    }

    public @Nullable Long index() {
        return number("index");
    }

    public List<String> voters() {
        return texts("voters");
    }

    public List<String> leaving() {
        return texts("leaving");
    }

    public List<String> learners() {
        return texts("learners");
    }

    public boolean isJoint() {
        return flag("joint");
    }

    public @Nullable String state() {
        return text("state");
    }

    /** Returns the caller of a request. */
    public @Nullable String who() {
        return text("who");
    }

    public @Nullable String action() {
        return text("action");
    }

    /** Returns whether this is the audit record of a request that has succeeded. */
    public boolean isGrantedAccess() {
        return is(EventType.ACCESS) && "ok".equalsIgnoreCase(text("result"));
    }

    /** Returns the kind of a storage fault, such as {@code no_space}. */
    public @Nullable String storageFault() {
        return text("kind");
    }

    public @Nullable String message() {
        return text("message");
    }

    public @Nullable String step() {
        return text("step");
    }

    public @Nullable String stepNode() {
        return text("stepNode");
    }

    public @Nullable Long stepUs() {
        return number("stepUs");
    }

    public @Nullable Long totalUs() {
        return number("totalUs");
    }

    /**
     * Returns how many times in a row this election timeout or pre-vote has occurred, or 1 if the
     * event has no count. A node records only some of the repetitions.
     */
    long times() {
        return numberOr("times", 1);
    }

    long pausedMs() {
        return numberOr("pausedMs", 0);
    }

    long electionTimeoutMs() {
        return numberOr("electionTimeoutMs", 0);
    }

    long firstDropped() {
        return numberOr("from", 0);
    }

    /**
     * Returns the feature level to which a {@code config_changed} event has raised the cluster, or
     * null if it has not raised the level.
     */
    @Nullable
    Long raisedLevel() {
        return number("raisedFeatureLevel");
    }

    /** Returns the number of log entries that a {@code log_truncated} event reports as dropped. */
    long dropped() {
        return numberOr("to", 0) - firstDropped() + 1;
    }

    /**
     * For an event in which a node finds a leader, returns for how many ms the node had been
     * without one, measured on its monotonic clock. Returns null for an event from release 1.2.0 or
     * older, which does not record that.
     */
    @Nullable
    Long leaderlessMs() {
        return number("leaderlessMs");
    }

    /**
     * Returns the problems of voters that a leader lists in a {@code quorum_changed} event: which
     * voters are silent, have a stalled or full disk, or lag behind.
     */
    List<OutageFactor> voterFaults() {
        List<OutageFactor> all = new ArrayList<>();
        silent().forEach(id -> all.add(new OutageFactor(id, Kind.SILENT)));
        texts("diskStalled").forEach(id -> all.add(new OutageFactor(id, Kind.DISK_STALLED)));
        texts("diskFull").forEach(id -> all.add(new OutageFactor(id, Kind.DISK_FULL)));
        texts("behind").forEach(id -> all.add(new OutageFactor(id, Kind.BEHIND)));
        return all;
    }

    @Nullable
    String text(String field) {
        return fields.get(field) instanceof String text ? text : null;
    }

    @Nullable
    Long number(String field) {
        return fields.get(field) instanceof Long number ? number : null;
    }

    long numberOr(String field, long absent) {
        return fields.get(field) instanceof Long number ? number : absent;
    }

    boolean flag(String field) {
        return Boolean.TRUE.equals(fields.get(field));
    }

    public List<String> texts(String field) {
        return fields.get(field) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }
}
