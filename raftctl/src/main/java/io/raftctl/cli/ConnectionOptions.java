package io.raftctl.cli;

import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.NodeFile;
import io.raftd.client.ClusterMemory;
import io.raftd.client.Login;
import io.raftd.protocol.Endpoint;
import io.raftd.text.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The global options that say which cluster a command line talks to, and how. */
public final class ConnectionOptions {
    /** The names of these options, all of which take a value. */
    public static final List<String> NAMES = List.of(
            "-e",
            "--endpoints",
            "--context",
            "--cluster",
            "--tls",
            "--cacert",
            "--cert",
            "--key",
            "--user",
            "--password-file");

    private static final String DEFAULT_ENDPOINTS = "127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003";

    private final Console console;
    private final Invocation invocation;
    private final Variables variables;
    private final ContextOption contexts;
    private final TlsOptions tls;
    private final LoginOptions login;
    private final Option<String> endpoints;
    private final Option<UUID> cluster;

    /** Shared by all commands of a shell session. */
    private ClusterMemory memory = ClusterMemory.strict();

    private @Nullable String memoryEndpoints;

    ConnectionOptions(Syntax syntax, Console console, Invocation invocation) {
        this.console = console;
        this.invocation = invocation;
        variables = new Variables(console);
        endpoints = syntax.text(
                        "-e --endpoints HOST:PORT,...",
                        "nodes to connect to; one is enough (RAFTCTL_ENDPOINTS)")
                .inherited();
        contexts = new ContextOption(syntax, console);
        Syntax trust = syntax.last();
        cluster = trust.option(
                        "--cluster CLUSTER-ID",
                        UUID.class,
                        OptionValues::cluster,
                        "refuse to talk to any other cluster")
                .inherited();
        tls = new TlsOptions(trust, console, invocation, this);
        login = new LoginOptions(trust, console, this);
    }

    /** Takes over the enclosing line's options, but not its cluster if the words name a context. */
    void inherit(ConnectionOptions outer, String... words) {

        if (!ContextOption.isAmong(words)) {
            contexts.inherit(outer.contexts);
            endpoints.inherit(outer.endpoints.get());
            cluster.inherit(outer.cluster.get());
            tls.inherit(outer.tls);
            login.inherit(outer.login);
            memoryEndpoints = outer.endpoints.get();
            memory = outer.memory();
        }
    }

    /** Stops sharing what clients learn with the enclosing line. */
    synchronized void detach() {
        memory = memory().copy();
    }

    /** Returns whether {@code --endpoints} was given. Ignores {@code RAFTCTL_ENDPOINTS}. */
    public boolean hasEndpoints() {
        return endpoints.get() != null;
    }

    /** Returns the addresses of the nodes to contact first. */
    public List<Endpoint> endpoints() {
        ClusterContext source = endpointsSource();
        return source == null ? addresses() : source.addresses();
    }

    /**
     * Returns the endpoints of the cluster to work on. An empty variable is usually a script's
     * mistake, so no request goes to the cluster that would apply without that variable.
     */
    List<Endpoint> target() {

        boolean typed = hasEndpoints() || contexts.isExplicit();
        checkNotEmpty("RAFTCTL_ENDPOINTS", typed);
        checkNotEmpty("RAFTCTL_CONTEXT", hasAddresses() || contexts.isChosenByOption());
        checkNotEmpty("RAFTCTL_CLUSTER", hasCluster());
        ClusterContext source = endpointsSource();
        boolean named = source != null && source.name() != null;
        checkNotEmpty("RAFTCTL_CONFIG", !named && (hasAddresses() || contexts.isChosenByOption()));
        checkNotEmpty("RAFTCTL_NODE_FILES", typed || hasAddresses() || named);
        return endpoints();
    }

    private void checkNotEmpty(String variable, boolean overridden) {
        if (!overridden && "".equals(console.environment().get(variable))) {
            throw Failure.usage(variable + " is set, but empty")
                    .unchanged()
                    .withNext("give it a value, or run: unset " + variable);
        }
    }

    /**
     * Returns the context that supplies the endpoints, or null if the endpoints come from
     * elsewhere.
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
        memory = ClusterMemory.strict();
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
        String text = variables.or(endpoints.get(), "ENDPOINTS", value -> value, DEFAULT_ENDPOINTS);
        try {
            return Endpoint.parseList(text);
        } catch (InvalidInputException e) {
            throw Failure.of(e.at(hasEndpoints() ? "--endpoints" : "RAFTCTL_ENDPOINTS"));
        }
    }

    /** Returns the unparsed value of {@code --endpoints}, or null if it was not given. */
    public @Nullable String endpointsOption() {
        return endpoints.get();
    }

    public TlsOptions tls() {
        return tls;
    }

    public LoginOptions login() {
        return login;
    }

    /** Returns the login that this command line would have with these {@code --endpoints}. */
    public @Nullable Login loginAt(String addresses) {
        ConnectionOptions there = new ConnectionOptions(new Syntax(), console, invocation);
        there.inherit(this);
        there.endpoints.set(addresses);
        return there.login.get();
    }

    /** Returns whether {@code --cluster} was given. Ignores {@code RAFTCTL_CLUSTER}. */
    public boolean hasCluster() {
        return cluster.get() != null;
    }

    /** Returns the id of the required cluster, or null if any cluster is accepted. */
    public @Nullable UUID cluster() {
        return cluster.get() != null
                ? cluster.get()
                : variables.get("CLUSTER", OptionValues::cluster);
    }

    /** Returns what clients have learned about the cluster. */
    public synchronized ClusterMemory memory() {
        // If a command in the shell names its own endpoints, they may belong to a different
        // cluster. Such a command must not use the shared cache.
        if (!Objects.equals(endpoints.get(), memoryEndpoints)) {
            memory = ClusterMemory.strict();
            memoryEndpoints = endpoints.get();
        }
        return memory;
    }

    /** Connects to the cluster of the node whose configuration {@code --config} has named. */
    public void useNodeFile(NodeFile settings, Path path) {
        ClusterContext cluster = settings.context();
        if (cluster == null) {
            throw Failure.usage(path + " does not contain a node address")
                    .withNext("add a 'listen' setting to that file");
        }
        if (contexts().isExplicit()) {
            throw Failure.usage("--config and --context cannot be used together")
                    .withNext("omit one of them");
        }
        useContext(cluster);
    }
}
