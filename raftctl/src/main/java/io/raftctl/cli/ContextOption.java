package io.raftctl.cli;

import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.ContextFile;
import io.raftctl.cli.config.NodeFile;
import io.raftd.protocol.Endpoint;
import io.raftd.text.InvalidInputException;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements the global option {@code --context}, and chooses a context if the option is not given.
 * A context is a named set of connection settings for one cluster.
 *
 * <p>If the user gives addresses in {@code --endpoints} or {@code RAFTCTL_ENDPOINTS}, this class
 * chooses a context that lists one of those addresses. This rule has two benefits. First, raftctl
 * recognizes a production cluster even if the user names it only by an address. Second, raftctl
 * does not send the certificate of the user's current (default) context to a different cluster.
 */
public final class ContextOption {
    private static final String NODE_FILES = "/run/raftd/raftctl.toml:/etc/raftd/raftd.toml";

    private final Console console;
    private final Option<String> name;
    private @Nullable ClusterContext given;
    private @Nullable ContextFile file;
    private boolean fileSought;
    private @Nullable ClusterContext installed;
    private boolean nodeSought;

    ContextOption(Syntax syntax, Console console) {
        this.console = console;
        name = syntax.text("--context CONTEXT", "named cluster to use (RAFTCTL_CONTEXT)")
                .inherited();
    }

    /** Selects a context, as {@code --context} does. */
    public void choose(String typed) {
        name.set(typed);
    }

    /** Returns whether the words of an unparsed command line include {@code --context}. */
    static boolean isAmong(String... words) {
        for (int i = 0; i < words.length && !words[i].equals("--"); i++) {
            if (words[i].equals("--context") || words[i].startsWith("--context=")) {
                return true;
            }
        }
        return false;
    }

    /**
     * Copies the contexts that the enclosing shell or dashboard has read, so that a later change to
     * the files cannot redirect commands to another cluster.
     */
    void inherit(ContextOption outer) {
        synchronized (outer) {
            name.inherit(outer.name.get());
            file = outer.file;
            fileSought = outer.fileSought;
            installed = outer.installed;
            nodeSought = outer.nodeSought;
        }
    }

    /** Selects a context on behalf of an option other than {@code --context}. */
    void set(ClusterContext context) {
        given = context;
    }

    /**
     * Returns whether an option on the command line selects a context. Such a context takes
     * precedence over environment variables.
     */
    public boolean isExplicit() {
        return name.get() != null && !name.get().equals(ContextFile.NONE) || given != null;
    }

    /** Works like {@link #isExplicit}, but {@code --context none} counts too. */
    boolean isChosenByOption() {
        return name.get() != null || given != null;
    }

    /** Returns the words of the option, or none if the user did not type it. */
    public List<String> typedWords() {
        return name.get() == null ? List.of() : List.of("--context", name.get());
    }

    /** Returns the user's contexts. */
    public synchronized ContextFile file() {
        if (file == null) {
            Path path = path();
            if (path == null) {
                throw Failure.usage("cannot find your contexts, because HOME is not set")
                        .withNext("export RAFTCTL_CONFIG=FILE");
            }
            file = new ContextFile(path, console.environment().getOrDefault("HOME", "~"));
        }
        return file;
    }

    public synchronized List<String> names() {
        return hasFile() ? file().names() : List.of();
    }

    private @Nullable Path path() {
        String named = console.environment().getOrDefault("RAFTCTL_CONFIG", "");
        Path directory = console.configDirectory();
        return !named.isEmpty()
                ? Path.of(named)
                : directory == null ? null : directory.resolve("config.toml");
    }

    private boolean hasFile() {
        if (!fileSought) {
            Path path = path();
            if (path != null && path.toFile().exists()) {
                file();
            }
            fileSought = true;
        }
        return file != null;
    }

    /**
     * Returns the name of the current context. The name comes from {@code --context}, or else from
     * {@code RAFTCTL_CONTEXT}, or else from the user's file of contexts.
     */
    public synchronized String currentName() {
        String variable = console.environment().getOrDefault("RAFTCTL_CONTEXT", "");
        return name.get() != null
                ? name.get()
                : !variable.isEmpty() ? variable : hasFile() ? file().current() : ContextFile.NONE;
    }

    /** Returns the context that applies to a command line, or null. */
    synchronized @Nullable ClusterContext select(ConnectionOptions connection) {
        if (given != null) {
            return given;
        }
        String current = currentName();
        boolean none = current.equals(ContextFile.NONE);
        if (!none && (name.get() != null || !connection.hasAddresses())) {
            return file().get(current);
        }
        ClusterContext node = installed(connection);
        if (!connection.hasAddresses() || node == null && !hasFile()) {
            return node;
        }
        List<Endpoint> addresses = connection.addresses();
        ClusterContext listing = hasFile() ? listing(addresses, current) : null;
        return listing != null ? listing : node != null && node.listsAny(addresses) ? node : null;
    }

    /**
     * Finds a context that lists one of these addresses. If several contexts match, the first
     * choice is the current context, and the second choice is a context that is marked as
     * production.
     */
    private @Nullable ClusterContext listing(List<Endpoint> addresses, String current) {
        ClusterContext found = null;
        for (ClusterContext context : file().all()) {
            if (context.listsAny(addresses)) {
                if (current.equals(context.name())) {
                    return context;
                }
                found = found == null || context.production() && !found.production()
                        ? context
                        : found;
            }
        }
        return found;
    }

    private @Nullable ClusterContext installed(ConnectionOptions connection) {
        if (!nodeSought) {
            try {
                installed = readNode();
            } catch (InvalidInputException e) {
                // The local node's configuration is invalid, perhaps because someone is editing it.
                // Ignore the error if the user gave addresses, so that those nodes stay reachable.
                if (!connection.hasAddresses()) {
                    throw e;
                }
            }
            nodeSought = true;
        }
        return installed;
    }

    private @Nullable ClusterContext readNode() {
        String paths = console.environment().getOrDefault("RAFTCTL_NODE_FILES", "");
        for (String path : (paths.isEmpty() ? NODE_FILES : paths).split(":", -1)) {
            File candidate = new File(path);
            if (candidate.isFile() && candidate.canRead()) {
                ClusterContext node = new NodeFile(candidate.toPath()).context();
                if (node != null && !node.addresses().isEmpty()) {
                    return node;
                }
            }
        }
        return null;
    }
}
