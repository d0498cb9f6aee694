package io.raftctl.lab.playground;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftd.client.ClusterClient;
import io.raftd.client.Login;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Starts the nodes of a local cluster and waits for a leader.
 *
 * <p>The nodes stop when this process exits, unless {@link #detach} was called. A shutdown hook
 * stops them on a normal exit. A {@link NodeReaper} stops them if this process is killed.
 */
public final class NodeLauncher {
    /**
     * The settings for starting nodes.
     *
     * @param daemon the path of raftd's launcher script
     * @param timeout how long to wait for a leader that serves requests
     * @param extensible whether the timeout starts again while a node loads its data
     * @param progress receives progress messages
     * @param options extra raftd options by node id
     * @param joiningNodes the ids of nodes that skip the bootstrap and join the cluster later
     */
    public record Settings(
            Path daemon,
            Duration timeout,
            boolean extensible,
            Consumer<String> progress,
            Map<String, List<String>> options,
            Set<String> joiningNodes) {
        public Settings(Path daemon, Duration timeout, Consumer<String> progress) {
            this(daemon, timeout, false, progress, Map.of(), Set.of());
        }

        Process start(LocalNode node, Playground playground) {
            List<LocalNode> initialVoters = playground.nodes().stream()
                    .filter(each -> !joiningNodes.contains(each.id()))
                    .toList();
            List<String> words = new ArrayList<>();
            if (joiningNodes.contains(node.id())) {
                words.add("--join");
                words.add(String.join(
                        ",", initialVoters.stream().map(LocalNode::address).toList()));
            } else {
                words.add("--bootstrap");
                words.add(initialVoters.stream()
                        .map(each -> each.id() + "=" + each.address())
                        .collect(Collectors.joining(",")));
            }
            Path tls = playground.tlsDirectory(node.id());
            if (tls != null) {
                words.add("--tls=" + tls);
            }
            words.addAll(options.getOrDefault(node.id(), List.of()));
            return node.start(daemon, words);
        }
    }

    private static final Duration ATTEMPT = Duration.ofSeconds(1);

    private final Playground playground;
    private final List<LocalNode> nodes;
    private final Settings settings;
    private final NodeReaper reaper;
    private final Thread hook = new Thread(this::stopAtExit, "stop nodes");

    private NodeLauncher(Playground playground, List<LocalNode> nodes, Settings settings) {
        this.playground = playground;
        this.nodes = nodes;
        this.settings = settings;
        this.reaper = NodeReaper.of(playground.dir(), nodes);
    }

    static NodeLauncher start(
            Playground playground,
            List<LocalNode> nodes,
            Settings settings,
            @Nullable Login login) {
        NodeLauncher launcher = new NodeLauncher(playground, nodes, settings);
        Runtime.getRuntime().addShutdownHook(launcher.hook);
        try {
            launcher.awaitLeader(launcher.startAll(), login);
            return launcher;
        } catch (RuntimeException e) {
            launcher.stopNow();
            throw e;
        }
    }

    /** Stops the nodes now instead of at exit, even if this thread has been interrupted. */
    private void stopNow() {
        Runtime.getRuntime().removeShutdownHook(hook);
        boolean interrupted = Thread.interrupted();
        stop();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<LocalNode, Process> startAll() {
        settings.progress().accept(startMessage(nodes));
        Map<LocalNode, Process> processes = new LinkedHashMap<>();
        for (LocalNode node : nodes) {

            processes.put(node, settings.start(node, playground));
        }
        return processes;
    }

    /** Returns a line such as "Starting n1, n2 and n3 on 127.0.0.1:7001 to 7003". */
    static String startMessage(List<LocalNode> nodes) {
        PortLayout layout = new PortLayout(nodes.stream().map(LocalNode::port).toList());
        return "Starting " + Phrases.and(nodes.stream().map(LocalNode::id).toList())
                + " on 127.0.0.1:" + layout;
    }

    private void awaitLeader(Map<LocalNode, Process> processes, @Nullable Login login) {
        StartDeadline deadline = new StartDeadline(settings, processes);

        try (ClusterClient client = new ClusterClient(playground.reach(ATTEMPT, login))) {
            Outcome outcome = client.barrier();
            while (!outcome.ok()) {
                processes.forEach((node, process) -> {
                    if (!process.isAlive()) {
                        throw node.failed(process);
                    }
                });
                if (outcome.code() == ErrorCode.INTERRUPTED) {
                    throw interrupted();
                }
                if (outcome.code() == ErrorCode.DENIED) {
                    throw Failure.of(outcome);
                }
                if (deadline.isOver()) {
                    throw new PlaygroundException(
                            ErrorCode.WAIT_TIMED_OUT,
                            "the cluster is not ready after "
                                    + Phrases.duration(settings.timeout().toMillis()),
                            List.of(outcome.message()),
                            "try again with a longer --timeout");
                }
                outcome = client.barrier();
            }
        }
    }

    /** Lets the nodes outlive this process. */
    public void detach() {
        Runtime.getRuntime().removeShutdownHook(hook);
        reaper.dismiss();
    }

    private static PlaygroundException interrupted() {
        return new PlaygroundException(ErrorCode.INTERRUPTED, "interrupted");
    }

    /**
     * Blocks until another command shuts down the local cluster. If this thread is interrupted, the
     * method stops the nodes and throws an exception. If a signal terminates the process, the
     * method never returns.
     */
    public void awaitDown() {
        Path dir = playground.dir();
        try (WatchService watch = dir.getFileSystem().newWatchService()) {
            WatchKey key = dir.register(watch, StandardWatchEventKinds.ENTRY_DELETE);
            while (Files.exists(playground.running()) && key.isValid()) {
                watch.take().reset();
            }
        } catch (IOException e) {
            throw PlaygroundException.cannot("watch", dir, e);
        } catch (InterruptedException e) {
            stopNow();
            throw interrupted();
        }
    }

    /**
     * Stops the nodes from the shutdown hook. A failure is caught so that no stack trace is
     * printed.
     */
    private void stopAtExit() {
        try {
            stop();
        } catch (CodedException e) {
            settings.progress().accept(String.valueOf(e.getMessage()));
        }
    }

    private void stop() {
        for (LocalNode node : nodes) {
            if (node.stop()) {
                settings.progress().accept("Stopped " + node.id());
            }
        }
        try {
            playground.markDownIfAllStopped();
        } catch (IOException e) {
            throw PlaygroundException.cannot("delete", playground.running(), e);
        } finally {
            reaper.dismiss();
        }
    }
}
