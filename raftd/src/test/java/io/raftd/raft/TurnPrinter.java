package io.raftd.raft;

import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.Ready.ReadGrant;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats the output of a consensus core as lines of text, which tests compare with stored
 * transcripts. Log entries appear as (index,term).
 */
final class TurnPrinter {
    /**
     * Returns one line for each item in {@code ready}, such as an event, a disk write or a message.
     */
    List<String> format(TestReplica replica, Ready ready) {
        String self = replica.id.node();
        List<String> lines = new ArrayList<>();
        ready.events().forEach(e -> lines.add(self + " " + event(e)));
        if (ready.write() != null) {
            lines.add(self + " " + write(ready.write()));
        }
        ready.fetches()
                .forEach(f -> lines.add(self + " fetches from " + f.from() + " for "
                        + (f.peer().equals(replica.id) ? "itself" : name(f.peer()))));
        if (!ready.committed().isEmpty()) {
            lines.add(self + " applies" + entries(ready.committed()));
        }
        ready.reads().forEach(grant -> lines.add(self + " " + read(grant)));
        ready.messages()
                .forEach(m -> lines.add(name(m.from()) + " > " + name(m.to()) + " "
                        + m.getClass().getSimpleName() + " term " + m.term() + fields(m)));
        return lines;
    }

    private static String name(@Nullable ReplicaId replica) {
        return replica == null ? "nobody" : replica.node();
    }

    private static String entries(List<Entry> entries) {
        return entries.stream().map(e -> " " + e).collect(Collectors.joining());
    }

    private static String write(Write w) {
        String hardState = w.hardState() == null
                ? ""
                : " term " + w.hardState().term() + " vote "
                        + name(w.hardState().vote());
        return "writes #" + w.id() + hardState + entries(w.entries())
                + (w.rebuilding() == null ? "" : w.rebuilding() ? " rebuilding" : " rebuilt");
    }

    private static String read(ReadGrant grant) {
        return "read " + grant.read() + (grant.index() == null ? " fails" : " at " + grant.index());
    }

    private static String event(Event event) {
        return switch (event) {
            case Event.RoleChanged e -> "is " + e.to() + " of term " + e.term() + ": " + e.reason();
            case Event.LeaderChanged e -> "follows " + name(e.leader());
            case Event.ElectionTimeout e ->
                "has " + hearing(e.hearing())
                        + (e.hindrance() == null ? "" : ", but " + e.hindrance());
            case Event.VotesRequested e ->
                (e.preVote() ? "asks who would vote" : "asks for votes") + " in term " + e.term()
                        + (e.transfer() ? ", as its leader wants" : "");
            case Event.LeaderElected e -> "is elected " + result(e.result());
            case Event.ElectionLearned e ->
                "learns that " + name(e.result().leader()) + " was elected in term " + e.term()
                        + " " + result(e.result());
            case Event.VoteCast e ->
                (e.preVote() ? "would vote on " : "votes on ") + name(e.candidate())
                        + " in term " + e.term() + ": " + e.reason() + ", having "
                        + hearing(e.hearing());
            case Event.VoteReceived e -> "hears from " + name(e.voter()) + ": " + e.reason();
            case Event.LogTruncated e -> "cuts off " + e.from() + " to " + e.to();
            case Event.SteppedDown e ->
                "leads term " + e.term() + " no more: " + e.reason() + " " + name(e.to());
            case Event.QuorumLost e ->
                "hears no quorum: silent are"
                        + e.silent().stream().map(s -> " " + name(s)).collect(Collectors.joining());
            case Event.QuorumRegained e -> "knows a quorum again, after " + e.lostMs() + " ms";
            case Event.LeadershipTransferBegun e ->
                "hands over to " + name(e.target())
                        + (e.diskStalled() ? ", its disk being stalled" : "")
                        + (e.diskFull() ? ", its disk being full" : "");
            case Event.LeadershipTransferFailed e -> "does not hand over to " + name(e.target());
            case Event.SnapshotTaken e -> "has taken snapshot" + at(e.index(), e.snapshotTerm());
            case Event.SnapshotSent e ->
                "has sent " + name(e.peer()) + " snapshot" + at(e.index(), e.snapshotTerm());
            case Event.SnapshotInstalled e ->
                "starts a new log after snapshot" + at(e.index(), e.snapshotTerm());
            case Event.ConfigurationChanged e -> "is in the configuration of " + e.index();
            case Event.Rebuilt e -> "has its log again, up to " + e.index();
            default -> throw new IllegalArgumentException("no words for " + event);
        };
    }

