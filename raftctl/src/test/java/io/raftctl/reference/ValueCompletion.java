package io.raftctl.reference;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What an option or an argument may be, as far as a shell can tell.
 *
 * @param text the words themselves with a space between, or what starts with an at sign: files,
 *     directories, conditions, or what raftctl's hidden verb is asked for; empty: nobody can tell
 */
record ValueCompletion(String text) {
    static final ValueCompletion UNKNOWN = new ValueCompletion("");
    static final ValueCompletion FILES = new ValueCompletion("@files");
    static final ValueCompletion DIRECTORIES = new ValueCompletion("@directories");
    static final ValueCompletion CONDITIONS = new ValueCompletion("@conditions");
    static final ValueCompletion MEMBERS = new ValueCompletion("@members");
    static final ValueCompletion VOTERS = new ValueCompletion("@voters");
    static final ValueCompletion LEARNERS = new ValueCompletion("@learners");
    static final ValueCompletion NODES = new ValueCompletion("@nodes");

    static ValueCompletion words(List<String> words) {
        return new ValueCompletion(String.join(" ", words));
    }

    /** The names of an enumeration's values, as the command line has them. */
    static ValueCompletion of(Class<?> enumeration) {
        return words(Stream.of(enumeration.getEnumConstants())
                .map(value -> value.toString().toLowerCase(Locale.ROOT))
                .toList());
    }
}
