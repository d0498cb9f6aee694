package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** Keeps an empty shell variable from widening a change to all keys. */
final class EmptyValues {
    /** The verbs that change nothing. */
    private static final Set<String> READERS = Set.of(
            "status",
            "doctor",
            "dashboard",
            "elections history",
            "elections watch",
            "log show",
            "log stats",
            "log compare",
            "log verify",
            "kv get",
            "kv scan",
            "kv du",
            "kv watch",
            "kv history",
            "kv export",
            "member list",
            "member show",
            "member messages",
            "member settings",
            "member can-stop",
            "leader show",
            "snapshot list",
            "snapshot inspect",
            "snapshot verify",
            "snapshot diff",
            "health",
            "events",
            "clients",
            "trace show",
            "debug bundle",
            "wait",
            "locks",
            "leases",
            "tls show",
            "user list",
            "user get",
            "role list",
            "role get",
            "auth status",
            "feature-level",
            "read-lease show",
            "lease show",
            "recover survey",
            "context show",
            "shell",
            "__complete");

    private EmptyValues() {}

    /** Returns whether a verb may change something. */
    static boolean changes(CommandSpec spec) {
        String name =
                spec.qualifiedName().substring(spec.root().name().length()).strip();
        return !READERS.contains(name);
    }

    /** Fails if the options of a verb that changes something select keys by an empty text. */
    static void checkPrefixes(ParseResult verb) {
        for (OptionSpec option : verb.matchedOptions()) {
            String name = option.longestName();
            // Without such an option, the verb covers everything, so --force is not needed.
            if ((option.paramLabel().equals("PREFIX") || name.equals("--by"))
                    && option.originalStringValues().contains("")) {
                throw Failure.usage(name + " is empty")
                        .unchanged()
                        .withNext("give it a value, or omit " + name + " to set no limit");
            }
        }
        boolean prefix = verb.hasMatchedOption("--prefix");
        boolean range =
                verb.hasMatchedOption("--from-key") || valuesOf("END", verb).size() == 1;
        if ((prefix || range)
                && valuesOf("KEY", verb).contains("")
                && !verb.matchedOptionValue("--force", false)) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            prefix ? "the prefix is empty" : "the first key is empty")
                    .unchanged()
                    .withNext(
                            prefix
                                    ? "add --force if you mean all keys"
                                    : "add --force to start at the lowest key");
        }
    }

    private static List<String> valuesOf(String label, ParseResult verb) {
        for (PositionalParamSpec parameter : verb.matchedPositionals()) {
            if (parameter.paramLabel().equals(label)) {
                return parameter.originalStringValues();
            }
        }
        return List.of();
    }
}
