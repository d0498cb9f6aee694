package io.raftctl.reference;

import io.raftctl.cli.ConnectionOptions;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Specifies what a shell completion script offers for the value of an option or argument.
 *
 * @param text either a space-separated list of words, or a kind of value such as "@files" or
 *     "@members". Empty text means that the script offers nothing.
 */
record ValueCompletion(String text) {
    static final ValueCompletion UNKNOWN = new ValueCompletion("");
    static final ValueCompletion FILES = new ValueCompletion("@files");
    static final ValueCompletion DIRECTORIES = new ValueCompletion("@directories");
    static final ValueCompletion CONDITIONS = new ValueCompletion("@conditions");
    static final ValueCompletion MEMBERS = new ValueCompletion("@members");
    static final ValueCompletion VOTERS = new ValueCompletion("@voters");
    static final ValueCompletion LEARNERS = new ValueCompletion("@learners");
    static final ValueCompletion CONTEXTS = new ValueCompletion("@contexts");
    static final ValueCompletion NODES = new ValueCompletion("@nodes");

    /** The options of the typed line that a script passes on when it asks for values. */
    static final List<String> OPTIONS =
            Stream.concat(ConnectionOptions.NAMES.stream(), Stream.of("--dir")).toList();

    static ValueCompletion words(List<String> words) {
        return new ValueCompletion(String.join(" ", words));
    }

    /** Offers the constants of an enum, in lower case. */
    static ValueCompletion of(Class<?> enumeration) {
        return words(Stream.of(enumeration.getEnumConstants())
                .map(value -> value.toString().toLowerCase(Locale.ROOT))
                .toList());
    }
}
