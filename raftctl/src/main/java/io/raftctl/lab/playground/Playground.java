package io.raftctl.lab.playground;

import static io.raftctl.lab.playground.PlaygroundException.refused;

import io.raftctl.access.tls.CaDirectory;
import io.raftctl.cli.Deadline;
import io.raftctl.cli.TlsOptions;
import io.raftctl.cli.process.Host;
import io.raftctl.lab.playground.LocalNode.State;
import io.raftd.client.ClientOptions;
import io.raftd.client.Login;
import io.raftd.files.FileProblem;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.HostPort;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;
import io.raftd.tls.TlsFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of raftd processes on this machine, with all its files in one directory. This class
 * creates and destroys the cluster, and starts and stops its nodes.
 */
public final class Playground {
    private static final Duration SIGNAL_TIME = Duration.ofSeconds(5);
    private static final Duration LOCK_TIME = Duration.ofSeconds(60);

    private static final FileAttribute<?> PRIVATE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path dir;
    private final List<LocalNode> nodes;

    private Playground(Path dir, PortLayout layout) {
        this.dir = dir;
        List<LocalNode> all = new ArrayList<>();
        for (int port : layout.ports()) {
            String id = "n" + (all.size() + 1);
            all.add(new LocalNode(id, port, dir.resolve(id), layout.ports().size()));
        }
        this.nodes = List.copyOf(all);
    }

    /**
     * Returns whether the directory holds a playground. Fails if the directory holds unrelated
     * files and no playground.
     */
    public static boolean exists(Path dir) {
        if (PortLayout.isIn(dir)) {
            return true;
        }
        try (Stream<Path> entries = Files.list(dir)) {
            if (entries.allMatch(
                    entry -> entry.endsWith("lock") && entry.toFile().length() == 0)) {
                return false;
            }
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw PlaygroundException.cannot("read", dir, e);
        }
        throw refused(
                dir + " is not empty, and does not contain a playground",
                "choose a new or empty directory with --dir");
    }

    /** Opens the playground in the directory, or fails with {@code NOT_FOUND}. */
    public static Playground in(Path dir) {
        if (!exists(dir)) {
            throw new PlaygroundException(
                    ErrorCode.NOT_FOUND,
                    "no playground in " + dir,
                    "specify the playground's directory with --dir",
                    "or start one: " + command(dir, "--detach"));
        }
        return at(dir, PortLayout.read(dir));
    }

    /** Returns the user's playground that runs a node at this address, if there is one. */
    public static Optional<Playground> serving(String address) {
        return Host.LOCAL.processesWith("--listen", address, "--data").stream()
                .flatMap(pid -> Host.LOCAL.commandLine(pid).stream()
                        .dropWhile(word -> !word.equals("--data"))
                        .skip(1)
                        .limit(1))
                .map(data -> Path.of(data, "..", "..").normalize())
                .filter(dir -> dir.isAbsolute() && PortLayout.isIn(dir) && Files.isWritable(dir))
                .findFirst()
                .map(Playground::in);
    }

    private static Playground at(Path dir, PortLayout layout) {
        try {
            return new Playground(dir.toRealPath(), layout);
        } catch (IOException e) {
            throw PlaygroundException.cannot("read", dir, e);
        }
    }

    /**
     * Creates the playground if necessary, starts its stopped nodes, and waits for a leader.
     *
     * <p>Fails if a port is in use, if the directory holds unrelated files, or if an existing
     * playground has a different node count or different ports. Any failure stops the nodes that
     * this call started.
     *
     * @return the launcher of the started nodes, or empty if all nodes were already running
     */
    public static Optional<NodeLauncher> up(
            Path dir, RequestedLayout plan, NodeLauncher.Settings settings) {
        return up(dir, plan, settings, false, null);
    }

