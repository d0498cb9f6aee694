package io.raftctl;

import io.raftctl.bench.BenchCommand;
import io.raftctl.cli.Console;
import io.raftctl.cli.Durations;
import io.raftctl.cli.ErrorReporter;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.OptionListRenderer;
import io.raftctl.cli.ParserSettings;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbExecution;
import io.raftctl.cli.VerbGroup;
import io.raftctl.cli.VersionCommand;
import io.raftctl.cluster.HealthCommand;
import io.raftctl.cluster.StatusCommand;
import io.raftctl.cluster.WaitCommand;
import io.raftctl.dashboard.DashboardCommand;
import io.raftctl.doctor.DoctorCommand;
import io.raftctl.drill.DrillCommand;
import io.raftctl.events.ElectionsCommand;
import io.raftctl.events.EventsCommand;
import io.raftctl.kv.KvCommand;
import io.raftctl.log.LogCommand;
import io.raftctl.member.LeaderCommand;
import io.raftctl.member.MemberCommand;
import io.raftctl.member.ReadLeaseCommand;
import io.raftctl.playground.PlaygroundCommand;
import io.raftctl.recover.RecoverCommand;
import io.raftctl.shell.CompleteCommand;
import io.raftctl.shell.CompletionCommand;
import io.raftctl.shell.Front;
import io.raftctl.shell.ShellCommand;
import io.raftctl.snapshot.SnapshotCommand;
import io.raftd.protocol.ErrorCode;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The root of the verbs: parses one command line, runs its verb, and says how it went. */
public final class Raftctl implements Verb, VerbGroup {
    private static final List<String> NAMES = List.of(
            "status",
            "health",
            "doctor",
            "wait",
            "member",
            "leader",
            "read-lease",
            "elections",
            "events",
            "kv",
            "log",
            "snapshot",
            "recover",
            "bench",
            "playground",
            "drill",
            "dashboard",
            "shell",
            "completion",
            "version",
            "help",
            "__complete");

    /** Elsewhere a lease is an expiring key. The name still works, and no list shows it. */
    private static final String READ_LEASE_BEFORE = "lease";

    private final Globals globals;

    private Raftctl(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Looks after raftd clusters.");
        globals.describe(syntax);
        syntax.examples(
                "raftctl playground --detach      a cluster of three nodes on this machine",
                "raftctl status                   how it is",
                "raftctl kv put a 1               write",
                "raftctl help exit-codes          what scripts can tell by");
    }

    @Override
    public List<String> names() {
        return NAMES;
    }

