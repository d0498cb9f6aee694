package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.Availability;
import io.raftctl.cluster.view.BrokenLink;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Contact.Obstacle;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.status.DiskHeadroom;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Fitness;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds what keeps a node from taking part in the cluster now. */
record MemberCheck(ClusterView view, Audience audience) {
    /**
     * The advice does not suggest replacing a node that is known to be silent for less than this.
     */
    private static final long RESTART_MS = 60_000;

    /** Returns the findings of each node, and then one for each pair that cannot connect. */
    List<Finding> all() {
        List<Finding> findings = new ArrayList<>();
        for (NodeView node : view.nodes()) {
            Status status = node.status();
            if (view.alone() && status != null) {
                findings.addAll(ofState(
                        node, node.isDamaged() ? damaged(status) : unapplied(node, status)));
            } else if (node.membership() != NodeView.Membership.NONE) {
                // The alarm of a lost directory explains all else.
                findings.addAll(
                        node.hasLostDirectory() ? List.of() : ofState(node, obstacle(node)));
            } else if (status != null && node.isDamaged() && view.quorum() == null) {
                findings.add(damaged(status));
            } else if (status != null
                    && !status.getCluster().isEmpty()
                    && !Answer.id(status.getCluster()).equals(String.valueOf(view.clusterId()))) {
                findings.add(otherCluster(node, Answer.id(status.getCluster())));
            }
        }
        // A node that is cut off from the leader stands for its links.
        Set<Set<NodeView>> named = new HashSet<>();
        for (BrokenLink link : view.brokenLinks()) {
            if (link.from().isUp()
                    && link.to().isUp()
                    && named.add(Set.of(link.from(), link.to()))) {
                findings.add(Finding.advised(
                        FindingCode.NO_CONNECTION, link.to().id(), link.message(), List.of()));
            }
        }
        return findings;
    }

    /** Returns the first thing that stands between the member and the leader's log, or null. */
    private @Nullable Finding obstacle(NodeView node) {
        Status status = node.status();
        if (status == null) {
            return unreachable(node);
        }
        if (node.isDamaged()) {
            return damaged(status);
        }
        // The leader invites a new learner only once its addition is committed.
        boolean uninvited =
                status.getCluster().isEmpty() && !node.isVoter() && !view.hasCommittedMembers();
        if (node.progress() != null && !node.progress().reachable() && !uninvited) {
            return cutOff(
                    node,
                    status.getCluster().isEmpty() ? "" : WireAdvice.hint(status).toString());
        }
        if (view.isLeaderStalled()) {
            return null;
        }
        if (view.fitness(node) == Fitness.STALLED) {
            return stalled(node);
        }
        String lag = node.isVoter() ? view.lag(node) : null;
        return lag == null ? null : lagging(node, lag);
    }

    private List<Finding> ofState(NodeView node, @Nullable Finding obstacle) {
        List<Finding> findings = new ArrayList<>();
        if (obstacle != null) {
            findings.add(obstacle);
        }
        Status status = node.status();
        if (status == null) {
            return findings;
        }
        String id = node.name();
        if (status.getCluster().isEmpty() && !view.alone()) {
            findings.addAll(new AlarmCheck(view, audience).raisedBy(new Answer(node, status)));
        }
        if (node.isRebuilding()) {
            String message = id + " is rebuilding its log and cannot vote until it has caught up";
            findings.add(Finding.advised(
                            FindingCode.REBUILDING, id, message, members().behind(id))
                    .groupedBy());
        }
        if (status.getBusyMs() > 0) {
            findings.add(busy(id, status));
        }
        if (DiskHeadroom.of(status).isLow()) {
            findings.add(lowDisk(node, status));
        }
        return findings;
    }

    private Finding unreachable(NodeView node) {
        String id = node.name();
        // The advice in a node's refusal is shown apart, unless that is about credentials.
        boolean denied = node.contact().obstacle() == Obstacle.DENIAL;
        String message = id + " is unreachable: "
                + (denied ? node.error() : node.advice().problem());
        if (node.isBusy()) {
            message = id + " is up, but too busy to report its status: "
                    + node.advice().problem();
        } else if (node.isRefused()) {
            message = node.advice().problem();
        } else if (node.witness() != null) {
            message = id + " is up according to " + node.witness()
                    + ", but this machine cannot reach it: " + node.error();
        }
        Long silent = audience.silentMs().apply(node);
        List<String> unconnected = Answer.members(view).stream()
                .filter(member -> WireAdvice.linkProblems(member.status()).stream()
                        .anyMatch(problem -> problem.peer().equals(id)))
                .map(Answer::name)
                .toList();
        Finding finding = Finding.advised(
                        FindingCode.UNREACHABLE,
                        id,
                        message,
                        members().unreachable(node, silent == null || silent >= RESTART_MS))
                .groupedBy(
                        node.error(),
                        node.contact().obstacle() == Obstacle.SILENCE,
                        node.isBusy() ? null : node.witness(),
                        members().adviceValues(id))
                .with("address", node.address())
                .with("voter", node.isVoter())
                .with("unreachableFrom", unconnected);
        return node.witness() == null
                ? finding.inFull(id + " (" + node.address() + ") is unreachable: " + node.error())
                : finding;
    }