    /**
     * Starts the playground. If {@code tls} is true and the playground has no certificates yet,
     * creates them first.
     */
    static Optional<NodeLauncher> up(
            Path dir,
            RequestedLayout plan,
            NodeLauncher.Settings settings,
            boolean tls,
            @Nullable Login login) {
        PortLayout fresh = exists(dir) ? null : plan.choose();
        try {
            Files.createDirectories(dir, PRIVATE);
        } catch (IOException e) {
            throw PlaygroundException.cannot("create", dir, e);
        }
        return locked(dir, () -> {
            PortLayout layout =
                    fresh == null || PortLayout.isIn(dir) ? PortLayout.read(dir) : fresh;
            Playground playground = at(dir, layout);
            if (!plan.allows(layout)) {
                throw plan.mismatch(dir, layout, playground.processes());
            }
            List<LocalNode> stopped = playground.nodes.stream()
                    .filter(node -> !settings.joiningNodes().contains(node.id()))
                    .filter(node -> node.state() == State.STOPPED)
                    .toList();
            boolean securing = tls && Files.notExists(playground.ca().path());
            if (securing && stopped.size() < playground.nodes.size()) {
                throw refused(
                        "the playground in " + dir + " is already running without TLS",
                        "stop it first: " + playground.command("down"));
            }
            if (stopped.isEmpty()) {
                return Optional.empty();
            }
            stopped.forEach(node -> RequestedLayout.checkFree(node.port()));
            layout.write(dir);
            if (securing) {
                playground
                        .ca()
                        .create(
                                playground.nodes.stream()
                                        .collect(Collectors.toMap(
                                                LocalNode::id,
                                                node -> Endpoint.parse(node.address()))),
                                List.of());
            }
            Files.write(playground.running(), new byte[0]);
            return Optional.of(NodeLauncher.start(playground, stopped, settings, login));
        });
    }

    private String processes() {
        return nodes.stream()
                .map(node -> node.id()
                        + (node.pid() == null ? " is stopped" : " is process " + node.pid()))
                .collect(Collectors.joining(", "));
    }

    /** Returns a command for the user to type, with the {@code --dir} of this playground. */
    public String command(String words) {
        return command(dir, words);
    }

    /** Returns {@code raftctl playground WORDS --dir DIR}, quoted for a shell. */
    public static String command(Path dir, String words) {
        return "raftctl playground " + words + " --dir " + ShellWord.of(dir.toString());
    }

    /** Returns the directory of the certificates, which exists only in a playground with TLS. */
    private CaDirectory ca() {
        return new CaDirectory(dir.resolve("tls"), CaDirectory.DEFAULT_DAYS);
    }

    /**
     * Returns the certificate directory of a node or client, or null if the playground does not use
     * TLS.
     */
    @Nullable
    Path tlsDirectory(String name) {
        return Files.exists(ca().path()) ? ca().holder(name) : null;
    }

    /** Returns the options with which a client reaches all nodes. */
    ClientOptions reach(Duration timeout, @Nullable Login login) {
        Path admin = tlsDirectory(CaDirectory.ADMIN);
        return new ClientOptions(
                Endpoint.parseList(endpoints()),
                timeout,
                timeout,
                admin == null ? null : TlsOptions.load(TlsFiles.in(admin)),
                login);
    }

    public Path dir() {
        return dir;
    }

    public List<LocalNode> nodes() {
        return nodes;
    }

    /** Returns the node with the given id or address, or fails with {@code NOT_FOUND}. */
    public LocalNode node(String name) {
        return nodes.stream()
                .filter(node -> node.id().equalsIgnoreCase(name.strip())
                        || HostPort.same(node.address(), name.strip()))
                .findFirst()
                .orElseThrow(() -> new PlaygroundException(
                        ErrorCode.NOT_FOUND,
                        "no node '" + name + "' in " + dir,
                        Phrases.or(nodes.stream().map(LocalNode::id).toList())));
    }

    /** Returns the nodes' addresses in the format of {@code --endpoints}. */
    public String endpoints() {
        return nodes.stream().map(LocalNode::address).collect(Collectors.joining(","));
    }

    /**
     * Returns the path of the file that marks the playground as running. {@link #up} creates the
     * file, and {@link #down} deletes it once all nodes are stopped.
     */
    Path running() {
        return dir.resolve("running");
    }

    /** Stops the nodes gracefully. Returns false if none was running. */
    public boolean down(List<LocalNode> some) {
        return locked(() -> {
            boolean changed = false;
            for (LocalNode node : some) {
                changed |= node.stop();
            }
            markDownIfAllStopped();
            return changed;
        });
    }

    void markDownIfAllStopped() throws IOException {
        if (nodes.stream().allMatch(node -> node.state() == State.STOPPED)) {
            Files.deleteIfExists(running());
        }
    }

    /** Kills a node. Returns false if it was not running. */
    public boolean kill(LocalNode node) {
        return locked(node::kill);
    }

