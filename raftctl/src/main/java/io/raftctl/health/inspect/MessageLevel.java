package io.raftctl.health.inspect;

import io.raftd.text.InvalidInputException;
import io.raftd.text.TypedText;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The levels of the nodes' diagnostic messages, the most important first. */
enum MessageLevel {
    ERROR,
    WARN,
    INFO,
    DEBUG;

    static MessageLevel parse(String text) {
        MessageLevel level = find(TypedText.strip(text));
        if (level == null) {
            throw new InvalidInputException(
                    "'" + text + "' is not a valid log level", "use error, warn, info or debug");
        }
        return level;
    }

    private static @Nullable MessageLevel find(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "error" -> ERROR;
            case "warn", "warning" -> WARN;
            case "info" -> INFO;
            case "debug", "trace" -> DEBUG;
            default -> null;
        };
    }

    /** Returns whether a reader at this level sees a message. It sees those of unknown levels. */
    boolean shows(String levelOfMessage) {
        MessageLevel other = find(levelOfMessage);
        return other == null || other.compareTo(this) <= 0;
    }
}
