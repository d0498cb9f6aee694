package io.raftctl.cluster;

import io.raftctl.cli.output.Json;
import io.raftd.protocol.wire.LogMessage;
import io.raftd.text.TerminalText;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One diagnostic message, with the id of the node that wrote it. */
public record NodeMessage(String node, LogMessage message) {
    public long timeMs() {
        return message.getTimeMs();
    }

    /**
     * Returns the message as text that is safe for a terminal. It has one line, which begins with
     * {@code prefix}, and an indented line for each line of a stack trace.
     */
    public String text(String prefix) {
        String first = String.format(
                Locale.ROOT,
                "%s %-5s %s: %s",
                prefix,
                message.getLevel().toUpperCase(Locale.ROOT),
                message.getPart(),
                message.getText());
        return Stream.concat(
                        Stream.of(first),
                        message.getStackTrace().lines().map(line -> "    " + line.strip()))
                .map(line -> TerminalText.escape(line) + "\n")
                .collect(Collectors.joining());
    }

    public void json(Json json) {
        String trace = message.getStackTrace();
        json.time("time", timeMs())
                .put("node", node)
                .put("level", message.getLevel())
                .put("part", message.getPart())
                .put("message", message.getText())
                .put("stackTrace", trace.isEmpty() ? null : trace);
    }
}
