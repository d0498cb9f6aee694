package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Parses a command line, runs the named verb (subcommand), and reports errors. Some verbs, such as
 * the shell and the dashboard, run other verbs. They get this runner from {@link Globals#runner}.
 */
public final class CommandRunner {
    private final Supplier<Verb> root;
    private final Machine machine;

    /**
     * Creates a runner that calls {@code root} to get a new top-level command for each command
     * line.
     */
    public CommandRunner(Supplier<Verb> root) {
        this(root, Machine.LOCAL);
    }

    public CommandRunner(Supplier<Verb> root, Machine machine) {
        this.root = root;
        this.machine = machine;
    }

    Verb root() {
        return root.get();
    }

    Machine machine() {
        return machine;
    }

    /** Runs the command line of the process and returns its exit code. */
    public int run(Console console, String... args) {
        return run(words -> new Globals(console, this, words), args);
    }

    /**
     * Runs a command line. If parsing fails because the line uses the syntax of another tool, such
     * as etcdctl, this method translates the line and tries again. The second attempt uses a new
     * parser, because the first attempt may already have set options.
     */
    private int run(Function<String[], Globals> options, String... args) {
        Globals globals = options.apply(args);
        CommandLine parser = parser(globals, List.of(args));
        try {
            int exit = new VerbExecution(globals, parser, List.of(args)).run();
            if (exit != 0
                    && !globals.invocation().isReported()
                    && !globals.invocation().origin().isEmpty()) {
                new ErrorReporter(globals)
                        .report(new Failure(codeOf(exit), "the command exited with code " + exit));
            }
            return exit;
        } catch (ParameterException e) {
            TypedLine line = new TypedLine(parser.getCommandSpec(), List.of(args));
            List<String> corrected = corrected(line, e);
            if (corrected != null) {
                return run(options, corrected.toArray(String[]::new));
            }
            return new ErrorReporter(globals)
                    .report(line.verb(), usageErrors(globals, line).explain(e));
        }
    }

    /** Returns what a rejected line certainly means, or null. */
    private static @Nullable List<String> corrected(TypedLine line, ParameterException e) {
        if (e instanceof VerbExecution.MissingVerb
                && line.verb().userObject() instanceof VerbGroup group
                && group.usual() != null
                && !line.args().contains("--")) {
            List<String> completed = new ArrayList<>(line.args());
            completed.add(group.usual());
            return completed;
        }
        TypedLine translated = ForeignCommands.translate(line);
        return translated == null ? null : translated.args();
    }

    private UsageErrors usageErrors(Globals globals, TypedLine line) {
        return new UsageErrors(line, args -> accepted(globals.console(), args));
    }

    /** Returns a line as it would run, or null if it would be rejected. Runs nothing. */
    @Nullable
    TypedLine accepted(Console console, List<String> args) {
        Globals globals = new Globals(console, this, args.toArray(String[]::new));
        CommandLine parser = parser(globals, args);
        TypedLine line = new TypedLine(parser.getCommandSpec(), args);
        try {
            return new VerbExecution(globals, parser, args).isValid() ? line : null;
        } catch (ParameterException e) {
            List<String> corrected = corrected(line, e);
            return corrected == null ? null : accepted(console, corrected);
        }
    }

    /**
     * Returns the help of the verb that these words name. Throws a failure if no such verb exists.
     */
    public String help(Globals globals, List<String> words) {
        TypedLine line = new TypedLine(parser(globals, words).getCommandSpec(), words);
        if (line.arguments().isEmpty()) {
            return HelpText.brief(line.verb());
        }
        TypedLine translated = ForeignCommands.translate(line);
        if (translated == null) {
            throw usageErrors(globals, line.withHelp())
                    .unknownVerb(line.arguments().getFirst());
        }
        return help(globals, translated.args());
    }

    /** Returns the help on the options that every verb has. */
    public String helpOnOptions(Globals globals) {
        return HelpText.ofOptions(parser(globals, List.of()).getCommandSpec());
    }

    /**
     * Runs a command line from within another verb and returns its exit code.
     *
     * @param parent the global options of the calling verb, which serve as defaults
     * @param origin a prefix for error messages, such as {@code script:3}; may be empty
     */
    public int runNested(Globals parent, Console console, String origin, String... args) {
        return run(words -> parent.nested(console, origin, null, words), args);
    }

    /** Runs a nested command line whose error goes to the listener, and returns its exit code. */
    public int runObserved(
            Globals parent, Console console, Invocation.Listener listener, String... args) {
        return run(words -> parent.nested(console, "", listener, words), args);
    }

    /** Reports why a nested command line could not be started, and returns the exit code. */
    public int report(Globals parent, String origin, Failure failure) {
        return new ErrorReporter(parent.nested(parent.console(), origin, null)).report(failure);
    }

    /** Returns the error code for a verb that failed with an exit code but no message. */
    private static ErrorCode codeOf(int exit) {
        for (ErrorCode code : ErrorCode.values()) {
            if (code.exit() == exit) {
                return code;
            }
        }
        return ErrorCode.FAILED;
    }

    /**
     * Builds the parser for these arguments. If they name a verb, only that verb is registered.
     * Registering all verbs would take longer than running a typical verb.
     *
     * <p>The code that builds the parser must not implement a picocli type with a lambda. It also
     * must not use a lambda inside a class that implements a picocli type. Either kind of lambda
     * keeps many classes out of the JVM's class-data sharing archive. The JVM would then have to
     * load those classes from the jars, which slows down every start.
     */
    public CommandLine parser(Globals globals, List<String> args) {
        CommandSpec spec = root().with(globals).toSpec();
        globals.addOptionsTo(spec);
        CommandLine line = new CommandLine(spec);
        line.setCommandName("raftctl");
        register(line, Set.of(), new ArrayDeque<>(args));
        adapt(line);
        line.setExpandAtFiles(false);

        return line;
    }

    /**
     * Registers the subcommand named in {@code args}. If none is named, registers all subcommands.
     *
     * @param inherited the names of the parent commands' options that take a value
     */
    private static void register(CommandLine line, Set<String> inherited, Deque<String> args) {
        if (line.getCommand() instanceof VerbGroup group) {
            Set<String> optionsWithValue = new HashSet<>(inherited);
            for (OptionSpec option : line.getCommandSpec().options()) {
                if (option.arity().max() > 0) {
                    optionsWithValue.addAll(List.of(option.names()));
                }
            }
            String word = nextWord(args, optionsWithValue);
            if (word == null || !add(line, group, word, optionsWithValue, args)) {
                for (String name : group.names()) {
                    add(line, group, name, optionsWithValue, new ArrayDeque<>());
                }
            }
        }
    }

    /**
     * Consumes arguments until it finds one that is neither an option nor an option's value.
     * Returns that argument, or null.
     */
    private static @Nullable String nextWord(Deque<String> args, Set<String> optionsWithValue) {
        for (String arg = args.poll(); arg != null; arg = args.poll()) {
            if (optionsWithValue.contains(arg)) {
                args.poll();
            } else if (!arg.startsWith("-")) {
                return arg;
            }
        }
        return null;
    }

    /**
     * Calls {@link Verb#adapt} of each verb. This must run after registration, because a verb
     * inherits the global options only when it is attached to the root.
     */
    private static void adapt(CommandLine line) {
        Verb.of(line.getCommandSpec()).adapt(line.getCommandSpec());
        for (CommandLine child : line.getSubcommands().values()) {
            adapt(child);
        }
    }

    /** Registers one subcommand. Returns false if the group has no subcommand with this name. */
    private static boolean add(
            CommandLine line,
            VerbGroup group,
            String name,
            Set<String> optionsWithValue,
            Deque<String> args) {
        Verb found = group.create(name);
        if (found == null) {
            return false;
        }
        CommandLine verb = new CommandLine(found.toSpec());
        register(verb, optionsWithValue, args);
        line.addSubcommand(name, verb);
        return true;
    }
}