    /** Starts a node and waits until it is ready. Returns false if it was already running. */
    public boolean start(LocalNode node, NodeLauncher.Settings settings) {
        return locked(() -> {
            if (node.state() != State.STOPPED) {
                return false;
            }
            RequestedLayout.checkFree(node.port());
            Process process = settings.start(node, this);
            boolean ended = new StartDeadline(settings, Map.of(node, process))
                    .await(() -> node.isReady() || !process.isAlive());
            if (!process.isAlive()) {
                throw node.failed(process);
            }
            if (!ended) {
                throw new PlaygroundException(
                        ErrorCode.WAIT_TIMED_OUT,
                        node.id() + " is not ready after "
                                + Phrases.duration(settings.timeout().toMillis()),
                        "read its log: " + node.logFile());
            }
            return true;
        });
    }

    /** Returns a node's process id, or fails if the node is stopped. */
    long requirePid(LocalNode node) {
        Long pid = node.pid();
        if (pid == null) {
            throw refused(node.id() + " is stopped", command("start " + node.id()));
        }
        return pid;
    }

    /** Pauses or resumes a node. Returns false if the node was already in the requested state. */
    public boolean pause(LocalNode node, boolean paused) {
        return locked(() -> {
            State wanted = paused ? State.PAUSED : State.RUNNING;
            long pid = requirePid(node);
            if (node.state() == wanted) {
                return false;
            }
            Host.LOCAL.signal(paused ? "STOP" : "CONT", pid);
            if (!Deadline.after(SIGNAL_TIME).await(() -> node.state() == wanted)) {
                throw new PlaygroundException(
                        ErrorCode.FAILED,
                        node.id() + " did not respond to " + (paused ? "SIGSTOP" : "SIGCONT"),
                        command("status"));
            }
            return true;
        });
    }

    /**
     * Creates a directory in {@code parent}. If {@code parent} is null, uses the system's temporary
     * directory.
     */
    public static Path temporaryDirectory(@Nullable Path parent, String prefix) {
        Path base = parent == null ? Path.of(System.getProperty("java.io.tmpdir")) : parent;
        try {
            return Files.createTempDirectory(
                    Files.isDirectory(base) ? base : Files.createDirectories(base), prefix);
        } catch (IOException e) {
            throw PlaygroundException.cannot("create a directory in", base, e);
        }
    }

    /** Removes a temporary playground, even if its start failed or this thread was interrupted. */
    public static void discard(Path dir, boolean keepDirectory) {
        boolean interrupted = Thread.interrupted();
        try {
            if (PortLayout.isIn(dir)) {
                in(dir).clear();
            }
            if (!keepDirectory && Files.isDirectory(dir)) {
                Files.deleteIfExists(dir.resolve("lock"));
                deleteDirectory(dir);
            }
        } catch (IOException e) {
            throw PlaygroundException.cannot("delete", dir, e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Stops all nodes and deletes the playground's files and its directory. */
    public void destroy() {
        clear();
        deleteDirectory(dir);
    }

    private void clear() {
        down(nodes);
        locked(() -> {
            for (LocalNode node : nodes) {
                delete(node.dir());
            }
            delete(ca().path());
            Files.deleteIfExists(running());
            Files.deleteIfExists(dir.resolve("lock"));
            Files.delete(dir.resolve(PortLayout.FILE));
            return true;
        });
    }

    private static void deleteDirectory(Path dir) {
        try {
            Files.delete(dir);
        } catch (IOException e) {
            throw new PlaygroundException(
                    ErrorCode.PARTLY_DONE,
                    "the playground was deleted, but " + dir + " could not be removed: "
                            + FileProblem.reason(e),
                    "ls -la " + ShellWord.of(dir.toString()));
        }
    }

    private static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> paths = Files.walk(tree)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private interface Work<T> {
        T run() throws IOException;
    }

    private <T> T locked(Work<T> work) {
        return locked(dir, work);
    }

    /** Runs the work under a file lock, so that only one raftctl at a time controls the nodes. */
    private static <T> T locked(Path dir, Work<T> work) {
        try (FileChannel channel = FileChannel.open(
                dir.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!Deadline.after(LOCK_TIME).await(() -> isLocked(channel))) {
                throw refused(
                        "another raftctl is starting or stopping nodes in " + dir,
                        "try again when it has finished");
            }
            return work.run();
        } catch (IOException e) {
            throw PlaygroundException.cannot("write to", dir, e);
        }
    }

    private static boolean isLocked(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        } catch (IOException e) {
            throw PlaygroundException.failed("cannot lock the playground", e);
        }
    }
}
