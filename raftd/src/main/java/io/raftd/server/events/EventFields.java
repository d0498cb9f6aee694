package io.raftd.server.events;

import io.raftd.names.EventType;
import io.raftd.protocol.wire.JournalEvent;
import io.raftd.protocol.wire.JournalEvent.Field;
import io.raftd.protocol.wire.JournalEvent.Texts;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.TransferCause;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts events to the format of the event journal, which is the node's stored history of
 * elections and similar events. A {@link ReplicaId} is written as just its node id. Do not rename
 * event types or fields, because users' scripts rely on the names.
 */
final class EventFields {
    private final JournalEvent.Builder event = JournalEvent.newBuilder();

    private EventFields(EventType type, long term) {
        event.setType(type.word()).setTerm(term);
    }

    /**
     * Converts an event from outside the Raft core. Values may be strings, integers, booleans,
     * lists of strings, or null.
     */
    static JournalEvent.Builder of(EventType type, long term, Map<String, ?> values) {
        EventFields fields = new EventFields(type, term);
        values.forEach(fields::put);
        return fields.event;
    }

    /** Wraps the copies of other members' events in one event of this node. */
    static JournalEvent.Builder copies(long term, List<JournalEvent> copies) {
        return new EventFields(EventType.EVENTS_COPIED, term)
                .put("count", copies.size())
                .put(
                        "nodes",
                        copies.stream()
                                .map(JournalEvent::getNode)
                                .distinct()
                                .sorted()
                                .toList())
                .event
                .addAllCopies(copies);
    }

    /**
     * Converts an event from the Raft core.
     *
     * @param self the replica on which the event occurred
     * @param times how often the event has occurred in a row. This count is recorded only for
     *     timeouts and pre-votes.
     */
    static JournalEvent.Builder of(Event source, ReplicaId self, long times) {
        EventFields fields;
        switch (source) {
            case Event.ElectionTimeout e ->
                fields = new EventFields(EventType.ELECTION_TIMEOUT, e.term())
                        .hearing(e.hearing())
                        .put("hindrance", e.hindrance())
                        .put("times", times);
            case Event.VotesRequested e -> {
                fields = new EventFields(
                                e.preVote()
                                        ? EventType.PREVOTE_REQUESTED
                                        : EventType.VOTE_REQUESTED,
                                e.term())
                        .put("candidate", self)
                        .put("lastIndex", e.lastIndex())
                        .put("lastTerm", e.lastTerm())
                        .hearing(e.hearing());
                fields = e.preVote()
                        ? fields.put("times", times)
                        : fields.put("transfer", e.transfer());
            }
            case Event.VoteCast e -> {
                fields = vote(e.preVote(), e.term(), e.candidate(), self, e.reason())
                        .hearing(e.hearing());
                fields = e.preVote()
                        ? fields.put("times", times)
                        : fields.put("transfer", e.transfer());
            }
            case Event.VoteReceived e -> {
                fields = vote(e.preVote(), e.term(), self, e.voter(), e.reason())
                        .put("leader", null)
                        .put("silentMs", null)
                        .put("gone", null);
                fields = e.preVote() ? fields.put("times", times) : fields.put("transfer", null);
            }
            default -> fields = leadership(source);
        }
        return fields.event;
    }

    /**
     * Converts a change of the configuration, which had {@code levelBefore} as its feature level.
     */
    static JournalEvent.Builder of(Event.ConfigurationChanged e, int levelBefore) {
        return new EventFields(EventType.CONFIG_CHANGED, e.term())
                .configuration(e, levelBefore)
                .event;
    }

    private static EventFields vote(
            boolean preVote, long term, ReplicaId candidate, ReplicaId voter, VoteReason reason) {
        return new EventFields(preVote ? EventType.PREVOTE : EventType.VOTE, term)
                .put("candidate", candidate)
                .put("voter", voter)
                .put("granted", reason.granted())
                .put("reason", reason.granted() ? null : lower(reason));
    }

    private static EventFields leadership(Event source) {
        return switch (source) {
            case Event.RoleChanged e ->
                new EventFields(EventType.ROLE_CHANGED, e.term())
                        .put("from", lower(e.from()))
                        .put("to", lower(e.to()))
                        .put("reason", e.reason());
            case Event.LeaderElected e ->
                new EventFields(EventType.LEADER_ELECTED, e.term()).result(e.result());
            case Event.ElectionLearned e ->
                new EventFields(EventType.ELECTION_LEARNED, e.term())
                        .result(e.result())
                        .put("electedMs", e.wallTimeMs());
            case Event.LeaderChanged e ->
                new EventFields(EventType.LEADER_CHANGED, e.term())
                        .put("leader", e.leader())
                        .put("leaderlessMs", e.leaderlessMs());
            case Event.SteppedDown e ->
                new EventFields(EventType.STEPPED_DOWN, e.term())
                        .put("reason", lower(e.reason()))
                        .put("to", e.to());
            case Event.QuorumLost e ->
                new EventFields(EventType.QUORUM_LOST, e.term()).put("silent", names(e.silent()));
            case Event.QuorumRegained e ->
                new EventFields(EventType.QUORUM_REGAINED, e.term()).put("lostMs", e.lostMs());
            case Event.LeadershipTransferBegun e ->
                new EventFields(EventType.TRANSFER_STARTED, e.term())
                        .put("target", e.target())
                        .put("diskStalled", e.diskStalled())
                        .put("diskFull", e.diskFull())
                        .put("priority", e.cause() == TransferCause.PRIORITY);
            case Event.LeadershipTransferFailed e ->
                new EventFields(EventType.TRANSFER_FAILED, e.term()).put("target", e.target());
            default -> storage(source);
        };
    }