    private Finding damaged(Status node) {
        String id = node.getNode();
        return Finding.advised(
                        FindingCode.DAMAGED,
                        id,
                        id + " is damaged: " + node.getDamage(),
                        members().damaged(id))
                .groupedBy(node.getDamage(), members().adviceValues(id));
    }

    private Finding cutOff(NodeView node, String hint) {
        Finding finding = Finding.advised(
                        FindingCode.CUT_OFF,
                        node.name(),
                        node.name() + " is cut off from the leader"
                                + (hint.isEmpty() ? "" : ": " + hint),
                        Objects.requireNonNullElse(
                                members().ifMoved(node), advice().reconnect(node)))
                .groupedBy(hint)
                .with("leader", String.valueOf(view.leader()));
        Long contactMs = node.progress() == null ? null : node.progress().lastContactMs();
        return contactMs == null ? finding : finding.with("lastContactMs", contactMs);
    }

    private Finding stalled(NodeView node) {
        long stalledMs = view.pace(node).getStalledMs();
        String message = node.name() + " answers the leader, but has not stored any entries for "
                + Phrases.duration(stalledMs);
        return withProgress(
                        Finding.advised(
                                FindingCode.STALLED, node.name(), message, advice().unstall(node)),
                        node)
                .groupedBy(Phrases.duration(stalledMs))
                .with("elapsedMs", stalledMs);
    }

    /** Judges the lag of a node by its own status, which has no word of the leader's. */
    private @Nullable Finding unapplied(NodeView node, Status status) {
        // The node's own commit index ends with its log, however far the leader is ahead.
        long behind = Math.max(
                status.getOverdueEntries(), status.getCommitIndex() - status.getAppliedIndex());
        boolean overdue =
                status.getOverdueEntries() > 0 && view.maxLag() == ClusterView.LAG_BY_TIME;
        return view.availability() == Availability.AVAILABLE
                        && (overdue || behind > view.maxLagEntries())
                ? lagging(node, " still has to apply " + Phrases.count(behind, "entry", "entries"))
                : null;
    }

    private Finding lagging(NodeView node, String howFar) {
        String id = node.name();
        PeerStatus.Pace pace = view.pace(node);
        Finding finding = Finding.advised(
                        FindingCode.LAGGING, id, id + howFar, members().behind(id))
                .with("maxLagEntries", view.maxLagEntries());
        return withProgress(finding, node)
                .groupedBy(
                        NodeStateText.lag(node),
                        pace.getLagMs() > pace.getLimitMs()
                                ? Phrases.duration(pace.getLagMs())
                                : null);
    }

    private static Finding withProgress(Finding finding, NodeView node) {
        NodeView.Progress progress = node.progress();
        return progress == null || progress.lag() == null
                ? finding
                : finding.with("lagEntries", progress.lagEntries())
                        .with("matchIndex", progress.matchIndex());
    }

    private static Finding busy(String id, Status status) {
        long entry = status.getAppliedIndex() + 1;
        // The timeout is long, because applying the entry may keep the node's disk busy too.
        Step show = Step.run(
                List.of("log", "show", "--node", id),
                "--from",
                entry,
                "--to",
                entry,
                "--timeout",
                "1m");
        return Finding.advised(
                        FindingCode.BUSY,
                        id,
                        id + " is still applying entry " + entry,
                        List.of(show))
                .groupedBy(entry)
                .with("index", entry)
                .with("elapsedMs", status.getBusyMs());
    }

    private Finding lowDisk(NodeView node, Status status) {
        String id = node.name();
        DiskHeadroom space = DiskHeadroom.of(status);
        String free = Phrases.size(space.freeBytes());
        String needed = Phrases.size(space.neededBytes());
        return Finding.advised(
                        FindingCode.LOW_DISK,
                        id,
                        id + " has " + free + " of disk space left, but needs " + needed,
                        advice().freeDisk(node))
                .suggesting(Step.run("log", "stats", "--node", id))
                .with("diskFreeBytes", space.freeBytes())
                .with("logBytes", status.getLogBytes())
                .with("wantedBytes", space.neededBytes())
                .groupedBy(free, needed, MemberLookup.host(node));
    }

    private static Finding otherCluster(NodeView node, String cluster) {
        return Finding.advised(
                        FindingCode.OTHER_CLUSTER,
                        node.name(),
                        node.name() + " at " + node.address() + " belongs to another cluster, "
                                + cluster,
                        List.of(Step.of("remove it from your endpoints;"
                                + " stop the node only if you own it")))
                .groupedBy(cluster);
    }

    private MemberAdvice members() {
        return new MemberAdvice(view);
    }

    private ProblemAdvice advice() {
        return new ProblemAdvice(view, audience.hasKeys());
    }
}
