package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.wire.ArchiveUsage;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds a cluster which lacks the space to go back as far as {@code --keep-log} asks. One node that
 * reaches back is enough, and a node that is only young is no fault. It also finds the nodes that
 * cannot archive at all.
 */
final class ArchiveCheck implements Rule {
    @Override
    public List<Finding> examine(ClusterView view) {
        List<Finding> findings = new ArrayList<>(shortRetention(view));
        List<String> apart = Answer.members(view).stream()
                .filter(member -> usage(member).getMountedApart())
                .map(Answer::name)
                .toList();
        if (!apart.isEmpty()) {
            findings.add(Finding.of(
                            FindingCode.ARCHIVE_APART,
                            apart,
                            Phrases.and(apart) + " cannot move old files into the archive",
                            Step.run("snapshot", "list"))
                    .first(Step.of("put the log, the snapshots and the archive on the same file"
                            + " system, or set --keep-log 0"))
                    .explained("The files are deleted instead, which limits point-in-time"
                            + " recovery."));
        }
        return findings;
    }

    private static List<Finding> shortRetention(ClusterView view) {
        List<Answer> cramped = Answer.members(view).stream()
                .filter(member -> usage(member).getLacksRoom())
                .sorted(Comparator.comparingLong(member -> usage(member).getBaseIndex()))
                .toList();
        if (cramped.isEmpty()) {
            return List.of();
        }
        ArchiveUsage best = usage(cramped.getFirst());
        boolean covered = Answer.members(view).stream()
                .map(ArchiveCheck::usage)
                .filter(other -> other.getWantedMs() > 0 && !other.getLacksRoom())
                .anyMatch(other -> other.getBaseIndex() <= best.getBaseIndex()
                        || other.getReachMs() >= best.getWantedMs());
        return covered ? List.of() : List.of(finding(cramped, best));
    }

    private static ArchiveUsage usage(Answer member) {
        return member.status().getArchive();
    }

    private static Finding finding(List<Answer> cramped, ArchiveUsage best) {
        String node = cramped.getFirst().name();
        return Finding.of(
                        FindingCode.REACH_SHORT,
                        cramped.stream().map(Answer::name).toList(),
                        "no node's archive has enough space for point-in-time recovery over the"
                                + " last "
                                + Phrases.duration(best.getWantedMs()),
                        Step.run("snapshot", "list"))
                .first(Step.of((best.getDiskLimits()
                                ? "free disk space on " + node
                                : "raise raftd's --keep-log-size")
                        + ", or lower --keep-log"))
                .explained("The archive of " + node + " currently covers the last "
                        + Phrases.duration(best.getReachMs())
                        + ", and its size is limited to "
                        + Phrases.size(best.getRoomBytes())
                        + ".")
                .with("reachMs", best.getReachMs())
                .with("wantedMs", best.getWantedMs())
                .with("roomBytes", best.getRoomBytes());
    }
}
