package io.raftctl.diagnosis;

import io.raftd.client.Contact.Obstacle;
import io.raftd.client.view.AutopilotTask;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.DiskHeadroom;
import io.raftd.client.view.NodeAlarm;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Quorum;
import io.raftd.client.view.Reason;
import io.raftd.names.AlarmCode;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Deed;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns one reason into a finding. A <em>reason</em> is a problem that the client library has
 * detected in the statuses of a cluster's nodes. It has only a code, a node id and one sentence.
 * The <em>finding</em> adds advice for the operator, the measurements that {@code raftctl doctor}
 * prints as evidence, and sometimes a longer description.
 *
 * <p>The constants of {@link FindingCode} say which method of this class builds which kind of
 * finding. Most of these methods pass the values that appear in the finding's text to
 * {@link Finding#groupedBy}. Nodes with the same problem and equal values are then reported
 * together.
 */
final class ReasonFinding {
    /**
     * How long a restart is assumed to take at most. The advice for an unreachable node does not
     * suggest replacing it while it is known to have been silent for less than this time.
     */
    private static final long RESTART_MS = 60_000;

    private static final Step WIDE_STATUS = Step.run("status", "-o", "wide");

    private final Findings findings;
    private final ClusterView view;
    private final Reason reason;
    private final boolean inDetail;
    private final long maxLag;
    private final MemberAdvice members;
    private final ProblemAdvice advice;
    private final String id;

    /**
     * The node that the reason is about. It is null if the reason is about the whole cluster, or if
     * the node is not found.
     */
    private final @Nullable NodeView node;

    /**
     * The status that {@link #node} gave to raftctl. If there is no node, or it has not answered,
     * this is an empty status with all fields unset.
     */
    private final Status status;

    /**
     * Prepares to turn {@code reason} into a finding.
     *
     * @param findings supplies the statuses of all nodes, and how long each node has been silent
     * @param inDetail whether to use the longer wording of {@code raftctl doctor}
     * @param maxLag the number of entries beyond which a voter was counted as lagging. It is only
     *     printed.
     */
    ReasonFinding(Findings findings, Reason reason, boolean inDetail, long maxLag) {
        this.findings = findings;
        this.reason = reason;
        this.inDetail = inDetail;
        this.maxLag = maxLag;
        view = findings.view();
        members = new MemberAdvice(view);
        advice = new ProblemAdvice(view, findings.hasKeys());
        id = String.valueOf(reason.node());
        node = MemberLookup.subject(view, reason);
        status =
                node == null || node.status() == null ? Status.getDefaultInstance() : node.status();
    }

    Finding create() {
        return FindingCode.of(reason).definition.fromReason.apply(this);
    }

    /**
     * Returns a finding that has the reason's sentence as its message, and the given steps as its
     * advice. Every finding also suggests a single command for scripts ({@link Finding#next}). This
     * method takes the first command among the steps. If the steps have no command, it takes
     * {@code raftctl wait caught-up=ID} for the reason's node.
     */
    private Finding advising(List<Step> steps) {
        List<String> first = Steps.firstCommand(steps);
        List<String> words = first.isEmpty() ? List.of("wait", "caught-up=" + id) : first;
        Step next =
                words.get(0).equals("wait") ? Step.run(words, "--timeout", "10m") : Step.run(words);
        return Finding.of(
                        FindingCode.of(reason),
                        Stream.ofNullable(reason.node()).toList(),
                        reason.message(),
                        next)
                .advising(steps);
    }

    private Finding advising(Step... steps) {
        return advising(List.of(steps));
    }

    /**
     * Returns the advice that belongs to the alarm from which the reason was made. An alarm is a
     * problem that a node states in its own status, such as a stalled disk. Returns
     * {@code otherwise} if the reason was not made from an alarm.
     */
    private List<Step> alarmStepsOr(List<Step> otherwise) {
        NodeAlarm alarm = NodeAlarm.behind(reason, view);
        return alarm == null ? otherwise : alarm.steps();
    }

    /**
     * Returns the warning or alarm from which the reason was made, or null if there is none.
     * {@code reported} is the list in the node's status that gives rise to reasons with this code.
     * The client library makes one reason from each element, in order. So the node's second reason
     * with this code, for example, belongs to the second element.
     */
    private <T> @Nullable T sourceAmong(List<T> reported) {
        int position = view.reasons().stream()
                .filter(each -> each.code() == reason.code() && id.equals(each.node()))
                .toList()
                .indexOf(reason);
        return position >= 0 && position < reported.size() ? reported.get(position) : null;
    }

    Finding notFormed() {
        return advising(advice.form()).suggesting(WIDE_STATUS);
    }

    Finding noQuorum() {
        Finding finding = advising(new RescueAdvice(view).before(members.noLeader()));
        if (!inDetail) {
            return finding;
        }
        Quorum quorum = Objects.requireNonNull(view.quorum());
        // "raftctl doctor" prints the code NO_QUORUM just before the message, so use a message that
        // does not say "no quorum" again.
        return finding.inFull(quorum.outage())
                .advising(Stream.concat(finding.steps().stream(), findings.notes().stream())
                        .toList())
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("reachable", quorum.reachable())
                .with("missing", MemberLookup.missingVoters(view));
    }

    /**
     * Returns the finding for a cluster in which a quorum of voters is running, but none is the
     * leader. For {@code raftctl doctor}, the finding also says whether an election is impossible.
     * It is impossible if too many voters are "rebuilding": they have lost log entries, and must
     * not vote until a leader has sent them those entries again.
     */
    Finding noLeader() {
        List<Step> steps = new RescueAdvice(view).before(members.noLeader());
        int votes = MemberLookup.missingVotes(view);
        if (!inDetail || votes == 0) {
            return advising(steps);
        }
        Quorum quorum = Objects.requireNonNull(view.quorum());
        List<String> rebuilding = MemberLookup.voters(view, NodeView::isRebuilding);
        String message = "no leader can be elected: " + (quorum.needed() - votes) + " of "
                + quorum.voters() + " voters can vote, " + quorum.needed() + " needed";
        Step last = Step.note(
                "The last resort is 'recover survey', 'recover plan' and 'recover apply'.");
        return Finding.of(
                        FindingCode.NO_LEADER,
                        List.of(),
                        message,
                        Step.run("recover", "survey", "--help"))
                .advising(Stream.concat(steps.stream(), Stream.of(last)).toList())
                .explained(Phrases.and(rebuilding)
                        + " cannot vote until a leader resends the lost log.")
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("rebuilding", rebuilding)
                .with("missing", MemberLookup.missingVoters(view));
    }

    Finding writesRefused() {
        return advising(new RescueAdvice(view).before(advice.freeSpace()))
                .suggesting(Step.run("log", "stats"));
    }

    Finding writesStalled() {
        return advising(
                        inDetail
                                ? Step.note("The other findings name the causes.")
                                : Step.run("doctor"))
                .suggesting(WIDE_STATUS);
    }

    Finding notServing() {
        return advising(Step.run("elections", "history", "--since", "10m"))
                .startingWithAWord()
                .with("leader", String.valueOf(view.leader()));
    }

    Finding unreachable() {
        if (node == null) {
            return advising();
        }
        Long silent = findings.silentMs().apply(node);
        Finding finding = advising(
                        members.unreachable(node, silent == null || silent >= RESTART_MS))
                .groupedBy(
                        node.error(),
                        node.contact().obstacle() == Obstacle.SILENCE,
                        node.isBusy() ? null : node.witness(),
                        members.adviceValues(id))
                .with("address", node.address())
                .with("voter", node.isVoter())
                .with("unreachableFrom", unconnectedMembers());
        return node.witness() == null
                ? finding.inFull(id + " (" + node.address() + ") is unreachable: " + node.error())
                : finding;
    }

    /**
     * Returns the ids of the members whose statuses say that they cannot connect to the node that
     * the reason is about.
     */
    private List<String> unconnectedMembers() {
        return view.members().stream()
                .filter(member -> member.status() != null
                        && WireAdvice.linkProblems(member.status()).stream()
                                .anyMatch(problem -> problem.peer().equals(id)))
                .map(NodeView::name)
                .toList();
    }

    Finding cutOff() {
        if (node == null) {
            return advising();
        }
        Finding finding = advising(
                        Objects.requireNonNullElse(members.ifMoved(node), advice.reconnect(node)))
                .groupedBy(status.getCluster().isEmpty() ? "" : status.getHint())
                .with("leader", String.valueOf(view.leader()));
        Long contactMs = node.progress() == null ? null : node.progress().lastContactMs();
        return contactMs == null ? finding : finding.with("lastContactMs", contactMs);
    }

    Finding stalled() {
        if (node == null) {
            return advising();
        }
        long stalledMs = view.pace(node).getStalledMs();
        return withProgress(advising(advice.unstall(node)))
                .groupedBy(Phrases.duration(stalledMs))
                .with("elapsedMs", stalledMs);
    }

    Finding lagging() {
        Finding finding = advising(members.behind(id));
        if (node == null) {
            return finding;
        }
        PeerStatus.Pace pace = view.pace(node);
        return withProgress(finding.with("maxLagEntries", maxLag))
                .groupedBy(
                        NodeStateText.lag(node),
                        pace.getLagMs() > pace.getLimitMs()
                                ? Phrases.duration(pace.getLagMs())
                                : null);
    }

    private Finding withProgress(Finding finding) {
        NodeView.Progress progress = node == null ? null : node.progress();
        return progress == null
                ? finding
                : finding.with("lagEntries", progress.lagEntries())
                        .with("matchIndex", progress.matchIndex());
    }

    Finding busy() {
        if (status.getBusyMs() == 0) {
            return advising(Step.run("clients"));
        }
        long entry = status.getAppliedIndex() + 1;
        // Suggest looking at the log entry that the node is busy applying. The suggested command
        // has a long timeout, because applying the entry may keep the node's disk busy too.
        return advising(Step.run(
                        "log",
                        "show",
                        "--node",
                        id,
                        "--from",
                        entry,
                        "--to",
                        entry,
                        "--timeout",
                        "1m"))
                .groupedBy(entry)
                .with("index", entry)
                .with("elapsedMs", status.getBusyMs());
    }

    Finding rebuilding() {
        return advising(members.behind(id)).groupedBy();
    }

    Finding damaged() {
        return advising(members.damaged(id))
                .groupedBy(status.getDamage(), members.adviceValues(id));
    }

    Finding keepsFailing() {
        return advising(Step.deed(
                        Deed.MEND_DISK,
                        "check the disk of " + id
                                + ", and that its data directory outlasts a restart",
                        id))
                .groupedBy(view.autopilotTasks().stream()
                        .filter(task -> task.node().equals(id))
                        .map(AutopilotTask::reason)
                        .toList());
    }

    Finding lostData() {
        if (node == null) {
            return advising();
        }
        boolean needsRescue = node.isBeyondRepair() && view.quorum() != null;
        return advising(needsRescue ? new RescueAdvice(view).of(node) : alarmStepsOr(List.of()))
                .groupedBy(
                        status.getLostFiles(),
                        status.getDirectoryDenied(),
                        status.getDirectoryMoved(),
                        reason.code() == Reason.Code.FILES_LOST && status.getRepairStuck());
    }

    Finding diverged() {
        return advising(alarmStepsOr(List.of(Step.run("log", "compare"))));
    }

    Finding otherCluster() {
        return advising(Step.of(
                        "remove its address from your endpoints; stop it only if it is yours"))
                .groupedBy(HexFormat.of().formatHex(status.getCluster().toByteArray()));
    }

    Finding lowDisk() {
        Finding finding = advising(node == null ? List.of() : advice.freeDisk(node))
                .suggesting(Step.run("log", "stats", "--node", id));
        if (node == null) {
            return finding;
        }
        DiskHeadroom space = DiskHeadroom.of(status);
        return withDisk(finding)
                .with("wantedBytes", space.neededBytes())
                .groupedBy(
                        Phrases.size(space.freeBytes()),
                        Phrases.size(space.neededBytes()),
                        MemberLookup.host(node));
    }

    private Finding withDisk(Finding finding) {
        return finding.with("diskFreeBytes", status.getDiskFreeBytes())
                .with("logBytes", status.getLogBytes());
    }

    /**
     * Returns the finding for a lack of memory. The reason has one of two sources.
     *
     * <p>The first is a warning in a node's status that the node's settings, such as its size
     * limits, need more memory than it has. The finding then repeats the node's own words and
     * advice, and is combined only with findings of other nodes that have the same warning.
     *
     * <p>The second is the client library's own check. It has found that the state machine's data
     * is near the maximum size that the cluster allows, or that a node's heap could not hold a
     * second copy of that data.
     */
    Finding stateSize() {
        Finding finding = advising(alarmStepsOr(advice.makeRoom(node))).suggesting(WIDE_STATUS);
        Status.Warning warning = sourceAmong(status.getMemoryWarningsList());
        if (warning == null) {
            return finding.startingWithAWord().groupedBy();
        }
        // The message is the node's own text. It may be capitalized unless it starts with the
        // node's id.
        return (warning.getProblem().startsWith(id + " ") ? finding : finding.startingWithAWord())
                .groupedBy(warning.getProblem(), warning.getNext());
    }

    Finding backupOverdue() {
        return advising(
                Step.of("find the cause: systemctl status raftd-backup.timer raftd-backup"),
                Step.note("to make a backup now:").command("snapshot", "save", "backups/"));
    }

    Finding historyShort() {
        return advising(Step.of("give all nodes more free disk space")).suggesting(WIDE_STATUS);
    }

    Finding snapshotDamaged() {
        return advising(alarmStepsOr(List.of()))
                .suggesting(WIDE_STATUS)
                .groupedBy(status.getSnapshotDamage());
    }

    /**
     * Returns the finding for an alarm, a problem that a node states in its own status, such as a
     * stalled disk or a certificate that expires soon. This method is used for each kind of finding
     * for which {@link FindingCode} names no other.
     */
    Finding alarm() {
        Finding plain = advising(alarmStepsOr(List.of()));
        Finding finding = reason.code().isTlsWarning() ? plain.withStepInBrief() : plain;
        if (node == null) {
            return finding;
        }
        var tls = status.getTls();
        return switch (reason.code()) {
            case ALARM ->
                fullDiskOrUnknown(withDisk(finding.with("alarms", status.getAlarmsList())));
            case DISK_STALLED ->
                finding.startingWithAWord()
                        .groupedBy(Phrases.duration(status.getDiskStalledMs()))
                        .with("stalledMs", status.getDiskStalledMs());
            case CERTIFICATE_EXPIRES ->
                finding.startingWithAWord().groupedBy(tls.getValidUntilMs());
            case CERTIFICATE_UNUSABLE -> finding.groupedBy(tls.getProblem());
            case CERTIFICATE_CONSTRAINT -> finding.groupedBy(tls.getViolation());
            case RELOAD_FAILED -> finding.groupedBy(tls.getFailedReload());
            case RULE_MATCHES_NOTHING -> finding.startingWithAWord().groupedBy(tls.getFlawedRule());
            case ACCEPTS_PLAIN, ACCEPTS_ANONYMOUS -> finding.groupedBy();
            default -> finding;
        };
    }

    /**
     * Completes a finding with the code ALARM, which stands either for a full disk or for an alarm
     * of a newer node that this raftctl does not know. The result is combined only with findings of
     * other nodes that have the same alarm. Its message may be capitalized only for a full disk,
     * because that message does not start with a node's id.
     */
    private Finding fullDiskOrUnknown(Finding finding) {
        String alarm = sourceAmong(status.getAlarmsList().stream()
                .filter(each ->
                        AlarmCode.NO_SPACE.is(each) || AlarmCode.of(each) == AlarmCode.UNKNOWN)
                .toList());
        return (AlarmCode.of(alarm) == AlarmCode.NO_SPACE ? finding.startingWithAWord() : finding)
                .groupedBy(alarm);
    }
}
