package io.raftctl.shell;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.keys.lock.LockQueue;
import io.raftctl.keys.lock.LockSurvey;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.wire.Item;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Scan;
import io.raftd.text.TerminalText;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The state of one {@code raftctl shell}. The session runs each input line with fresh command
 * objects. It also queries the cluster to build the prompt and the tab completions. These queries
 * have short timeouts and never throw.
 */
final class ShellSession implements Closeable, LiveSuggestions {
    /** How long tab completion may reuse the cached list of cluster members. */
    private static final Duration MAX_VIEW_AGE = Duration.ofSeconds(5);

    /** The first query also has to connect, perhaps with TLS. */
    private static final Duration FIRST_COMPLETION_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration COMPLETION_TIMEOUT = Duration.ofMillis(300);

    private static final int MAX_KEYS = 100;

    private final Globals globals;
    private final @Nullable ClusterContext context;
    private final CommandCompleter completer;
    private volatile Runnable changed = () -> {};
    private @Nullable ClusterViewCache viewCache;
    private @Nullable ClusterClient client;

    /** Completes the lines that have connection options of their own. Holds at most one entry. */
    private final Map<List<String>, ShellSession> elsewhere = new HashMap<>();

    ShellSession(Globals globals) {
        this.globals = globals;
        // Validate the global options once now, instead of failing on every line.
        globals.connection().endpoints();
        context = globals.connection().context();
        globals.dialTimeout();
        globals.connection().login().get();
        globals.timeout(Globals.REQUEST_TIMEOUT);
        globals.format();
        globals.colors("STDOUT");
        completer = new CommandCompleter(globals, this);
    }

    /** Returns the streams and environment of the shell itself. */
    Console console() {
        return globals.console();
    }

    /** Prints an informational message, unless {@code --quiet} is set. */
    void say(String message) {
        globals.say(message);
    }

    /**
     * Runs one line and returns its exit code.
     *
     * @param verbConsole the streams and environment for the line's command
     * @param origin the location of the line, for error messages; may be empty
     */
    int run(Console verbConsole, String origin, List<String> words) {
        return globals.runner()
                .runNested(globals, verbConsole, origin, words.toArray(String[]::new));
    }

    /** Reports an error of the shell itself and returns the exit code. */
    int fail(String origin, Failure failure) {
        return globals.runner().report(globals, origin, failure);
    }

    /**
     * Builds the model of all commands in advance, so that the first completion is fast. Any thread
     * may call this.
     */
    void prepare() {
        completer.root();
    }

    /** Returns whether the words name a verb, such as {@code context list}. */
    boolean isVerb(List<String> words) {
        CommandSpec spec =
                globals.runner().parser(globals.withConsole(console()), words).getCommandSpec();
        for (String word : words) {
            CommandLine verb = spec.subcommands().get(word);
            if (verb == null) {
                return false;
            }
            spec = verb.getCommandSpec();
        }
        return true;
    }

    /** Returns the completions of {@code word}, given the words before it. */
    List<Suggestion> complete(List<String> before, String word) {
        return completer.complete(before, word);
    }

    /**
     * Sets the action to run when {@link #prompt} may have changed. The action may be called on any
     * thread.
     */
    void onChange(Runnable action) {
        changed = action;
    }

    /** Requests a new probe of the cluster and waits up to {@code timeout} for the result. */
    void refresh(Duration timeout) {
        viewCache().refresh();
        viewCache().await(timeout);
    }

    /** Returns the prompt, which shows the last known state of the cluster. */
    String prompt() {
        boolean color = globals.colors("STDOUT");
        return ShellPrompt.label(context, color) + ShellPrompt.of(viewCache().view(), color);
    }

    private synchronized ClusterViewCache viewCache() {
        if (viewCache == null) {
            viewCache = new ClusterViewCache(globals, () -> changed.run());
        }
        return viewCache;
    }

    @Override
    public List<String> members() {
        ClusterView view = viewCache().view(MAX_VIEW_AGE, timeout(viewCache().view() == null));
        return view == null
                ? List.of()
                : view.members().stream()
                        .map(NodeView::name)
                        .filter(NodeId::isValid)
                        .distinct()
                        .toList();
    }

    /** Returns printable keys only. The keys may be stale, which is acceptable for suggestions. */
    @Override
    public List<String> keys(String prefix) {
        Scan scan = Scan.newBuilder()
                .setPrefix(ByteString.copyFromUtf8(prefix))
                .setLimit(MAX_KEYS)
                .setStale(true)
                .build();
        Duration timeout = timeout(client == null);
        Outcome outcome = client().call(
                        Request.newBuilder().setScan(scan).build(), ByteString.EMPTY, timeout);
        List<String> keys = new ArrayList<>();
        for (Item item : outcome.response().getPage().getItemsList()) {
            byte[] key = item.getKey().toByteArray();
            String text = Text.utf8(key);
            if (text != null && text.equals(Text.printable(key))) {
                keys.add(text);
            }
        }
        return keys;
    }

    @Override
    public List<String> contexts() {
        return globals.connection().contexts().names();
    }

    @Override
    public List<String> locks() {
        Duration timeout = timeout(client == null);
        return LockSurvey.take(client(), timeout).locks().stream()
                .map(LockQueue::name)
                .filter(name -> name.equals(TerminalText.escape(name)))
                .toList();
    }

    @Override
    public synchronized LiveSuggestions at(List<String> options) {
        if (options.isEmpty()) {
            return this;
        }
        ShellSession session = elsewhere.get(options);
        if (session == null) {
            elsewhere.values().forEach(ShellSession::close);
            elsewhere.clear();
            Globals line = globals.withOptions(options);
            line.connection().login().neverPrompt();
            session = new ShellSession(line);
            elsewhere.put(List.copyOf(options), session);
        }
        return session;
    }

    private static Duration timeout(boolean first) {
        return first ? FIRST_COMPLETION_TIMEOUT : COMPLETION_TIMEOUT;
    }

    private synchronized ClusterClient client() {
        if (client == null) {
            client = globals.clients().following(Globals.REQUEST_TIMEOUT);
        }
        return client;
    }

    @Override
    public synchronized void close() {
        elsewhere.values().forEach(ShellSession::close);
        if (viewCache != null) {
            viewCache.close();
        }
        if (client != null) {
            client.close();
        }
    }
}
