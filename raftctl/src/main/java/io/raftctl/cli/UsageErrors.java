package io.raftctl.cli;

import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import io.raftd.text.Spelling;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.MaxValuesExceededException;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.MutuallyExclusiveArgsException;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains why the parser has rejected a command line, and suggests what to type instead. */
final class UsageErrors {
    private final TypedLine line;
    private final CommandSpec verb;
    private final Function<List<String>, @Nullable TypedLine> accepted;

    /** {@code accepted} returns a line as it would run, or null if it does not parse. */
    UsageErrors(TypedLine line, Function<List<String>, @Nullable TypedLine> accepted) {
        this.line = line;
        this.accepted = accepted;
        this.verb = line.verb();
    }

    /**
     * Converts the parser's exception to an error for the user. An unknown option or subcommand is
     * reported first, because such a typo can also make the parser miss a required argument.
     */
    Failure explain(ParameterException e) {
        String option = line.unknownOption();
        if (option != null) {
            return unknownOption(option);
        }
        String word = line.unknownVerb();
        if (word != null) {
            return unknownVerb(word);
        }
        String withoutValue = line.optionWithoutValue();
        if (withoutValue != null) {
            return missingValue(withoutValue);
        }
        String flag = line.flagWithValue();
        if (flag != null) {
            return Failure.usage("'" + flag + "' is invalid: the option does not take a value")
                    .withNext(TypedLine.name(flag));
        }
        if (e instanceof OverwrittenOptionException twice) {
            return Failure.usage(name(twice.getOverwritten()) + " was specified more than once")
                    .withNext("pass it only once");
        }
        if (e.getArgSpec() != null && e.getValue() != null) {
            return invalidValue(e);
        }
        if (e instanceof MissingParameterException missing) {
            return missing(missing.getMissing());
        }
        if (e instanceof UnmatchedArgumentException extra
                && !extra.getUnmatched().isEmpty()) {
            return unexpectedArgument(extra.getUnmatched().getFirst());
        }
        if (e instanceof MutuallyExclusiveArgsException
                || e instanceof MaxValuesExceededException) {
            return Failure.usage("use only one of these options: " + alternatives())
                    .withNext(help());
        }
        return verb.userObject() instanceof VerbGroup group
                ? missingVerb(group)
                : Failure.usage("the command line is not valid").withNext(help());
    }

    private Failure unknownOption(String option) {
        String name = TypedLine.name(option);
        if (line.find(option) != null) {
            return optionBeforeVerb(name, verb);
        }
        List<String> next = new ArrayList<>(ForeignCommands.advice(line, option, this::parses));
        String closest = Spelling.closest(name, verb.optionsMap().keySet());
        if (next.isEmpty() && closest != null) {
            TypedLine valid = accepted.apply(
                    line.withOption(closest + option.substring(name.length())).args());
            next.addAll(
                    valid == null
                            ? List.of(HelpText.usage(verb.findOption(closest)), help())
                            : List.of(valid.toString()));
        }
        if (next.isEmpty()) {
            next.add(help());
            if (takes("CMD")) {
                next.add("if '" + name + "' is an option of the program that you want to run,"
                        + " put -- before that program's name");
            } else if ((line.path().contains("kv") || line.path().contains("put"))
                    && line.arguments().size() < verb.positionalParameters().size()) {
                next.add("if it is a key or a value, put -- before it");
            }
        }
        return failure("no option '" + name + "'", next);
    }

    static Failure optionBeforeVerb(String option, CommandSpec verb) {
        return verb.optionsMap().containsKey(option)
                ? Failure.usage(option + " must come after the command")
                        .withNext(HelpText.usage(verb) + " "
                                + HelpText.usage(verb.findOption(option)))
                : Failure.usage(verb.name() + " has no option '" + option + "'")
                        .withNext(verb.qualifiedName() + " --help");
    }

