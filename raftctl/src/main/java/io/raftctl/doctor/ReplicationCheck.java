package io.raftctl.doctor;

import io.raftctl.diagnosis.Answer;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftctl.diagnosis.Timers;
import io.raftctl.view.NodeView;
import io.raftctl.view.NodeView.Progress;
import io.raftctl.view.NodeView.Transfer;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A check of {@code raftctl doctor} that finds slow members. A member may be slow to answer the
 * leader, to replicate the log, or to apply entries. The check compares each member's progress in
 * the first and the last poll.
 */
final class ReplicationCheck implements DoctorCheck {
    /** For this long after its start, a node may be busy with the log that it had stored. */
    private static final long REPLAY_MS = 60_000;

    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        Status leaderBefore = leaderBefore(facts);
        for (NodeView member : facts.now().members()) {
            NodeView before = facts.before(member);
            if (leaderBefore != null && before != null && member.isReachable()) {
                add(
                        findings,
                        lateContact(before, member, Timers.of(leaderBefore).lateMs()));
                add(findings, checkProgress(facts, leaderBefore, before, member));
            }
            add(findings, slowApply(facts, member));
        }
        return findings;
    }

    /** Returns the leader's status in the first poll, or null if the leader or term changed. */
    private static @Nullable Status leaderBefore(ClusterFacts facts) {
        Answer leader = facts.leader();
        Status before = leader == null ? null : facts.statusBefore(leader.node());
        return leader != null
                        && before != null
                        && before.getTerm() == leader.status().getTerm()
                        && leader.name().equals(facts.first().leader())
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
     * reach the member. {@code Assessment} reports unreachable members.
     */
    private static @Nullable Long contactMs(NodeView member) {
        Progress progress = member.progress();
        return progress == null || !progress.reachable() ? null : progress.lastContactMs();
    }

    /**
     * Reports a stalled member or a lagging learner. A member counts as stalled only if it lacks
     * entries that the leader had at the first poll. Newer entries may still be in flight.
     */
    private static @Nullable Finding checkProgress(
            ClusterFacts facts, Status leaderBefore, NodeView before, NodeView member) {
        Progress then = before.progress();
        Progress now = member.progress();
        if (then == null || now == null || !now.reachable() || !then.reachable()) {
            return null;
        }
        boolean lacks = now.matchIndex() < leaderBefore.getLastIndex();
        if (lacks && now.matchIndex() == then.matchIndex()) {
            return stalled(facts, before.transfer(), member, now);
        }
        if (member.isLearner() && now.lagEntries() > facts.maxLag()) {
            long more = now.matchIndex() - then.matchIndex();
            return Finding.of(
                            FindingCode.LEARNER_BEHIND,
                            member.name(),
                            member.name() + behind(now) + "; it received " + more + " in "
                                    + Phrases.duration(facts.elapsedMs()),
                            Step.run("wait", "caught-up=" + member.name(), "--timeout", "10m"))
                    .groupedBy(now.lagEntries(), more)
                    .with("lagEntries", now.lagEntries())
                    .with("matchIndex", now.matchIndex())
                    .with("elapsedMs", facts.elapsedMs());
        }
        return null;
    }

    /** Reports a member whose match index is stuck, unless a snapshot transfer is advancing. */
    private static @Nullable Finding stalled(
            ClusterFacts facts, @Nullable Transfer before, NodeView member, Progress now) {
        Transfer transfer = member.transfer();
        String elapsed = Phrases.duration(facts.elapsedMs());
        if (transfer == null && before == null) {
            if (!facts.now().pace(member).equals(PeerStatus.Pace.getDefaultInstance())) {
                // Whether it has stalled is known from more than two polls, and the Assessment says
                // so.
                return null;
            }
            return Finding.of(
                            FindingCode.STALLED,
                            member.name(),
                            member.name() + behind(now) + "; it received none in " + elapsed,
                            Step.run("wait", "caught-up=" + member.name()))
                    .groupedBy(now.lagEntries())
                    .first(Step.manual(
                            ManualAction.MEND_LINK, "check its link to the leader", member.name()))
                    .with("lagEntries", now.lagEntries())
                    .with("matchIndex", now.matchIndex())
                    .with("elapsedMs", facts.elapsedMs());
        }
        if (transfer == null
                || before == null
                || before.totalBytes() != transfer.totalBytes()
                || before.doneBytes() != transfer.doneBytes()) {
            return null;
        }
        return Finding.of(
                        FindingCode.TRANSFER_STALLED,
                        member.name(),
                        member.name() + " has received no snapshot data for " + elapsed,
                        Step.run("-e", member.actualAddress(), "status", "-o", "wide"))
                .first(Step.of("check the disk and the network of " + member.name()))
                .groupedBy()
                .with("doneBytes", transfer.doneBytes())
                .with("totalBytes", transfer.totalBytes())
                .with("elapsedMs", facts.elapsedMs());
    }

    private static @Nullable Finding slowApply(ClusterFacts facts, NodeView member) {
        Status before = facts.statusBefore(member);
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
                                + Phrases.duration(facts.elapsedMs()) + " ago",
                        Step.run("wait", "caught-up=" + member.name(), "--timeout", "10m"))
                .groupedBy()
                .with("commitIndexBefore", before.getCommitIndex())
                .with("commitIndex", now.getCommitIndex())
                .with("appliedIndex", now.getAppliedIndex());
    }

    private static String behind(Progress progress) {
        return " is " + Phrases.count(progress.lagEntries(), "entry", "entries") + " behind";
    }
}
