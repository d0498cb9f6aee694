package io.raftctl.cluster.view;

import io.raftd.names.AlarmCode;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Status;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.Steps;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The text that explains one of a node's alarms to an operator.
 *
 * @param state a few words for a table cell, such as "disk full"
 * @param critical whether the node has stopped doing its work
 * @param advice lines that say what to do. One of them starts with {@code next:}.
 */
public record AlarmText(String state, boolean critical, String message, List<String> advice) {
    /** Explains each alarm that the node reports. */
    public static List<AlarmText> of(Status node) {
        return node.getAlarmsList().stream().map(code -> of(code, node)).toList();
    }

    /** Explains one alarm of the node. */
    public static AlarmText of(String code, Status node) {
        String id = node.getNode();
        AlarmCode alarm = AlarmCode.of(code);
        String message = switch (alarm) {
            case NO_SPACE -> "the disk of " + id + " is full";
            case DIVERGED -> id + " is ignoring the leader, because their logs conflict";
            case CERTIFICATE_EXPIRES -> "the certificate of " + id + expiry(node);
            case CERTIFICATE_UNUSABLE ->
                id + " cannot use its new TLS files and is still using the old ones: "
                        + WireAdvice.problem(node.getTls()).summary();
            case ACCEPTS_PLAIN -> id + " accepts connections without TLS";
            case ACCEPTS_ANONYMOUS ->
                id + " gives full access to clients that present no certificate";
            case RELOAD_FAILED ->
                id
                        + " could not reload its configuration, and is still using the"
                        + " old 'deny' and [roles] settings: "
                        + node.getTls().getFailedReload();
            case RULE_MATCHES_NOTHING -> "on " + id + ", " + node.getTls().getFlawedRule();
            case DISK_STALLED ->
                "the disk of " + id + " has stalled: a write takes "
                        + Phrases.duration(node.getDiskStalledMs()) + " or longer";
            case SNAPSHOT_DAMAGED ->
                id + " has detected that its snapshot is damaged: " + node.getSnapshotDamage();
            case FILES_LOST ->
                id + " has lost data files and "
                        + (node.getRepairStuck() ? "cannot rewrite" : "is rewriting") + " them: "
                        + node.getLostFiles();
            case DIRECTORY_LOST ->
                id
                        + (node.getDirectoryDenied()
                                ? " cannot access its data: "
                                : " has its data only in memory: ")
                        + node.getLostFiles();
            case UNKNOWN -> id + " reports the alarm " + code;
        };
        return new AlarmText(
                alarm.state,
                alarm.isCritical() || alarm == AlarmCode.FILES_LOST && node.getRepairStuck(),
                message,
                Steps.labelled(steps(code, node)));
    }

    /** Returns what to do about one alarm of the node. */
    public static List<Step> steps(String code, Status node) {
        String id = node.getNode();
        String noRestart = "do not restart " + id + " until this is fixed: it would not start";

        return switch (AlarmCode.of(code)) {
            case NO_SPACE ->
                List.of(Step.manual(ManualAction.FREE_DISK, "free up disk space", id)
                        .thenRun("wait", "caught-up=" + id));
            case DIVERGED ->
                List.of(
                        Step.note("One node's data directory was probably restored from an old"
                                + " copy."),
                        Step.run("log", "compare"),
                        Step.note("if " + id + " has the wrong log, restart " + id
                                + " with an empty data directory"),
                        Step.note("then:").command("member", "replace", id, id));
            case CERTIFICATE_EXPIRES ->
                node.getTls().getSigner().startsWith("raftd CA ")
                        ? List.of(Step.run("tls", "renew", "DIR", id))
                        : List.of(Step.of("have your CA renew the certificate, and replace the TLS"
                                + " files on " + id));
            case CERTIFICATE_UNUSABLE ->
                List.of(
                        Step.of("copy the certificate, key and CA files to " + id + " again, then:")
                                .command("health"),
                        Step.note(noRestart));
            case ACCEPTS_PLAIN ->
                List.of(Step.of("once all nodes and clients use TLS, restart " + id
                        + " with --accept-plain=false"));
            case ACCEPTS_ANONYMOUS ->
                List.of(
                        Step.of("create the root user and your other users, then:")
                                .command("auth", "enable"),
                        Step.note("or restart " + id + " with --client-certs required"));
            case RELOAD_FAILED ->
                List.of(
                        Step.of("correct the configuration file, test it with raftd check, and then"
                                + " send SIGHUP to " + id),
                        Step.note(noRestart));
            case RULE_MATCHES_NOTHING ->
                List.of(
                        Step.of("correct the rule; to see a certificate's names and subject, run:")
                                .command("tls", "show", "FILE", "-o", "wide"),
                        Step.of("send SIGHUP to " + id));
            case DISK_STALLED ->
                List.of(Step.manual(
                                ManualAction.MEND_DISK,
                                "repair the disk, or reduce other load on it",
                                id)
                        .thenRun("wait", "caught-up=" + id));
            case SNAPSHOT_DAMAGED ->
                List.of(
                        Step.manual(
                                ManualAction.MEND_DISK,
                                "check the disk of " + id + ", and replace it if it is faulty",
                                id),
                        Step.note("The alarm clears one hour after the damaged snapshot has been"
                                + " replaced."));
            case FILES_LOST, DIRECTORY_LOST ->
                List.of(
                        Step.note("Do not kill " + id + ": it would not be able to start again."),
                        NodeView.isBeyondRepair(node)
                                ? Step.run("doctor")
                                : Step.run("wait", "healthy"));
            case UNKNOWN -> List.of(Step.run("events", "--since", "1h"));
        };
    }

    private static String expiry(Status node) {
        long until = node.getTls().getValidUntilMs();
        long days = Duration.ofMillis(until - node.getWallTimeMs()).toDays();
        String when = until < node.getWallTimeMs()
                ? " has expired"
                : days == 0 ? " expires within a day" : " expires in " + Phrases.count(days, "day");
        return when + " (" + Instant.ofEpochMilli(until) + ")";
    }
}
