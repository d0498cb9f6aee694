package io.raftctl.cli;

import io.raftctl.cli.config.ClusterContext;
import io.raftctl.output.Output;
import io.raftctl.output.OutputFormat;
import io.raftctl.output.TextStyle;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.ClusterMemory;
import io.raftd.client.api.RaftdClient;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.InvalidInputException;
import io.raftd.text.TerminalText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The global options of one command line, and the services that depend on them: output, cluster
 * clients, progress reports and confirmation prompts. Every verb (subcommand) receives this object.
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

    private static final String DEFAULT_ENDPOINTS = "127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003";
    /** The default timeout of a single request. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration DEFAULT_DIAL_TIMEOUT = Duration.ofSeconds(2);

    private final Console console;
    private final CommandRunner runner;
    private final String origin;
    private final String[] args;
    private final TlsOptions tls;
    private final ContextOption contexts;
    private @Nullable Globals parent;
    private boolean reported;
    private volatile boolean changed;
    private volatile boolean nestedLineChanged;

    private @Nullable String endpoints;
    private @Nullable UUID cluster;
    private @Nullable OutputFormat format;
    private @Nullable Duration timeout;
    private @Nullable Duration dialTimeout;
    private boolean noHeaders;
    private @Nullable Color color;
    private boolean quiet;
    private boolean yes;
    private @Nullable Output output;

    /**
     * Caches what clients have learned about the cluster. All commands of a shell session share the
     * cache.
     */
    private ClusterMemory memory = new ClusterMemory();

    private @Nullable String memoryEndpoints;
    private InterruptNotice interruptNotice = new InterruptNotice();

    Globals(Console console, CommandRunner runner, String... args) {
        this(console, runner, "", args);
    }

    private Globals(Console console, CommandRunner runner, String origin, String... args) {
        this.console = console;
        this.runner = runner;
        this.origin = origin;
        this.args = args;
        contexts = new ContextOption(console);
        tls = new TlsOptions(this);
    }

    void describe(Syntax syntax) {
        syntax.option("-e", "--endpoints")
                .label("HOST:PORT,...")
                .about("nodes to ask; one is enough (RAFTCTL_ENDPOINTS)")
                .inherited()
                .takes(String.class, list -> endpoints = list);

        contexts.describe(syntax);
        syntax.option("-o", "--output")
                .label("FORMAT")
                .about("table, wide, json or jsonl (default table)")
                .inherited()
                .takes(OutputFormat.class, OptionValues::format, as -> format = as);
        syntax.option("-w", "--write-out")
                .label("FORMAT")
                .about("alias for --output (etcdctl compatible)")
                .inherited()
                .takes(OutputFormat.class, OptionValues::format, as -> format = as);
        syntax.option("-y", "--yes")
                .about("do not ask for confirmation")
                .inherited()
                .flag(on -> yes = on);
        syntax.option("-q", "--quiet")
                .about("print no progress or messages, only errors")
                .inherited()
                .flag(on -> quiet = on);
        syntax.option("--timeout")
                .label("DURATION")
                .about("how long to try, such as 2s or 1m (default 5s)")
                .inherited()
                .takes(Duration.class, time -> timeout = time);
        syntax.option("--dial-timeout")
                .label("DURATION")
                .about("connection timeout (default 2s)")
                .inherited()
                .takes(Duration.class, time -> dialTimeout = time);
        syntax.option("--no-headers")
                .about("print tables without headers")
                .inherited()
                .flag(on -> noHeaders = on);
        syntax.option("--color")
                .label("WHEN")
                .about("auto, always or never")
                .inherited()
                .takes(Color.class, OptionValues::color, when -> color = when);
        syntax.option("--cluster")
                .label("CLUSTER-ID")
                .about("refuse to talk to any other cluster")
                .inherited()
                .takes(UUID.class, OptionValues::cluster, id -> cluster = id);
        tls.describe(syntax);
        syntax.option("-h", "--help")
                .about("show this help, or the help of a verb")
                .inherited()
                .help();
    }

    /**
     * Returns the options for a nested command line, such as a line in the shell. The new options
     * default to the values in this object.
     *
     * @param lineOrigin the location of the line, for error messages; may be empty
     */
    Globals nested(Console lineConsole, String lineOrigin, String... words) {
        Globals line = new Globals(lineConsole, runner, lineOrigin, words);
        line.parent = this;
        if (!ContextOption.isAmong(words)) {
            line.contexts.inherit(contexts);
            line.endpoints = endpoints;
            line.cluster = cluster;
            line.tls.inherit(tls);
            line.memoryEndpoints = endpoints;
            line.memory = memory;
        }
        line.interruptNotice = interruptNotice;
        line.format = format;
        line.timeout = timeout;
        line.dialTimeout = dialTimeout;
        line.noHeaders = noHeaders;
        line.color = color;
        line.quiet = quiet;
        line.yes = yes;
        return line;
    }

    /** Returns the location of the command line in a script, or an empty string outside scripts. */
    String origin() {
        return origin;
    }

    /** Returns the words of the command line. */
    public List<String> arguments() {
        return List.of(args);
    }

    /** Returns whether this line belongs to a script that the shell reads from standard input. */
    public boolean isScriptOnStdin() {
        return origin.startsWith("stdin:");
    }

    /**
     * Records that the verb's change has taken effect. A later error, such as a failure to print
     * the result, is then not reported as "nothing changed".
     */
    public void changed() {
        changed = true;
        if (parent != null) {
            parent.nestedLineChanged = true;
        }
    }

    /** Returns whether this line belongs to a script that has changed something. */
    boolean hasScriptChanged() {
        return !origin.isEmpty() && parent != null && parent.nestedLineChanged;
    }

    boolean hasChanged() {
        return changed;
    }

    /** Records that an error message has been printed. */
    void reported() {
        reported = true;
    }

    /** Returns whether an error message has been printed. */
    boolean isReported() {
        return reported;
    }

    /** Returns whether another verb, such as {@code raftctl shell}, runs this command line. */
    public boolean isNested() {
        return parent != null;
    }

    /** Returns the runner of this command line, for verbs that parse or run other verbs. */
    public CommandRunner runner() {
        return runner;
    }

    public Console console() {
        return console;
    }

    /** Returns standard output, set up for the selected format. */
    public Output output() {
        if (output == null) {
            TextStyle style =
                    new TextStyle(format() == OutputFormat.WIDE, !noHeaders, colors("STDOUT"));
            output = new Output(console.out(), format(), style);
        }
        return output;
    }

    /** Returns the selected output format. */
    public OutputFormat format() {
        return or(format, "OUTPUT", OptionValues::format, OutputFormat.TABLE);
    }

    /**
     * Returns whether errors are printed as JSON. This works even if parsing the command line
     * failed.
     */
    boolean wantsJson() {
        if (format != null) {
            return format.isJson();
        }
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
        return switch (or(color, "COLOR", OptionValues::color, Color.AUTO)) {
            case ALWAYS -> true;
            case NEVER -> false;
            case AUTO ->
                console.isTerminal(stream)
                        && console.environment().getOrDefault("NO_COLOR", "").isEmpty();
        };
    }

    /** Returns whether {@code --endpoints} was given. Ignores {@code RAFTCTL_ENDPOINTS}. */
    public boolean hasEndpoints() {
        return endpoints != null;
    }

    /** Returns the addresses of the nodes to contact first. */
    public List<Endpoint> endpoints() {
        ClusterContext source = endpointsSource();
        return source == null ? addresses() : source.addresses();
    }

    /**
     * Returns the context that supplies the endpoints, or null if the endpoints come from
     * elsewhere. A context is a saved set of connection settings for one cluster.
     */
    public @Nullable ClusterContext endpointsSource() {
        return hasEndpoints() || hasAddresses() && !contexts.isExplicit() ? null : context();
    }

    /** Returns the context that applies to this command line, or null. */
    public @Nullable ClusterContext context() {
        try {
            return contexts.select(this);
        } catch (InvalidInputException e) {
            throw Failure.of(e);
        }
    }

    public ContextOption contexts() {
        return contexts;
    }

    /** Makes this command use a context, as if {@code --context} had selected it. */
    public void useContext(ClusterContext context) {
        contexts.set(context);
        memory = new ClusterMemory();
    }

    /**
     * Returns the context's name if the context is marked as production. Otherwise returns null.
     */
    public @Nullable String production() {
        ClusterContext context = context();
        return context != null && context.production() ? context.name() : null;
    }

    /** Returns whether {@code --endpoints} or {@code RAFTCTL_ENDPOINTS} is set. */
    public boolean hasAddresses() {
        return hasEndpoints()
                || !console.environment().getOrDefault("RAFTCTL_ENDPOINTS", "").isEmpty();
    }

    /** Returns the endpoints without regard to contexts. */
    List<Endpoint> addresses() {
        String text = or(endpoints, "ENDPOINTS", value -> value, DEFAULT_ENDPOINTS);
        try {
            return Endpoint.parseList(text);
        } catch (InvalidInputException e) {
            throw Failure.of(e.at(hasEndpoints() ? "--endpoints" : "RAFTCTL_ENDPOINTS"));
        }
    }

    /** Returns the unparsed value of {@code --endpoints}, or null if it was not given. */
    public @Nullable String endpointsOption() {
        return endpoints;
    }

    /** Returns the timeout that the user set, or {@code fallback} if there is none. */
    public Duration timeout(Duration fallback) {
        return or(timeout, "TIMEOUT", OptionValues::duration, fallback);
    }

    /** Creates a client whose timeout defaults to {@code fallback}. */
    public ClusterClient client(Duration fallback) {
        return watchedClient(reach(fallback), known());
    }

    /**
     * Creates a client with this timeout, for a verb whose {@code --timeout} limits something else.
     */
    public ClusterClient clientWithin(Duration limit) {
        return watchedClient(
                new ClientOptions(endpoints(), limit, dialTimeout(), tls.credentials()), known());
    }

    /** Creates a client for transactions, locks and watches. */
    public RaftdClient raftdClient() {
        return RaftdClient.connect(reach(REQUEST_TIMEOUT), cluster(), known());
    }

    private ClusterMemory known() {
        // If a command in the shell names its own endpoints, they may belong to a different
        // cluster. Such a command must not use the shared cache.
        return Objects.equals(endpoints, memoryEndpoints) ? memory : new ClusterMemory();
    }

    /** Creates a client that contacts these addresses instead of the user's endpoints. */
    public ClusterClient clientAt(List<Endpoint> addresses) {
        return watchedClient(
                new ClientOptions(
                        addresses, timeout(REQUEST_TIMEOUT), dialTimeout(), tls.credentials()),
                new ClusterMemory());
    }

    private ClusterClient watchedClient(ClientOptions options, ClusterMemory known) {
        ClusterClient client = new ClusterClient(options, cluster(), known);
        interruptNotice.watch(client, this);
        return client;
    }

    /**
     * Returns the endpoints and timeouts for a client. The timeout defaults to {@code fallback}.
     */
    public ClientOptions reach(Duration fallback) {
        return new ClientOptions(endpoints(), timeout(fallback), dialTimeout(), tls.credentials());
    }

    public TlsOptions tls() {
        return tls;
    }

    /** Returns the id of the required cluster, or null if any cluster is accepted. */
    public @Nullable UUID cluster() {
        return cluster != null ? cluster : variable("CLUSTER", OptionValues::cluster);
    }

    /** Creates a client whose timeout defaults to {@link #REQUEST_TIMEOUT}. */
    public ClusterClient client() {
        return client(REQUEST_TIMEOUT);
    }

    public Duration dialTimeout() {
        return or(dialTimeout, "DIAL_TIMEOUT", OptionValues::duration, DEFAULT_DIAL_TIMEOUT);
    }

    /** Sets the connection timeout of this command, unless the user has chosen one. */
    public void preferDialTimeout(Duration preferred) {
        dialTimeout = or(dialTimeout, "DIAL_TIMEOUT", OptionValues::duration, preferred);
    }

    private <T> T or(@Nullable T flag, String variable, Function<String, T> reader, T fallback) {
        T value = flag != null ? flag : variable(variable, reader);
        return value != null ? value : fallback;
    }

    /** Parses a {@code RAFTCTL_*} variable. Returns null if it is unset or empty. */
    private <T> @Nullable T variable(String variable, Function<String, T> reader) {
        String name = "RAFTCTL_" + variable;
        String text = console.environment().get(name);
        if (text == null || text.isEmpty()) {
            return null;
        }
        try {
            return reader.apply(text);
        } catch (InvalidInputException e) {
            throw Failure.of(e.at(name));
        }
    }

    /** Flushes the output and waits between two polls. Throws a failure if interrupted. */
    public void pause(Duration interval) {
        output().flush();
        LockSupport.parkNanos(interval.toNanos());
        Failure.checkInterrupted();
    }

    /** Prints an informational message to standard error, unless {@code --quiet} is set. */
    public void say(String message) {
        if (!quiet) {
            console.err().println(TerminalText.escape(message));
        }
    }

    /** Creates a progress reporter for a long operation. */
    public ProgressReporter progress() {
        boolean terminal = console.isTerminal("STDERR");
        return new ProgressReporter(
                console.err(), terminal, quiet || !terminal && format().isJson());
    }

    /** Returns whether {@code --yes} was given. */
    public boolean isConfirmed() {
        return yes;
    }

    /**
     * Asks the user to confirm an action, unless {@code --yes} was given. Throws a failure if the
     * user declines or standard input is not a terminal. If the context is marked as production,
     * the user must confirm by typing the context's name.
     *
     * @param question the whole question, such as "Remove n2? Its data can never join again."
     * @param details lines to print before the question
     */
    public void confirm(String question, String... details) {
        if (yes) {
            return;
        }
        if (!console.isTerminal("STDIN")) {
            throw Failure.usage("no terminal to ask for confirmation")
                    .unchanged()
                    .withDetails(List.of(question))
                    .withNext("add --yes to confirm");
        }
        for (String line : details) {
            console.err().println(TerminalText.escape(line));
        }
        String name = production();
        String prompt = name == null
                ? " [y/N] "
                : "\nThe context " + name + " is marked as production. Type its name to confirm: ";
        console.err().print(TerminalText.escape(question) + prompt);
        console.err().flush();
        String answer = answer().strip();
        if (name == null
                ? !answer.toLowerCase(Locale.ROOT).matches("y|yes")
                : !answer.equals(name)) {
            throw new Failure(ErrorCode.FAILED, "not confirmed").unchanged();
        }
    }

    private String answer() {
        try {
            InputStreamReader in = new InputStreamReader(console.in(), StandardCharsets.UTF_8);
            String line = new BufferedReader(in).readLine();
            return line == null ? "" : line;
        } catch (InterruptedIOException e) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted").unchanged();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
