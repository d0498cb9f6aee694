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
 * The text that explains one of a node's alarms to an operator. All alarm texts are defined in this
 * file.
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
        List<String> advice = remedy(code, node).lines();
        return switch (AlarmCode.of(code)) {
            case NO_SPACE ->
                new AlarmText("disk full", true, "the disk of " + id + " is full", advice);
            case DIVERGED ->
                new AlarmText(
                        "diverged",
                        true,
                        id + " ignores the leader, because their logs conflict",
                        advice);
            case CERTIFICATE_EXPIRES ->
                new AlarmText(
                        "cert expires", false, "the certificate of " + id + expiry(node), advice);
            case CERTIFICATE_UNUSABLE ->
                new AlarmText(
                        "cert unusable",
                        false,
                        id + " cannot use its new TLS files and keeps the old ones: "
                                + WireText.problem(node.getTls().getProblem()),
                        advice);
            case ACCEPTS_PLAIN ->
                new AlarmText(
                        "accepts plain", false, id + " accepts connections without TLS", advice);
            case CERTIFICATE_CONSTRAINT ->
                new AlarmText(
                        "cert breaks CA",
                        false,
                        id + " accepts what a CA forbids: " + node.getTls().getViolation(),
                        advice);
            case RELOAD_FAILED ->
                new AlarmText(
                        "reload failed",
                        false,
                        id
                                + " could not reload its configuration, and keeps"
                                + " the old deny and [roles]: "
                                + node.getTls().getFailedReload(),
                        advice);
            case RULE_MATCHES_NOTHING ->
                new AlarmText(
                        "useless rule",
                        false,
                        "on " + id + ", " + node.getTls().getFlawedRule(),
                        advice);
            case UNKNOWN ->
                new AlarmText("alarm", false, id + " reports the alarm " + code, advice);
        };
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
