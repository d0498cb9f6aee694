package io.raftctl.cli;

import io.raftctl.output.Output;
import io.raftctl.output.OutputFormat;
import io.raftctl.output.TextStyle;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.ClusterMemory;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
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
import picocli.CommandLine.TypeConversionException;

/**
 * The options of every verb, and what they give it. A flag beats {@code RAFTCTL_*} in the
 * environment, which beats the default.
 */
public final class Globals {
    /** When to colour. */
    enum Color {
        AUTO,
        ALWAYS,
        NEVER
    }

    private static final String DEFAULT_ENDPOINTS = "127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003";
    /** Of a single request. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration DEFAULT_DIAL_TIMEOUT = Duration.ofSeconds(2);

    private final Console console;
    private final CommandRunner runner;
    private final String origin;
    private final String[] args;
    private boolean nested;
    private boolean reported;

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

    /** What the lines of a shell have learnt of the cluster that it began with. */
    private ClusterMemory memory = new ClusterMemory();

    private @Nullable String remembered;
    private InterruptNotice lastWords = new InterruptNotice();

    Globals(Console console, CommandRunner runner, String... args) {
        this(console, runner, "", args);
    }

    private Globals(Console console, CommandRunner runner, String origin, String... args) {
        this.console = console;
        this.runner = runner;
        this.origin = origin;
        this.args = args;
    }

    void describe(Syntax syntax) {
        syntax.option("-e", "--endpoints")
                .label("HOST:PORT,...")
                .about("nodes to ask; any one will do (default " + DEFAULT_ENDPOINTS + ")")
                .inherited()
                .takes(String.class, list -> endpoints = list);
        syntax.option("--cluster")
                .label("CLUSTER-ID")
                .about("talk to this cluster only, whatever the endpoints lead to")
                .inherited()
                .takes(UUID.class, OptionValues::cluster, id -> cluster = id);
        syntax.option("-o", "--output")
                .label("FORMAT")
                .about("table, wide, json or jsonl (default table)")
                .inherited()
                .takes(OutputFormat.class, OptionValues::format, as -> format = as);
        syntax.option("--timeout")
                .label("DURATION")
                .about("how long to try, such as 500ms, 2s or 1m (default 5s; wait and "
                        + "playground up: 60s; where something is caught up with: no limit)")
                .inherited()
                .takes(Duration.class, time -> timeout = time);
        syntax.option("--dial-timeout")
                .label("DURATION")
                .about("how long a connection may take to come about (default 2s)")
                .inherited()
                .takes(Duration.class, time -> dialTimeout = time);
        syntax.option("--no-headers")
                .about("tables without headers")
                .inherited()
                .flag(on -> noHeaders = on);
        syntax.option("--color")
                .label("WHEN")
                .about("auto, always or never (default auto)")
                .inherited()
                .takes(Color.class, OptionValues::color, when -> color = when);
        syntax.option("-q", "--quiet")
                .about("no messages but errors")
                .inherited()
                .flag(on -> quiet = on);
        syntax.option("-y", "--yes")
                .about("do not ask before acting")
                .inherited()
                .flag(on -> yes = on);
        syntax.option("-h", "--help").about("show this help").inherited().help();
        syntax.option("-w", "--write-out")
                .label("FORMAT")
                .about("the same as --output, for hands used to etcdctl")
                .inherited()
                .takes(OutputFormat.class, OptionValues::format, as -> format = as);
    }

    /**
     * Those of one line of a shell that has these: what the line leaves open is as here.
     *
     * @param from where the line stands, for its errors; may be empty
     */
    Globals nested(Console with, String from, String... words) {
        Globals line = new Globals(with, runner, from, words);
        line.nested = true;
        line.endpoints = endpoints;
        line.cluster = cluster;
        line.remembered = endpoints;
        line.memory = memory;
        line.lastWords = lastWords;
        line.format = format;
        line.timeout = timeout;
        line.dialTimeout = dialTimeout;
        line.noHeaders = noHeaders;
        line.color = color;
        line.quiet = quiet;
        line.yes = yes;
        return line;
    }

    /** Where the command line stands, empty when it is the process's own. */
    String origin() {
        return origin;
    }

    /** An error was told. */
    void reported() {
        reported = true;
    }

    /** Whether an error was told. */
    boolean isReported() {
        return reported;
    }

    /** Returns whether another verb, such as the shell, runs this command line. */
    public boolean isNested() {
        return nested;
    }

    /** Returns the runner of this command line, for verbs that parse or run other verbs. */
    public CommandRunner runner() {
        return runner;
    }

    public Console console() {
        return console;
    }

    /** Where data goes. */
    public Output output() {
        if (output == null) {
            TextStyle look =
                    new TextStyle(format() == OutputFormat.WIDE, !noHeaders, colors("STDOUT"));
            output = new Output(console.out(), format(), look);
        }
        return output;
    }

    /** The form of the data. */
    public OutputFormat format() {
        return or(format, "OUTPUT", OptionValues::format, OutputFormat.TABLE);
    }

