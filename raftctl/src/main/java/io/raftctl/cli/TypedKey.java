package io.raftctl.cli;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keys on a command line, where people often mean a prefix. */
public final class TypedKey {
    private TypedKey() {}

    /** Returns the prefix that a word such as app/ or app/* probably stands for, or null. */
    public static @Nullable String intendedPrefix(String key) {
        int wildcard = key.indexOf('*');
        if (wildcard >= 0) {
            return key.substring(0, wildcard);
        }
        return key.endsWith("/") || key.endsWith(":") ? key : null;
    }

    /** Like {@link #intendedPrefix}, but null for app/*.tmp, which means less than its prefix. */
    public static @Nullable String equivalentPrefix(String key) {
        String prefix = intendedPrefix(key);
        return prefix != null && prefix.length() >= key.length() - 1 ? prefix : null;
    }

    /** Returns the words that name a key on a command line. */
    public static List<String> argument(String key) {
        return key.startsWith("-") ? List.of("--", key) : List.of(key);
    }
}
