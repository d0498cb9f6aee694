package io.raftd.client.view;

import io.raftd.names.AlarmCode;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Remedy;
import io.raftd.text.WireText;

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
            case DIVERGED -> id + " ignores the leader, because their logs conflict";
            case CERTIFICATE_EXPIRES -> "the certificate of " + id + expiry(node);
            case CERTIFICATE_UNUSABLE ->
                id + " cannot use its new TLS files and keeps the old ones: "
                        + WireText.problem(node.getTls().getProblem());
            case ACCEPTS_PLAIN -> id + " accepts connections without TLS";
            case CERTIFICATE_CONSTRAINT ->
                id + " accepts what a CA forbids: " + node.getTls().getViolation();
            case RELOAD_FAILED ->
                id
                        + " could not reload its configuration, and keeps"
                        + " the old deny and [roles]: "
                        + node.getTls().getFailedReload();
            case RULE_MATCHES_NOTHING -> "on " + id + ", " + node.getTls().getFlawedRule();
            case UNKNOWN -> id + " reports the alarm " + code;
        };
        return new AlarmText(
                alarm.state, alarm.isCritical(), message, remedy(code, node).lines());
    }

    /** Returns what to do about one alarm of the node. */
    public static Remedy remedy(String code, Status node) {
        String id = node.getNode();
        String noRestart = "do not restart " + id + " before that: it would not start";
        Remedy remedy = new Remedy();
        return switch (AlarmCode.of(code)) {
            case NO_SPACE -> remedy.thenWait("free space on that disk", "caught-up=" + id);
            case DIVERGED ->
                remedy.line("A data directory was probably restored from an old copy.")
                        .run("log compare")
                        .line("if the log of " + id + " is wrong: restart it on an empty directory")
                        .line("then:", "member replace " + id + " " + id);
            case CERTIFICATE_EXPIRES ->
                node.getTls().getSigner().startsWith("raftd CA ")
                        ? remedy.run("tls renew DIR " + id)
                        : remedy.next("have your CA renew it, and replace the files on " + id);
            case CERTIFICATE_UNUSABLE ->
                remedy.next("copy all three files to " + id + " again, then:", "health")
                        .line(noRestart);
            case ACCEPTS_PLAIN ->
                remedy.next("once all nodes and clients use TLS, restart " + id
                        + " without --accept-plain");
            case CERTIFICATE_CONSTRAINT ->
                remedy.next("replace that certificate, then restart each node with"
                        + " --enforce-ca-constraints");
            case RELOAD_FAILED ->
                remedy.next("correct the file (raftd check tests it), then send " + id + " SIGHUP")
                        .line(noRestart);
            case RULE_MATCHES_NOTHING ->
                remedy.next("copy a name or a subject from:", "tls show FILE -o wide")
                        .line("then: send " + id + " SIGHUP");
            case UNKNOWN -> remedy.run("events --since 1h");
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
