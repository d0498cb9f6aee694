package io.raftctl.cli;

import io.raftd.text.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A command line that may be invalid. Its words are classified as verbs (subcommand names), options
 * and arguments. Unlike the picocli parser, this class knows the position of each word, so that a
 * caller can correct the line.
 */
final class TypedLine {
    private final List<String> args;

    /** The positions of the words that are neither options nor option values. Verbs come first. */
    private final List<Integer> plain = new ArrayList<>();

    private CommandSpec verb;
    private int verbCount;
    private int unknownOptionAt = -1;
    private @Nullable String optionWithoutValue;
    private @Nullable String flagWithValue;

    TypedLine(CommandSpec root, List<String> args) {
        this.args = args;
        verb = root;
        boolean optionsEnded = false;
        for (int at = 0; at < args.size(); at++) {
            String word = args.get(at);
            if (!optionsEnded && word.equals("--")) {
                optionsEnded = true;
            } else if (optionsEnded || !word.matches("(?s)-[^0-9.].*")) {
                readWord(at);
            } else if (readOption(at)) {
                at++;
            }
        }
    }

    private void readWord(int at) {
        CommandLine subcommand = verb.subcommands().get(args.get(at));
        if (subcommand != null && plain.size() == verbCount) {
            verb = subcommand.getCommandSpec();
            verbCount++;
        }
        plain.add(at);
    }

    /** Returns whether the option takes the next word as its value. */
    private boolean readOption(int at) {
        String word = args.get(at);
        OptionSpec option = find(word);
        if (option == null) {
            // Do not report an option that follows an unknown verb. The option may be valid for the
            // verb that the user meant.
            if (unknownOptionAt < 0 && unknownVerb() == null) {
                unknownOptionAt = at;
            }
            return false;
        }
        if (option.arity().max() == 0 && word.contains("=")) {
            flagWithValue = word;
        }
        boolean endsWithName = word.startsWith("--")
                ? !word.contains("=")
                : word.indexOf(option.shortestName().charAt(1)) == word.length() - 1;
        if (option.arity().max() == 0 || !endsWithName) {
            return false;
        }
        if (at + 1 == args.size() || find(args.get(at + 1)) != null) {
            optionWithoutValue = word;
            return false;
        }
        return true;
    }

    /**
     * Finds the option that a word names. If the word combines several short options, as
     * {@code -qojson} combines {@code -q} and {@code -o json}, returns the last of them.
     */
    @Nullable
    OptionSpec find(String word) {
        Map<String, OptionSpec> options = verb.optionsMap();
        String name = name(word);
        if (!name.matches("-[^-].+") || options.containsKey("-" + name)) {
            return options.get(name);
        }
        OptionSpec first = options.get(name.substring(0, 2));
        if (first == null || first.arity().max() > 0) {
            return first;
        }
        // Only -h by itself asks for help. Otherwise -host=x would, as -h -o st=x.
        OptionSpec last = first.usageHelp() ? null : find("-" + word.substring(2));
        return last == null || last.usageHelp() ? null : last;
    }

    /** Returns {@code --limit} for {@code --limit=3}. */
    static String name(String option) {
        int equals = option.indexOf('=');
        return equals < 0 ? option : option.substring(0, equals);
    }

    /** Returns the innermost verb that the line names correctly. */
    CommandSpec verb() {
        return verb;
    }

    /** Returns the verbs and arguments, without the options. */
    List<String> words() {
        return plain.stream().map(args::get).toList();
    }

    /** Returns the words that name {@link #verb}, such as {@code kv} and {@code get}. */
    List<String> path() {
        return words().subList(0, verbCount);
    }

    List<String> arguments() {
        return words().subList(verbCount, plain.size());
    }

    @Nullable
    String unknownVerb() {
        return verb.userObject() instanceof VerbGroup
                        && plain.size() > verbCount
                        && verb.positionalParameters().isEmpty()
                ? arguments().getFirst()
                : null;
    }

    /** Returns the first unknown option as typed, including any {@code =VALUE}. */
    @Nullable
    String unknownOption() {
        return unknownOptionAt < 0 ? null : args.get(unknownOptionAt);
    }

    @Nullable
    String optionWithoutValue() {
        return optionWithoutValue;
    }

    @Nullable
    String flagWithValue() {
        return flagWithValue;
    }

    List<String> args() {
        return args;
    }

    /** Returns this line with the first {@code count} of its {@link #words} replaced. */
    TypedLine withWords(int count, List<String> replacement) {
        List<String> line = new ArrayList<>(args);
        for (int i = count - 1; i >= 0; i--) {
            line.remove((int) plain.get(i));
        }
        line.addAll(count == 0 ? 0 : plain.getFirst(), replacement);
        return new TypedLine(verb.root(), line);
    }

    /** Returns this line with the unknown verb replaced. */
    TypedLine withVerb(String... replacement) {
        return with(plain.get(verbCount), List.of(replacement));
    }

    /** Returns this line with the unknown option replaced. */
    TypedLine withOption(String... replacement) {
        return with(unknownOptionAt, List.of(replacement));
    }

    /** Returns this line without the first occurrence of a word. */
    TypedLine without(String word) {
        return with(args.indexOf(word), List.of());
    }

    /** Returns this line with its options removed and {@code --help} appended. */
    TypedLine withHelp() {
        List<String> line = new ArrayList<>(words());
        line.add("--help");
        return new TypedLine(verb.root(), line);
    }

    private TypedLine with(int at, List<String> replacement) {
        List<String> line = new ArrayList<>(args);
        line.remove(at);
        line.addAll(at, replacement);
        return new TypedLine(verb.root(), line);
    }

    /** Returns the whole command, quoted for a POSIX shell. */
    @Override
    public String toString() {
        StringBuilder line = new StringBuilder("raftctl");
        for (String arg : TypedPasswords.omit(args)) {
            line.append(' ').append(ShellWord.of(arg));
        }
        return line.toString();
    }
}