    Failure unknownVerb(String word) {
        List<String> next = new ArrayList<>(ForeignCommands.advice(line, "", this::parses));
        if (!next.isEmpty()) {
            return failure("no command '" + ForeignCommands.verbs(line) + "'", next);
        }
        next.addAll(new Guesses(line, accepted).forVerb(word));
        if (next.isEmpty()) {
            next.add(help());
        }
        return failure(
                (verb.parent() == null ? "" : verb.name() + " has ") + "no command '" + word + "'",
                next);
    }

    private Failure missingVerb(VerbGroup group) {
        return verb.parent() == null
                ? Failure.usage("a command is missing")
                        .withNext(
                                Step.run("status"),
                                Step.note("to list all commands:").command("--help"))
                : Failure.usage(verb.name() + " needs a command")
                        .withNext(Phrases.or(group.names()));
    }

    private Failure missingValue(String word) {
        OptionSpec option = line.find(word);
        List<String> next = ForeignCommands.advice(line, word, this::parses);
        Failure failure = failure(word + " needs a value", next);
        return !next.isEmpty()
                ? failure
                : failure.withNext(
                        option == null ? help() : option.longestName() + "=" + option.paramLabel());
    }

    private Failure invalidValue(ParameterException e) {
        ArgSpec arg = e.getArgSpec();
        if (e.getCause() instanceof InvalidInputException input) {
            return Failure.of(input.at(name(arg)));
        }
        if (e.getCause() instanceof InvalidPathException || e.getCause() instanceof Failure) {
            return Failure.of((Exception) e.getCause());
        }
        return Failure.usage(name(arg) + ": '" + e.getValue() + "' is not valid")
                .withNext(help());
    }

    private Failure missing(List<ArgSpec> args) {
        if (args.getFirst() instanceof OptionSpec pair && pair.arity().min() == 2) {
            return Failure.usage(name(pair) + " needs two values").withNext(HelpText.usage(pair));
        }
        if (args.getFirst() instanceof OptionSpec option
                && line.args().stream().anyMatch(word -> option.equals(line.find(word)))) {
            return Failure.usage(name(option) + " needs a value, and '--' does not count as one")
                    .withNext(help());
        }
        if (args.getFirst().group() != null) {
            return Failure.usage("one of these options is required: " + alternatives())
                    .withNext(help());
        }
        List<String> names = args.stream().map(UsageErrors::name).toList();
        List<String> next = new ArrayList<>(List.of(usage()));
        next.addAll(ForeignCommands.adviceForId(line, this::parses));
        return failure(
                Phrases.and(names) + (names.size() == 1 ? " is" : " are") + " missing", next);
    }

    private Failure unexpectedArgument(String word) {
        List<String> next = ForeignCommands.adviceForId(line, this::parses);
        if (next.isEmpty() && verb.userObject() instanceof Verb chosen) {
            next = Steps.lines(chosen.insteadOf(line.arguments()));
        }
        if (next.isEmpty()) {
            next = List.of(
                    usage(),
                    takes("VALUE")
                            ? "put quotes around a value that contains spaces"
                            : "for its options: " + help());
        }
        return failure("unexpected argument '" + word + "'", next);
    }

    private boolean parses(List<String> args) {
        return accepted.apply(args) != null;
    }

    /** Lists the options of which the verb needs exactly one. */
    private String alternatives() {
        return String.join(
                ", ",
                verb.options().stream()
                        .filter(option -> option.group() != null)
                        .map(OptionSpec::longestName)
                        .toList());
    }

    /** Returns whether the verb has an argument with this placeholder. */
    private boolean takes(String placeholder) {
        return verb.positionalParameters().stream()
                .anyMatch(argument -> argument.paramLabel().startsWith(placeholder));
    }

    private String usage() {
        return HelpText.usage(verb).replace("ADDR", "HOST:PORT");
    }

    private String help() {
        return verb.qualifiedName() + " --help";
    }

    private static String name(ArgSpec arg) {
        return arg instanceof OptionSpec option ? option.longestName() : arg.paramLabel();
    }

    private static Failure failure(String message, List<String> next) {
        return Failure.usage(message).withNext(next.toArray(String[]::new));
    }
}
