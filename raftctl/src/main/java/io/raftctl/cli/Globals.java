package io.raftctl.cli;

import io.raftctl.cli.output.Output;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cli.output.TextStyle;
import io.raftd.text.Step;
import io.raftd.text.TerminalText;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/**
 * What every verb receives: the global options of its command line, and the output that they
 * select. It also leads to the connection options, the clients, the prompt and the script state.
 *
 * <p>An option on the command line overrides the matching {@code RAFTCTL_*} environment variable.
 * The variable in turn overrides the default.
 */
public final class Globals {
    /** The values of {@code --color}. */
    enum Color {
        AUTO,
        ALWAYS,
        NEVER
    }

    /** The default timeout of a single request. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(2);

    private final Syntax syntax = new Syntax();
    private final Console console;
    private final Variables variables;
    private final CommandRunner runner;
    private final Invocation invocation;
    private final ConnectionOptions connection;
    private final Confirmation confirmation;
    private final LockFence fence;
    private InterruptNotice interruptNotice = new InterruptNotice();
    private final Option<OutputFormat> format;
    private final Option<Duration> timeout;
    private final Option<Duration> dialTimeout;
    private final Flag noHeaders;
    private final Option<Color> color;
    private final Flag quiet;
    private @Nullable Output output;
    private @Nullable ProgressReporter progress;

    Globals(Console console, CommandRunner runner, String... args) {
        this(console, runner, new Invocation(null, "", null, args));
    }

    private Globals(Console console, CommandRunner runner, Invocation invocation) {
        this.console = console;
        this.runner = runner;
        this.invocation = invocation;
        variables = new Variables(console);
        connection = new ConnectionOptions(syntax, console, invocation);
        format = formatOption("-o --output FORMAT", "table, wide, json or jsonl (default table)");
        formatOption("-w --write-out FORMAT", "alias for --output (etcdctl compatible)")
                .aliasOf(format);
        confirmation = new Confirmation(syntax, console, connection);
        quiet = syntax.flag("-q --quiet", "print only results, warnings and errors")
                .inherited();
        timeout = syntax.duration(
                        "--timeout DURATION", "how long to try, such as 2s or 1m (default 5s)")
                .inherited();
        dialTimeout = syntax.duration("--dial-timeout DURATION", "connection timeout (default 2s)")
                .inherited();
        noHeaders = syntax.flag("--no-headers", "print tables without headers").inherited();
        color = syntax.option("--color WHEN", Color.class, "auto, always or never")
                .inherited();
        fence = new LockFence(console.environment(), connection);
    }

    private Option<OutputFormat> formatOption(String usage, String about) {
        return syntax.option(usage, OutputFormat.class, OptionValues::format, about)
                .inherited();
    }

    void addOptionsTo(CommandSpec root) {
        syntax.addTo(root);
        root.addOption(OptionSpec.builder("-h", "--help")
                .description("show this help, or the help of a command")
                .scopeType(ScopeType.INHERIT)
                .type(boolean.class)
                .usageHelp(true)
                .build());
    }

    /**
     * Returns options whose commands stay with the present cluster, even if a view finds that
     * another one has taken over.
     */
    public Globals pinned() {
        Globals pinned = nested(console(), "", null);
        pinned.connection.detach();
        return pinned;
    }

    /** Returns these options for work that has other streams. */
    public Globals withConsole(Console other) {
        return nested(other, "", null);
    }

    /** Returns these options, with the cluster and the credentials of a context. */
    public Globals inContext(String name) {
        Globals other = nested(console, "", null, "--context", name);
        other.connection.contexts().choose(name);
        return other;
    }

