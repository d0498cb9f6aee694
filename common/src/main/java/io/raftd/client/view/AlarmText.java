package io.raftd.client.view;

import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;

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
        return switch (code) {
            case "NO_SPACE" ->
                new AlarmText(
                        "disk full",
                        true,
                        "the disk of " + id + " is full",
                        List.of("next: free space on that disk, then: raftctl wait caught-up="
                                + id));
            case "DIVERGED" ->
                new AlarmText(
                        "diverged",
                        true,
                        id + " ignores the leader, because their logs conflict",
                        List.of(
                                "A data directory was probably restored from an old copy.",
                                "next: raftctl log compare",
                                "if the log of " + id
                                        + " is wrong: restart it on an empty directory",
                                "then: raftctl member replace " + id + " " + id));
            case "CERTIFICATE_EXPIRES" ->
                new AlarmText(
                        "cert expires",
                        false,
                        "the certificate of " + id + expiry(node),
                        List.of("next: raftctl tls renew DIR " + id));
            case "CERTIFICATE_UNUSABLE" ->
                new AlarmText(
                        "cert unusable",
                        false,
                        id + " cannot use its new TLS files and keeps the old ones: "
                                + Advice.split(node.getTls().getProblem()).problem(),
                        List.of(
                                "next: copy all three files to " + id
                                        + " again, then: raftctl health",
                                "do not restart " + id + " before that: it would not start"));
            case "ACCEPTS_PLAIN" ->
                new AlarmText(
                        "accepts plain",
                        false,
                        id + " accepts connections without TLS",
                        List.of("next: once all nodes and clients use TLS, restart " + id
                                + " without --accept-plain"));
            default ->
                new AlarmText(
                        "alarm",
                        false,
                        id + " reports the alarm " + code,
                        List.of("next: raftctl events --since 1h"));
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