    private static String result(ElectionResult r) {
        String refusals = r.refusals().stream()
                .map(refusal -> "; " + name(refusal.voter()) + ": " + refusal.reason())
                .collect(Collectors.joining());
        return "in " + r.electionMs() + " ms by "
                + r.votes().stream().map(TurnPrinter::name).collect(Collectors.joining(" "))
                + (r.transfer() ? ", as its leader wanted" : "") + ", having "
                + hearing(r.hearing()) + refusals;
    }

    private static String hearing(Event.LeaderContact h) {
        return "heard " + (h.leader() == null ? "no leader for " : name(h.leader()) + " last ")
                + h.silentMs() + (h.leader() == null ? " ms" : " ms ago");
    }

    private static String at(long index, long term) {
        return " (" + index + "," + term + ")";
    }

    private static String fields(Message message) {
        return switch (message) {
            case Message.PreVote m -> " log" + at(m.lastIndex(), m.lastTerm());
            case Message.PreVoteReply m -> " for " + m.campaign() + " " + m.reason();
            case Message.RequestVote m ->
                " log" + at(m.lastIndex(), m.lastTerm()) + (m.transfer() ? " transfer" : "");
            case Message.VoteReply m -> " " + m.reason();
            case Message.AppendEntries m -> {
                String entries = m.entries().isEmpty() ? "" : " entries" + entries(m.entries());
                yield " prev" + at(m.prevIndex(), m.prevTerm()) + entries + " commit " + m.commit()
                        + " round " + m.round();
            }
            case Message.AppendReply m -> " match " + m.match() + " round " + m.round();
            case Message.AppendRejected m ->
                " prev " + m.prevIndex() + " hint" + at(m.hintIndex(), m.hintTerm()) + " round "
                        + m.round() + (m.rebuilding() ? " rebuilding" : "");
            case Message.InstallSnapshot m ->
                " snapshot" + at(m.snapshot().index(), m.snapshot().term()) + " from byte "
                        + m.offset() + ": " + m.bytes().length;
            case Message.InstallReply m ->
                " snapshot" + at(m.index(), m.snapshotTerm()) + " to byte " + m.offset();
            case Message.SnapshotOffer m -> " " + m.snapshot();
            case Message.TimeoutNow _ -> "";
            // The high bits of the context are random.
            case Message.ReadIndexRequest m -> " context " + (int) m.context();
            case Message.ReadIndexReply m ->
                " context " + (int) m.context()
                        + (m.index() == null ? " not from me" : " index " + m.index());
            case Message.LogLost _ -> "";
            case Message.LogEnd m -> " last " + m.lastIndex();
        };
    }

    /** Returns one line per replica with its role, term and log position. */
    List<String> state(TestCluster cluster) {
        List<String> lines = new ArrayList<>();
        for (TestReplica r : cluster.replicas()) {
            if (r.isUp()) {
                Raft raft = r.raft();
                lines.add("%s %s term %d last (%d,%d) durable %d commit %d"
                        .formatted(
                                r.id.node(),
                                raft.roleName(),
                                raft.term(),
                                raft.lastIndex(),
                                raft.lastTerm(),
                                raft.durableIndex(),
                                raft.commit()));
            } else {
                lines.add(r.id.node() + " is down");
            }
        }
        return lines;
    }
}
