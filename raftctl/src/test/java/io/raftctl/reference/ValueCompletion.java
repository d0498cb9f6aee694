package io.raftctl.reference;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Specifies how a completion script completes the value of an option or argument.
 *
 * @param text either a space-separated list of words, or an at sign followed by a kind of value,
 *     such as files or members. Empty text means that the value cannot be completed.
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

    /** Completes the constants of an enum, in lower case. */
    static ValueCompletion of(Class<?> enumeration) {
        return words(Stream.of(enumeration.getEnumConstants())
                .map(value -> value.toString().toLowerCase(Locale.ROOT))
                .toList());
    }
}
