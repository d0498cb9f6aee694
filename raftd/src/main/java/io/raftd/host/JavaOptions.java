package io.raftd.host;

import io.raftd.config.ExitException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The Java options that a node remembers: those in {@code RAFTD_JAVA_OPTS}, and its heap. */
final class JavaOptions {
    static final String VARIABLE = "RAFTD_JAVA_OPTS";

    /** These are for all Java programs, so only the heap in them counts as the node's own. */
    static final List<String> GENERAL =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final String MAX_HEAP = "-Xmx";

    /** Matches an option that holds a secret, as opposed to the path of one. */
    private static final Pattern SECRET =
            Pattern.compile("(?i)(pass(wd|word|phrase)?|secret|token|key)=");

    /** Follows the name of an option whose value is not stored. */
    private static final String WITHHELD = "=(withheld)";

    private JavaOptions() {}

    /** Returns the variables to store for a node with this environment. */
    static Map<String, String> toStore(Map<String, String> environment) {
        Map<String, String> stored = new HashMap<>();
        for (String variable : GENERAL) {
            words(environment.getOrDefault(variable, "")).stream()
                    .filter(option -> name(option).equals(MAX_HEAP))
                    .forEach(heap -> stored.put(variable, heap));
        }
        stored.put(
                VARIABLE,
                words(environment.getOrDefault(VARIABLE, "")).stream()
                        .map(option ->
                                SECRET.matcher(option).find() ? name(option) + WITHHELD : option)
                        .collect(Collectors.joining(" ")));
        return stored;
    }

    /**
     * Returns the stored options, overridden by the given ones. Throws ExitException if one with a
     * secret is not given again.
     */
    static String restore(String stored, String given) {
        Set<String> names =
                words(given).stream().map(JavaOptions::name).collect(Collectors.toSet());
        List<String> options = new ArrayList<>(words(stored));
        options.removeIf(option -> names.contains(name(option)));
        options.addAll(words(given));
        for (String option : options) {
            if (option.endsWith(WITHHELD)) {
                throw ExitException.usage(
                        "the Java option " + name(option)
                                + " contains a secret, so it was not stored",
                        "set it again in " + VARIABLE);
            }
        }
        return String.join(" ", options);
    }

    /** Returns the same name for options that set the same thing. */
    private static String name(String option) {
        if (option.matches("-Xmx.*|-XX:Max(HeapSize|RAMPercentage)=.*")) {
            return MAX_HEAP;
        }
        return option.replaceFirst("^-XX:\\+Use\\w+GC$", "-XX:UseGC")
                .replaceFirst("^-XX:[+-]", "-XX:")
                .replaceFirst("^(-Xm[sn]|-Xss).*", "$1")
                .replaceFirst("=.*", "");
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split("\\s+")).filter(word -> !word.isEmpty()).toList();
    }
}