    /** Returns the options of a nested line that has these global options and no others. */
    public Globals withOptions(List<String> options) {
        String[] words = options.toArray(String[]::new);
        Globals line = nested(console, "", null, words);
        CommandSpec spec = CommandSpec.create();
        line.addOptionsTo(spec);
        try {
            new CommandLine(spec).setExpandAtFiles(false).parseArgs(words);
        } catch (CommandLine.ParameterException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
        return line;
    }

    /**
     * Returns the options for a nested command line, such as a line in the shell. The new options
     * default to the values in this object.
     *
     * @param lineOrigin the location of the line, for error messages; may be empty
     */
    Globals nested(
            Console lineConsole,
            String lineOrigin,
            Invocation.@Nullable Listener listener,
            String... words) {
        Globals line = new Globals(
                lineConsole, runner, new Invocation(invocation, lineOrigin, listener, words));
        line.connection.inherit(connection, words);
        if (listener == null) {
            // The --yes of a dashboard answers none of the questions that come up in it.
            line.confirmation.inherit(confirmation);
        }
        line.interruptNotice = interruptNotice;
        line.format.inherit(format.get());
        line.timeout.inherit(timeout.get());
        line.dialTimeout.inherit(dialTimeout.get());
        line.noHeaders.inherit(noHeaders);
        line.color.inherit(color.get());
        line.quiet.inherit(quiet);
        return line;
    }

    /** Returns the runner of this command line, for verbs that parse or run other verbs. */
    public CommandRunner runner() {
        return runner;
    }

    public Machine machine() {
        return runner.machine();
    }

    public Deadline deadline(Duration time) {
        return Deadline.after(machine(), time);
    }

    public Invocation invocation() {
        return invocation;
    }

    public ConnectionOptions connection() {
        return connection;
    }

    public Clients clients() {
        return new Clients(this, interruptNotice);
    }

    public LockFence fence() {
        return fence;
    }

    public Confirmation confirmation() {
        clearProgress();
        return confirmation;
    }

    public Console console() {
        return console;
    }

    /** Returns standard output, set up for the selected format. */
    public Output output() {
        if (output == null) {
            TextStyle style = new TextStyle(
                    format() == OutputFormat.WIDE, !noHeaders.isSet(), colors("STDOUT"));
            output = new Output(console.out(), format(), style);
            output.beforeWriting(this::clearProgress, console.isTerminal("STDOUT"));
            Invocation.Listener listener = invocation.listener();
            if (listener != null) {
                output.observe(listener::printed);
            }
        }
        return output;
    }

    /** Returns the selected output format. */
    public OutputFormat format() {
        return variables.or(format.get(), "OUTPUT", OptionValues::format, OutputFormat.TABLE);
    }

    /**
     * Returns whether errors are printed as JSON. This works even if parsing the command line
     * failed.
     */
    boolean wantsJson() {
        if (format.get() != null) {
            return format.get().isJson();
        }
        String[] args = invocation.arguments().toArray(String[]::new);
        for (int i = 0; i < args.length && !args[i].equals("--"); i++) {
            String option = "(-o|--output|-w|--write-out)";
            String word = args[i].matches(option) && i + 1 < args.length
                    ? args[i] + args[i + 1]
                    : args[i];
            if (word.matches(option + "=?(?i:jsonl?)")) {
                return true;
            }
        }
        return console.environment()
                .getOrDefault("RAFTCTL_OUTPUT", "")
                .strip()
                .matches("(?i)jsonl?");
    }

    /** Returns whether to use colours on a stream, such as {@code STDOUT}. */
    public boolean colors(String stream) {
        if (invocation.listener() != null) {
            return false;
        }
        return switch (variables.or(color.get(), "COLOR", OptionValues::color, Color.AUTO)) {
            case ALWAYS -> true;
            case NEVER -> false;
            case AUTO ->
                console.isTerminal(stream)
                        && console.environment().getOrDefault("NO_COLOR", "").isEmpty();
        };
    }

    /** Returns the timeout that the user set, or {@code fallback} if there is none. */
    public Duration timeout(Duration fallback) {
        return variables.or(timeout.get(), "TIMEOUT", OptionValues::duration, fallback);
    }

    /** Returns whether the user has set a timeout. */
    public boolean hasTimeout() {
        return timeout.get() != null || variables.get("TIMEOUT", OptionValues::duration) != null;
    }

    public Duration dialTimeout() {
        return dialTimeout(DIAL_TIMEOUT);
    }

    /** Sets the connection timeout of this command, unless the user has chosen one. */
    public void preferDialTimeout(Duration preferred) {
        dialTimeout.inherit(dialTimeout(preferred));
    }

    private Duration dialTimeout(Duration fallback) {
        return variables.or(dialTimeout.get(), "DIAL_TIMEOUT", OptionValues::duration, fallback);
    }

    /** Flushes the output and waits between two polls. Throws a failure if interrupted. */
    public void pause(Duration interval) {
        output().flush();
        deadline(interval).sleep();
    }

    /** Prints an informational message to standard error, unless {@code --quiet} is set. */
    public void say(String message) {
        if (!quiet.isSet()) {
            warn(message);
        }
    }

    /**
     * Prints that something is left out, damaged or unprotected. {@code --quiet} hides that only
     * with JSON, because scripts then parse the whole of standard error as the error.
     */
    public void warn(String message) {
        if (!quiet.isSet() || !format().isJson()) {
            clearProgress();
            console.err().println(TerminalText.escape(message));
        }
    }

    /** Suggests a command that the user may have meant, unless the output is JSON. */
    public void hint(Step step) {
        if (!format().isJson()) {
            say(SuggestedCommands.of(this).address(step).toString());
        }
    }

    public ProgressReporter progress() {
        if (progress == null) {
            boolean terminal = console.isTerminal("STDERR");
            Invocation.Listener listener = invocation.listener();
            boolean silent = quiet.isSet()
                    || listener != null && !listener.showsProgress()
                    || !terminal && format().isJson();
            progress = new ProgressReporter(machine(), console.err(), terminal, silent);
            if (terminal) {
                interruptNotice.watch(progress, machine());
            }
        }
        return progress;
    }

    /** Makes space for other output. */
    void clearProgress() {
        if (progress != null) {
            progress.giveWay();
        }
    }
}
