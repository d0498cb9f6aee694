package io.raftctl.e2e;

import io.raftctl.playground.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that runs real raftd processes, each with its own port and directory. After
 * each test it kills the processes and deletes their files. If the test failed, it first prints
 * their stderr.
 */
public final class LaunchedDaemons
        implements ProcessCluster, BeforeEachCallback, AfterEachCallback {
    private static final int MAX_DAEMONS = 7;

    /** The first port to use, from {@code -Dcluster.port=N}. If null, any free ports are used. */
    private static final @Nullable Integer PORT = Integer.getInteger("cluster.port");

    private static final AtomicInteger TAKEN = new AtomicInteger();

    private final Path checkout;
    private final List<String> options;
    private final Map<String, LaunchedDaemon> all = new LinkedHashMap<>();
    private List<Integer> ports = List.of();
    private @Nullable Path directory;

    /** Passes {@code options} to every daemon. */
    public LaunchedDaemons(String... options) {
        this(Launchers.ROOT, options);
    }

    /** Runs the raftd of another checkout. {@link LaunchedDaemon#use} overrides this per daemon. */
    public LaunchedDaemons(Path checkout, String... options) {
        this.checkout = checkout;
        this.options = List.of(options);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        directory = Files.createTempDirectory("daemons");
        ports = PORT == null ? LoopbackPorts.free(MAX_DAEMONS) : next(PORT);
    }

    private static List<Integer> next(int first) {
        int port = first + TAKEN.getAndAdd(MAX_DAEMONS);
        return IntStream.range(port, port + MAX_DAEMONS).boxed().toList();
    }

    /** Bootstraps a cluster of n1, n2 and so on, and waits until every daemon is ready. */
    public void bootstrap(int count) {
        bootstrap(count, daemon -> {});
    }

    /** Bootstraps a cluster of nodes with these ids, and waits until every daemon is ready. */
    public void bootstrap(List<String> ids) {
        Map<String, String> addresses = new LinkedHashMap<>();
        ids.forEach(id -> addresses.put(id, "127.0.0.1:" + ports.get(addresses.size())));
        List<String> arguments = new ArrayList<>(options);
        arguments.add("--bootstrap");
        arguments.add(ids.stream()
                .map(id -> id + "=" + addresses.get(id))
                .collect(Collectors.joining(",")));
        addresses.forEach((id, address) -> {
            LaunchedDaemon daemon = new LaunchedDaemon(id, address, directory(id), arguments);
            daemon.use(checkout);
            all.put(id, daemon);
            daemon.launch();
        });
        all.values().forEach(LaunchedDaemon::awaitReady);
    }

    /** Returns the value of {@code --bootstrap} for a cluster of this size. */
    String bootstrapList(int count) {
        return ports.subList(0, count).stream()
                .map(port -> "n" + (1 + ports.indexOf(port)) + "=127.0.0.1:" + port)
                .collect(Collectors.joining(","));
    }

    void bootstrap(int count, Consumer<LaunchedDaemon> beforeStart) {
        for (int i = 1; i <= count; i++) {
            LaunchedDaemon daemon = add("n" + i, "--bootstrap", bootstrapList(count));
            beforeStart.accept(daemon);
            daemon.launch();
        }
        all.values().forEach(LaunchedDaemon::awaitReady);
    }

    /** Starts a joining node, which waits to be added to the cluster. */
    public LaunchedDaemon join(String id) {
        return join(id, checkout);
    }

    /** Starts a joining node with the raftd of another checkout. */
    public LaunchedDaemon join(String id, Path other) {
        LaunchedDaemon joined = add(id, "--join", endpoints());
        joined.use(other);
        joined.start();
        return joined;
    }

    /**
     * Gives a stopped daemon a new address. {@code port} is not a port number but a position in
     * {@link #ports}, counted from 1.
     */
    LaunchedDaemon move(String id, int port) {
        LaunchedDaemon moved = get(id).at("127.0.0.1:" + ports.get(port - 1));
        all.put(id, moved);
        return moved;
    }

    /** Returns the directory for a daemon's files. It need not exist before the daemon starts. */
    public Path directory(String id) {
        if (directory == null) {
            throw new IllegalStateException("no test is running");
        }
        return directory.resolve(id);
    }

    /** Registers a daemon without starting it. */
    LaunchedDaemon add(String id, String... clusterOptions) {
        String address = "127.0.0.1:" + ports.get(Integer.parseInt(id.substring(1)) - 1);
        List<String> arguments = new ArrayList<>(List.of(clusterOptions));
        arguments.addAll(options);
        LaunchedDaemon daemon = new LaunchedDaemon(id, address, directory(id), arguments);
        daemon.use(checkout);
        all.put(id, daemon);
        return daemon;
    }

    public LaunchedDaemon get(String id) {
        LaunchedDaemon daemon = all.get(id);
        if (daemon == null) {
            throw new IllegalArgumentException("no daemon " + id);
        }
        return daemon;
    }

    /** Returns the addresses of the running daemons. */
    @Override
    public String endpoints() {
        return all.values().stream()
                .filter(LaunchedDaemon::isAlive)
                .map(LaunchedDaemon::address)
                .collect(Collectors.joining(","));
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        all.values().forEach(LaunchedDaemon::kill);
        if (context.getExecutionException().isPresent()) {
            all.forEach((id, daemon) -> System.err.println(id + " said:\n" + daemon.stderr()));
        }
        if (directory != null) {
            delete(directory);
        }
    }

    /** Deletes a directory recursively. */
    public static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
