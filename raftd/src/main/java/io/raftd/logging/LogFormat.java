package io.raftd.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.raftd.text.Advice;
import io.raftd.text.TerminalText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.slf4j.event.KeyValuePair;

/** The line formats of the daemon's diagnostic log. */
public enum LogFormat {
    /**
     * Writes {@code time level logger: message key=value...}. An error that is logged as
     * {@code "{}"} with an {@link Advice} gets its steps on separate lines. Any stack trace comes
     * last.
     */
    TEXT {
        @Override
        String line(ILoggingEvent event) {
            StringBuilder line = new StringBuilder(160);
            line.append(time(event)).append(' ').append(event.getLevel()).append(' ');
            line.append(part(event)).append(": ");
            Object[] arguments = event.getArgumentArray();
            line.append(
                    event.getLevel().equals(Level.ERROR)
                                    && arguments != null
                                    && arguments.length == 1
                                    && arguments[0] instanceof Advice advice
                            ? advice.text()
                            : TerminalText.escape(event.getFormattedMessage()));
            line.append(TerminalText.escape(fields(event))).append('\n');
            IThrowableProxy thrown = event.getThrowableProxy();
            return thrown == null
                    ? line.toString()
                    : line.append(ThrowableProxyUtil.asString(thrown)).toString();
        }
    },
    /**
     * Writes one JSON object per line. Values other than numbers, booleans and null become strings.
     */
    JSON {
        @Override
        String line(ILoggingEvent event) {
            StringBuilder line = new StringBuilder(200);
            put(line.append('{'), "time", time(event));
            put(line.append(','), "level", event.getLevel().toString());
            put(line.append(','), "part", part(event));
            put(line.append(','), "message", event.getFormattedMessage());
            for (KeyValuePair pair : pairs(event)) {
                put(line.append(','), pair.key, pair.value);
            }
            IThrowableProxy thrown = event.getThrowableProxy();
            if (thrown != null) {
                put(line.append(','), "error", ThrowableProxyUtil.asString(thrown));
            }
            return line.append("}\n").toString();
        }
    };

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);

    abstract String line(ILoggingEvent event);

    private static String time(ILoggingEvent event) {
        return TIME.format(Instant.ofEpochMilli(event.getTimeStamp()));
    }

    static String part(ILoggingEvent event) {
        String logger = event.getLoggerName();
        return logger.substring(logger.lastIndexOf('.') + 1);
    }

    /** Returns the event's fields as text, each as a space and {@code key=value}. */
    static String fields(ILoggingEvent event) {
        StringBuilder fields = new StringBuilder();
        pairs(event)
                .forEach(
                        pair -> fields.append(' ').append(pair.key).append('=').append(pair.value));
        return fields.toString();
    }

    private static List<KeyValuePair> pairs(ILoggingEvent event) {
        List<KeyValuePair> pairs = event.getKeyValuePairs();
        return pairs == null ? List.of() : pairs;
    }

    private static void put(StringBuilder json, String key, Object value) {
        quote(json, key);
        json.append(':');
        if (value == null || value instanceof Number || value instanceof Boolean) {
            json.append(value);
        } else {
            quote(json, value.toString());
        }
    }

    private static void quote(StringBuilder json, String text) {
        json.append('"');
        escape(json, text.replace("\\", "\\\\").replace("\"", "\\\""));
        json.append('"');
    }

    /** Escapes control characters, so that untrusted text cannot start a new line. */
    private static void escape(StringBuilder line, String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (TerminalText.isControl(c)) {
                line.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                line.append(c);
            }
        }
    }
}
