package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.AlarmText;
import io.raftctl.cluster.view.AutopilotTask;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.names.AlarmCode;
import io.raftd.protocol.status.StateSize;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports what the nodes state about themselves: their alarms, and a lack of memory. */
record AlarmCheck(ClusterView view, Audience audience) {
    /** Returns the findings of these nodes. Those that have been removed are ignored. */
    List<Finding> of(List<Answer> own) {
        List<Answer> nodes = own.stream()
                .filter(each -> !view.removed()
                        .contains(new ClusterView.Removed(
                                each.name(), String.valueOf(each.node().diskId()))))
                .toList();
        List<Finding> findings = new ArrayList<>();
        nodes.forEach(node -> findings.addAll(raisedBy(node)));
        StateSize size = StateSize.of(nodes.stream().map(Answer::status).toList());
        if (size != null && size.isNearLimit()) {
            findings.add(lackOfSpace(
                    null, "the state uses " + size + "; at 100%, writes that add data will fail"));
        }
        for (Answer node : nodes) {
            node.status()
                    .getMemoryWarningsList()
                    .forEach(warning -> findings.add(memory(node.name(), warning)));
            if (StateSize.fitsOnlyOnce(node.status())) {
                findings.add(lackOfSpace(
                        node.node(),
                        "the heap of " + node.name()
                                + " is too small for a second copy of the state"));
            }
        }
        return findings;
    }

    List<Finding> raisedBy(Answer node) {
        return Stream.concat(
                        node.status().getAlarmsList().stream().map(alarm -> alarm(node, alarm)),
                        AutopilotTask.heldBack(node.status()).stream()
                                .map(AlarmCheck::keepsFailing))
                .toList();
    }

    private Finding alarm(Answer node, String word) {
        Status status = node.status();
        String id = node.name();
        AlarmCode alarm = AlarmCode.of(word);
        boolean needsRescue = (alarm == AlarmCode.FILES_LOST || alarm == AlarmCode.DIRECTORY_LOST)
                && node.node().isBeyondRepair()
                && view.quorum() != null;
        Finding finding = Finding.advised(
                FindingCode.valueOf(alarm.findingCode()),
                id,
                AlarmText.of(word, status).message(),
                needsRescue
                        ? new RescueAdvice(view).of(node.node())
                        : AlarmText.steps(word, status));
        TlsStatus tls = status.getTls();
        return switch (alarm) {
            case NO_SPACE, UNKNOWN ->
                (alarm == AlarmCode.NO_SPACE ? finding.startingWithAWord() : finding)
                        .groupedBy(word)
                        .with("alarms", status.getAlarmsList())
                        .with("diskFreeBytes", status.getDiskFreeBytes())
                        .with("logBytes", status.getLogBytes());
            case DIVERGED -> finding.suggesting(Step.run("member", "replace", id, id));
            case DISK_STALLED ->
                finding.startingWithAWord()
                        .groupedBy(Phrases.duration(status.getDiskStalledMs()))
                        .with("stalledMs", status.getDiskStalledMs());
            case SNAPSHOT_DAMAGED ->
                finding.suggesting(ClusterCheck.WIDE_STATUS).groupedBy(status.getSnapshotDamage());
            case FILES_LOST, DIRECTORY_LOST ->
                finding.groupedBy(
                        status.getLostFiles(),
                        status.getDirectoryDenied(),
                        status.getDirectoryMoved(),
                        alarm == AlarmCode.FILES_LOST && status.getRepairStuck());
            case CERTIFICATE_EXPIRES ->
                finding.startingWithAWord().groupedBy(tls.getValidUntilMs());
            case CERTIFICATE_UNUSABLE -> finding.groupedBy(tls.getProblem());
            case RELOAD_FAILED -> finding.groupedBy(tls.getFailedReload());
            case RULE_MATCHES_NOTHING -> finding.startingWithAWord().groupedBy(tls.getFlawedRule());
            case ACCEPTS_PLAIN, ACCEPTS_ANONYMOUS -> finding.groupedBy();
        };
    }

    private static Finding keepsFailing(AutopilotTask task) {
        String id = task.node();
        Step check = Step.manual(
                ManualAction.MEND_DISK,
                "check that " + id + "'s disk works and its data directory survives a restart",
                id);
        return Finding.advised(
                        FindingCode.KEEPS_FAILING,
                        id,
                        id + " keeps losing its data: " + task.reason(),
                        List.of(check))
                .groupedBy(task.reason());
    }

    private Finding lackOfSpace(@Nullable NodeView node, String message) {
        List<Step> steps = new ProblemAdvice(view, audience.hasKeys()).makeSpace(node);
        return Finding.advised(
                        FindingCode.STATE_SIZE, node == null ? null : node.name(), message, steps)
                .suggesting(ClusterCheck.WIDE_STATUS)
                .startingWithAWord()
                .groupedBy();
    }

    /** Repeats a node's own words about settings that need more memory than it has. */
    private static Finding memory(String id, Status.Warning warning) {
        Finding finding = Finding.advised(
                        FindingCode.STATE_SIZE,
                        id,
                        warning.getProblem(),
                        Steps.prose(warning.getNext()))
                .suggesting(ClusterCheck.WIDE_STATUS)
                .groupedBy(warning.getProblem(), warning.getNext());
        return warning.getProblem().startsWith(id + " ") ? finding : finding.startingWithAWord();
    }
}
