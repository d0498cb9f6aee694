package io.raftctl.cli;

import io.raftd.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Guesses the verb that the user meant by an unknown one. People paste a suggestion without reading
 * it, so a guess must parse, and must take nothing away.
 *
 * @param accepted returns a line as it would run, or null if it does not parse
 */
record Guesses(TypedLine line, Function<List<String>, @Nullable TypedLine> accepted) {
    /**
     * Looks for the word in the groups below, then for a verb with a similar spelling, and then for
     * a file that tells the purpose.
     */
    List<String> forVerb(String word) {
        List<String> next = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (var entry : line.verb().subcommands().entrySet()) {
            CommandLine below = entry.getValue();
            if (below.getSubcommands().containsKey(word)) {
                suggest(line.withVerb(entry.getKey(), word), next);
            }
            if (!below.getCommandSpec().usageMessage().hidden()) {
                names.add(entry.getKey());
            }
        }
        String closest = Spelling.closest(word, names);
        if (next.isEmpty() && closest != null) {
            suggest(line.withVerb(closest), next);
        }
        if (next.isEmpty() && line.args().stream().anyMatch(arg -> arg.endsWith(".jsonl"))) {
            next.add("to load keys from a file: raftctl kv import --help");
        }
        return next;
    }

    /** A guess with one of the two faults leads to the verb's help. One with both is dropped. */
    private void suggest(TypedLine guess, List<String> next) {
        TypedLine valid = accepted.apply(guess.args());
        CommandSpec verb = (valid == null ? guess : valid).verb();
        boolean harmless = !Verb.of(verb).effect().takesAway();
        if (valid != null || harmless) {
            next.add((next.isEmpty() ? "" : "or: ")
                    + (valid != null && harmless ? valid : verb.qualifiedName() + " --help"));
        }
    }
}
