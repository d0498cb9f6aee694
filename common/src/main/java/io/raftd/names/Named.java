package io.raftd.names;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A constant that a node reports by its name. */
public interface Named {
    String name();

    /** Returns the name as it is sent, stored and shown. */
    default String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    default boolean is(@Nullable String word) {
        return name().equalsIgnoreCase(word);
    }

    /** Returns the constant that the word names, or else {@code unknown}. */
    static <N extends Named> N find(N[] constants, @Nullable String word, N unknown) {
        for (N constant : constants) {
            if (constant.is(word)) {
                return constant;
            }
        }
        return unknown;
    }
}