    /** Whether errors go to a script; asked of command lines that could not be parsed, too. */
    boolean wantsJson() {
        if (format != null) {
            return format.isJson();
        }
        String words = " " + String.join(" ", args) + " ";
        String variable = console.environment().getOrDefault("RAFTCTL_OUTPUT", "");
        return words.matches(".* (-o|--output|-w|--write-out)[= ]?jsonl? .*")
                || variable.startsWith("json");
    }

    /** Whether what goes to the stream, {@code STDOUT} for example, is to have colours. */
    public boolean colors(String stream) {
        return switch (or(color, "COLOR", OptionValues::color, Color.AUTO)) {
            case ALWAYS -> true;
            case NEVER -> false;
            case AUTO ->
                console.isTerminal(stream)
                        && console.environment().getOrDefault("NO_COLOR", "").isEmpty();
        };
    }

    /** Whether the command line itself names nodes to ask. */
    public boolean hasEndpoints() {
        return endpoints != null;
    }

    /** The nodes to ask first. */
    public List<Endpoint> endpoints() {
        String text = or(endpoints, "ENDPOINTS", value -> value, DEFAULT_ENDPOINTS);
        try {
            return Endpoint.parseList(text);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
    }

    /** What stands behind {@code --endpoints} on the command line, or null. */
    public @Nullable String endpointsOption() {
        return endpoints;
    }

    /** How long a verb may try that by default tries for {@code fallback}. */
    public Duration timeout(Duration fallback) {
        return or(timeout, "TIMEOUT", OptionValues::duration, fallback);
    }

    /** For requests that may take so long by default. */
    public ClusterClient client(Duration fallback) {
        // A line of a shell with endpoints of its own means another cluster, or may do so.
        boolean same = Objects.equals(endpoints, remembered);
        ClusterMemory known = same ? memory : new ClusterMemory();
        ClusterClient client = new ClusterClient(reach(fallback), cluster(), known);
        lastWords.of(client, this);
        return client;
    }

    /** How to reach the cluster, for requests that may take so long by default. */
    public ClientOptions reach(Duration fallback) {
        return new ClientOptions(endpoints(), timeout(fallback), dialTimeout());
    }

    /** The only cluster to talk to, or null for the one that the endpoints lead to. */
    public @Nullable UUID cluster() {
        return cluster != null ? cluster : variable("CLUSTER", OptionValues::cluster);
    }

    /** For single requests. */
    public ClusterClient client() {
        return client(REQUEST_TIMEOUT);
    }

    public Duration dialTimeout() {
        return or(dialTimeout, "DIAL_TIMEOUT", OptionValues::duration, DEFAULT_DIAL_TIMEOUT);
    }

    private <T> T or(@Nullable T flag, String variable, Function<String, T> reader, T fallback) {
        T value = flag != null ? flag : variable(variable, reader);
        return value != null ? value : fallback;
    }

    /** What the environment says; null when it says nothing. */
    private <T> @Nullable T variable(String variable, Function<String, T> reader) {
        String name = "RAFTCTL_" + variable;
        String text = console.environment().get(name);
        if (text == null || text.isEmpty()) {
            return null;
        }
        try {
            return reader.apply(text);
        } catch (TypeConversionException e) {
            throw Failure.usage(name + ": " + e.getMessage());
        }
    }

    /**
     * Lets some time pass until a remote system, which announces nothing, is asked again; fails
     * when interrupted.
     */
    public void pause(Duration interval) {
        output().flush();
        LockSupport.parkNanos(interval.toNanos());
        Failure.checkInterrupted();
    }

    /** Tells the operator something that is neither data nor an error. */
    public void say(String message) {
        if (!quiet) {
            console.err().println(message);
        }
    }

    /** For work that takes its time. */
    public ProgressReporter progress() {
        boolean terminal = console.isTerminal("STDERR");
        return new ProgressReporter(
                console.err(), terminal, quiet || !terminal && format().isJson());
    }

    /** Whether the operator agreed on the command line, so that nothing is asked. */
    public boolean isConfirmed() {
        return yes;
    }

    /**
     * Returns once the operator agreed, on the command line or now. What is to be considered is
     * shown before the question.
     */
    public void confirm(String action, String... considered) {
        if (yes) {
            return;
        }
        if (!console.isTerminal("STDIN")) {
            throw Failure.usage(action + " needs --yes where nobody can be asked");
        }
        for (String line : considered) {
            console.err().println(line);
        }
        console.err().print(action + "? [y/N] ");
        console.err().flush();
        if (!answer().strip().toLowerCase(Locale.ROOT).matches("y|yes")) {
            throw new Failure(ErrorCode.FAILED, "not confirmed: nothing done");
        }
    }

    private String answer() {
        try {
            InputStreamReader in = new InputStreamReader(console.in(), StandardCharsets.UTF_8);
            String line = new BufferedReader(in).readLine();
            return line == null ? "" : line;
        } catch (InterruptedIOException e) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted: nothing done");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