    @Override
    public boolean has(String name) {
        return name.equals(READ_LEASE_BEFORE) || NAMES.contains(name);
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "status" -> new StatusCommand(globals);
            case "health" -> new HealthCommand(globals);
            case "doctor" -> new DoctorCommand(globals);
            case "wait" -> new WaitCommand(globals);
            case "member" -> new MemberCommand(globals);
            case "leader" -> new LeaderCommand(globals);
            case "read-lease", READ_LEASE_BEFORE -> new ReadLeaseCommand(globals);
            case "elections" -> new ElectionsCommand(globals);
            case "events" -> new EventsCommand(globals);
            case "kv" -> new KvCommand(globals);
            case "log" -> new LogCommand(globals);
            case "snapshot" -> new SnapshotCommand(globals);
            case "recover" -> new RecoverCommand(globals);
            case "playground" -> new PlaygroundCommand(globals);
            case "drill" -> new DrillCommand(globals);
            case "bench" -> new BenchCommand(globals);
            case "dashboard" -> new DashboardCommand(globals);
            case "shell" -> new ShellCommand(globals);
            case "completion" -> new CompletionCommand(globals);
            case "version" -> new VersionCommand(globals);
            case "help" -> new HelpCommand(globals);
            case "__complete" -> new CompleteCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Runs one command line, but no shell, and returns its exit code. */
    public static int run(Console console, String... args) {
        return run(new Globals(console, null, args), args);
    }

    /** Runs one command line and returns its exit code. */
    public static int run(Console console, Front front, String... args) {
        return run(new Globals(console, front, args), args);
    }

    /** Runs one command line for which there are options already, and returns its exit code. */
    public static int run(Globals globals, String... args) {
        CommandLine line = commandLine(globals, new ArrayDeque<>(List.of(args)));
        line.setOut(new PrintWriter(globals.console().out(), false, StandardCharsets.UTF_8));
        ErrorReporter reports = new ErrorReporter(globals);
        line.setExecutionStrategy(new VerbExecution());
        line.setExecutionExceptionHandler(reports);
        line.setParameterExceptionHandler(reports);
        int exit = line.execute(args);
        if (exit != 0 && !globals.isReported() && !globals.origin().isEmpty()) {
            reports.report(new Failure(codeOf(exit), "ended with exit code " + exit));
        }
        return exit;
    }

    /** Says why a command line could not even be run, and returns the exit code. */
    public static int fail(Globals globals, Failure failure) {
        return new ErrorReporter(globals).report(failure);
    }

    /** Of a verb whose findings say all, as its exit code does. */
    private static ErrorCode codeOf(int exit) {
        for (ErrorCode code : ErrorCode.values()) {
            if (code.exit() == exit) {
                return code;
            }
        }
        return ErrorCode.FAILED;
    }

    /**
     * The parser of a command line with these arguments. Only what they address is registered:
     * describing all verbs takes longer than most verbs take. On this path no lambda is of a type
     * of picocli's, nor of a class with such a type: it would keep many classes out of the
     * class-data archive, and the jars would have to be opened.
     */
    public static CommandLine commandLine(Globals globals, Deque<String> args) {
        CommandLine line = new CommandLine(Syntax.of(new Raftctl(globals)));
        line.setCommandName("raftctl");
        register(line, Set.of(), args);
        adapt(line);
        line.setExpandAtFiles(false);
        line.registerConverter(Duration.class, new Durations.Converter());
        line.registerConverter(Path.class, new Syntax.PathConverter());
        line.getHelpSectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, new OptionListRenderer());
        line.setHelpSectionMap(line.getHelpSectionMap());
        line.setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF));
        return line;
    }

    /** {@code above}: the names of options with a value that the commands above take. */
    private static void register(CommandLine line, Set<String> above, Deque<String> args) {
        if (line.getCommand() instanceof VerbGroup group) {
            Set<String> valued = new HashSet<>(above);
            for (OptionSpec option : line.getCommandSpec().options()) {
                if (option.arity().max() > 0) {
                    valued.addAll(List.of(option.names()));
                }
            }
            String word = nextWord(args, valued);
            if (word != null && group.has(word)) {
                add(line, group, word, valued, args);
            } else {
                for (String name : group.names()) {
                    add(line, group, name, valued, new ArrayDeque<>());
                }
            }
        }
    }

    /** Takes the next argument that is neither an option nor its value; null when there is none. */
    private static @Nullable String nextWord(Deque<String> args, Set<String> valued) {
        for (String arg = args.poll(); arg != null; arg = args.poll()) {
            if (valued.contains(arg)) {
                args.poll();
            } else if (!arg.startsWith("-")) {
                return arg;
            }
        }
        return null;
    }

    /** Only once all of them are below the root have they the options of every verb. */
    private static void adapt(CommandLine line) {
        if (line.getCommand() instanceof ParserSettings verb) {
            verb.adapt(line.getCommandSpec());
        }
        line.getSubcommands().values().forEach(Raftctl::adapt);
    }

    private static void add(
            CommandLine line,
            VerbGroup group,
            String name,
            Set<String> valued,
            Deque<String> args) {
        CommandLine verb = new CommandLine(Syntax.of(group.create(name)));
        register(verb, valued, args);
        line.addSubcommand(name, verb);
    }
}
