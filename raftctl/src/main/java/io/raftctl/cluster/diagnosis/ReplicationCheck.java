package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.NodeView.Progress;
import io.raftctl.cluster.view.NodeView.Transfer;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Fitness;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds members that are slow to answer the leader, to receive a snapshot, or to apply entries, and
 * learners that are far behind. {@link MemberCheck} reports the lag and the stalls that the leader
 * has measured.
 */
final class ReplicationCheck {
    /** For this long after its start, a node may be busy with the log that it had stored. */
    private static final long REPLAY_MS = 60_000;

    private ReplicationCheck() {}

    static List<Finding> of(Comparison polls) {
        List<Finding> findings = new ArrayList<>();
        Status leaderBefore = leaderBefore(polls);
        for (NodeView member : polls.now().members()) {
            NodeView before = polls.before(member);
            if (leaderBefore != null && before != null && member.isReachable()) {
                add(
                        findings,
                        lateContact(before, member, Timers.of(leaderBefore).lateMs()));
                add(findings, progress(polls, before, member));
            }
            add(findings, slowApply(polls, member));
        }
        return findings;
    }

    /** Returns the leader's status in the first poll, or null if the leader or term changed. */
    private static @Nullable Status leaderBefore(Comparison polls) {
        NodeView leader = polls.now().leaderNode();
        Status before = leader == null ? null : polls.statusBefore(leader);
        return Objects.equals(polls.first().leader(), polls.now().leader())
                        && Objects.equals(polls.first().term(), polls.now().term())
                ? before
                : null;
    }

    private static void add(List<Finding> findings, @Nullable Finding finding) {
        if (finding != null) {
            findings.add(finding);
        }
    }

    private static @Nullable Finding lateContact(NodeView before, NodeView member, long limitMs) {
        Long contactBefore = contactMs(before);
        Long contact = contactMs(member);
        if (contactBefore == null
                || contact == null
                || contactBefore <= limitMs
                || contact <= limitMs) {
            return null;
        }
        return Finding.of(
                        FindingCode.LATE_CONTACT,
                        member.name(),
                        member.name() + " last answered the leader " + Phrases.duration(contact)
                                + " ago",
                        Step.run("-e", member.actualAddress(), "status", "-o", "wide"))
                .first(Step.of("check the load on " + member.name() + " and its network"))
                .groupedBy(Phrases.duration(contact))
                .with("lastContactBeforeMs", contactBefore)
                .with("lastContactMs", contact)
                .with("limitMs", limitMs);
    }

    /**
     * Returns the time since the member last answered the leader, or null if the leader cannot
     * reach the member. {@link MemberCheck} reports that.
     */
    private static @Nullable Long contactMs(NodeView member) {
        Progress progress = member.progress();
        return progress == null || !progress.reachable() ? null : progress.lastContactMs();
    }

    /** Reports a snapshot transfer that is stuck, or a learner that lags. */
    private static @Nullable Finding progress(Comparison polls, NodeView before, NodeView member) {
        Progress then = before.progress();
        Progress now = member.progress();
        if (then == null || now == null || !now.reachable() || !then.reachable()) {
            return null;
        }
        long more = now.matchIndex() - then.matchIndex();
        Transfer transfer = member.transfer();
        if (transfer != null && more == 0 && now.lagEntries() > 0) {
            return stuckTransfer(polls, before.transfer(), member, transfer);
        }
        if (!member.isLearner()
                || now.lag() == null
                || now.lagEntries() <= polls.now().maxLagEntries()
                || polls.now().fitness(member) == Fitness.STALLED) {
            return null;
        }
        return Finding.of(
                        FindingCode.LEARNER_BEHIND,
                        member.name(),
                        member.name() + " is " + Phrases.count(now.lagEntries(), "entry", "entries")
                                + " behind; it received " + more + " in the last "
                                + Phrases.duration(polls.elapsedMs()),
                        Step.run("wait", "caught-up=" + member.name(), "--timeout", "10m"))
                .groupedBy(now.lagEntries(), more)
                .with("lagEntries", now.lagEntries())
                .with("matchIndex", now.matchIndex())
                .with("elapsedMs", polls.elapsedMs());
    }

    private static @Nullable Finding stuckTransfer(
            Comparison polls, @Nullable Transfer before, NodeView member, Transfer transfer) {
        if (before == null
                || before.totalBytes() != transfer.totalBytes()
                || before.doneBytes() != transfer.doneBytes()) {
            return null;
        }
        return Finding.of(
                        FindingCode.TRANSFER_STALLED,
                        member.name(),
                        member.name() + " has received no snapshot data for "
                                + Phrases.duration(polls.elapsedMs()),
                        Step.run("-e", member.actualAddress(), "status", "-o", "wide"))
                .first(Step.of("check the disk and the network of " + member.name()))
                .groupedBy()
                .with("doneBytes", transfer.doneBytes())
                .with("totalBytes", transfer.totalBytes())
                .with("elapsedMs", polls.elapsedMs());
    }

    private static @Nullable Finding slowApply(Comparison polls, NodeView member) {
        Status before = polls.statusBefore(member);
        Status now = member.status();
        if (before == null || now == null || now.getAppliedIndex() >= before.getCommitIndex()) {
            return null;
        }
        if (now.getUptimeMs() < REPLAY_MS && now.getAppliedIndex() > before.getAppliedIndex()) {
            return null;
        }
        return Finding.of(
                        FindingCode.SLOW_APPLY,
                        member.name(),
                        member.name() + " has not applied entries that were committed "
                                + Phrases.duration(polls.elapsedMs()) + " ago",
                        Step.run("wait", "caught-up=" + member.name(), "--timeout", "10m"))
                .groupedBy()
                .with("commitIndexBefore", before.getCommitIndex())
                .with("commitIndex", now.getCommitIndex())
                .with("appliedIndex", now.getAppliedIndex());
    }
}