    private static EventFields storage(Event source) {
        return switch (source) {
            case Event.LogTruncated e ->
                new EventFields(EventType.LOG_TRUNCATED, e.term())
                        .put("from", e.from())
                        .put("to", e.to());
            case Event.SnapshotTaken e ->
                new EventFields(EventType.SNAPSHOT_TAKEN, e.term())
                        .put("index", e.index())
                        .put("snapshotTerm", e.snapshotTerm());
            case Event.SnapshotSent e ->
                new EventFields(EventType.SNAPSHOT_SENT, e.term())
                        .put("to", e.peer())
                        .put("index", e.index())
                        .put("snapshotTerm", e.snapshotTerm())
                        .put("sizeBytes", e.bytes());
            case Event.SnapshotUploaded e ->
                new EventFields(EventType.SNAPSHOT_UPLOADED, e.term())
                        .put("who", e.caller())
                        .put("index", e.snapshot().index())
                        .put("snapshotTerm", e.snapshot().term())
                        .put("sizeBytes", e.snapshot().bytes());
            case Event.SnapshotInstalled e ->
                new EventFields(EventType.SNAPSHOT_INSTALLED, e.term())
                        .put("index", e.index())
                        .put("snapshotTerm", e.snapshotTerm());
            case Event.EntriesLost e ->
                new EventFields(EventType.ENTRIES_LOST, e.term())
                        .put("acknowledged", e.acknowledged())
                        .put("lastIndex", e.lastIndex());
            case Event.Diverged e ->
                new EventFields(EventType.DIVERGED, e.term())
                        .put("other", e.other())
                        .put("index", e.index());
            case Event.Rebuilt e ->
                new EventFields(EventType.LOG_REBUILT, e.term()).put("index", e.index());
            case Event.Requested e ->
                new EventFields(EventType.REQUESTED, e.term())
                        .put("who", e.caller())
                        .put("action", lower(e.action()))
                        .put("index", e.index() == 0 ? null : e.index())
                        .put("member", e.member());
            case Event.AutopilotActed e ->
                new EventFields(EventType.AUTOPILOT, e.term())
                        .put("member", e.node())
                        .put("action", e.action())
                        .put("reason", e.reason());
            default -> throw new IllegalArgumentException("no name for " + source);
        };
    }

    /**
     * Adds an election's result. The field {@code heard} holds the last leader that the winner
     * heard from before starting its campaign.
     */
    private EventFields result(ElectionResult result) {
        List<String> refusals = result.refusals().stream()
                .map(r -> r.voter().node() + " " + lower(r.reason()))
                .toList();
        return put("leader", result.leader())
                .put("votes", names(result.votes()))
                .put("electionMs", result.electionMs())
                .put("refusals", refusals)
                .put("transfer", result.transfer())
                .put("heard", result.hearing().leader())
                .put("silentMs", result.hearing().silentMs())
                .put("gone", result.hearing().gone());
    }

    private EventFields configuration(Event.ConfigurationChanged e, int levelBefore) {
        Configuration c = e.configuration();
        List<Member> learners =
                c.members().stream().filter(m -> !c.isVoter(m.replica())).toList();
        return put("index", e.index())
                .put("joint", c.isJoint())
                .put("voters", names(replicas(c.current().voters())))
                .put("leaving", leaving(c))
                .put("learners", names(replicas(learners)))
                .put("leaseMs", c.lease() == null ? null : c.lease().durationMs())
                .put(
                        "raisedFeatureLevel",
                        c.featureLevel() > levelBefore ? (Long) (long) c.featureLevel() : null);
    }

    /**
     * Returns the nodes that vote in a joint configuration, but will not vote once the membership
     * change is complete.
     */
    private static List<String> leaving(Configuration c) {
        return names(c.members().stream()
                .map(Member::replica)
                .filter(r -> c.isVoter(r) && !c.isLastingVoter(r))
                .toList());
    }

    private static List<ReplicaId> replicas(List<Member> members) {
        return members.stream().map(Member::replica).toList();
    }

    private static List<String> names(List<ReplicaId> replicas) {
        return replicas.stream().map(ReplicaId::node).toList();
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private EventFields hearing(Event.LeaderContact hearing) {
        return put("leader", hearing.leader())
                .put("silentMs", hearing.silentMs())
                .put("gone", hearing.gone());
    }

    private EventFields put(String name, @Nullable Object value) {
        Field.Builder field = event.addFieldsBuilder().setName(name);
        switch (value) {
            case null -> {}
            case ReplicaId replica -> field.setText(replica.node());
            case Number number -> field.setNumber(number.longValue());
            case Boolean flag -> field.setFlag(flag);
            case List<?> list ->
                field.setTexts(Texts.newBuilder()
                        .addAllText(list.stream().map(String::valueOf).toList()));
            default -> field.setText(value.toString());
        }
        return this;
    }
}
