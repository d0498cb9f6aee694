package io.raftctl.lab.bench;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.lab.playground.LocalNode;
import io.raftctl.lab.playground.NodeLauncher;
import io.raftctl.lab.playground.Playground;
import io.raftctl.lab.playground.PlaygroundCommand;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.NodeReply;
import io.raftd.files.FileProblem;
import io.raftd.names.NodeRole;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Phrases;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A temporary three-node cluster on free local ports, for benchmarks that kill or restart nodes.
 * Closing the cluster stops the nodes and deletes their data.
 *
 * <p>On Ctrl-C or a similar signal, the thread that started the cluster is interrupted, so that it
 * can clean up.
 */
final class BenchCluster implements Closeable {
    /** The advice that the user gets if the temporary cluster fails or is too slow. */
    static final String RETRY = "check this machine's load, memory and disk, then try again";

    private static final Duration UP_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofMillis(5);
    private static final int NODES = 3;

    private static final Request QUERY =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    private final Playground playground;
    private final NodeLauncher launch;
    private final NodeLauncher.Settings settings;
    private final Interrupts interrupts;
    private final ClientOptions reach;
    private final ClusterClient client;

    private BenchCluster(
            Playground playground,
            NodeLauncher launch,
            NodeLauncher.Settings settings,
            Interrupts interrupts) {
        this.interrupts = interrupts;
        this.playground = playground;
        this.launch = launch;
        this.settings = settings;
        List<Endpoint> endpoints = Endpoint.parseList(playground.endpoints());
        this.reach = new ClientOptions(endpoints, Globals.REQUEST_TIMEOUT, POLL_TIMEOUT);
        this.client = new ClusterClient(reach);
    }

    /**
     * Starts a cluster and waits until its leader serves requests.
     *
     * @param parent the parent of the data directory, or null for the system's temporary directory
     */
    static BenchCluster start(Globals globals, @Nullable Path parent) {
        NodeLauncher.Settings settings =
                new NodeLauncher.Settings(PlaygroundCommand.daemon(), UP_TIMEOUT, globals::say);
        Path dir = Playground.temporaryDirectory(parent, "raftctl-bench");
        Interrupts interrupts = Interrupts.ofThisThread();
        try {
            NodeLauncher launch = Playground.up(
                            dir, PlaygroundCommand.plan(NODES, "auto"), settings)
                    .orElseThrow();
            return new BenchCluster(Playground.in(dir), launch, settings, interrupts);
        } catch (RuntimeException e) {
            interrupts.close();
            Playground.discard(dir, false);
            throw e;
        }
    }

    ClientOptions reach() {
        return reach;
    }

    ClusterClient client() {
        return client;
    }

    List<LocalNode> nodes() {
        return playground.nodes();
    }

    /** Waits for a leader and returns it. If several nodes claim to lead, the highest term wins. */
    LocalNode leader() {
        Status[] found = {Status.getDefaultInstance()};
        await(UP_TIMEOUT, "the test cluster has no leader", () -> {
            for (NodeReply reply : client.askAll(QUERY, POLL_TIMEOUT)) {
                Status status = reply.outcome().response().getStatus();
                if (NodeRole.LEADER.is(status.getRole()) && status.getTerm() > found[0].getTerm()) {
                    found[0] = status;
                }
            }
            return found[0].getTerm() > 0;
        });
        return playground.node(found[0].getNode());
    }

    /** Waits until there is a leader and every node has applied all committed entries. */
    void awaitCaughtUp() {
        await(UP_TIMEOUT, "the test nodes have not caught up", () -> {
            List<Status> all = client.askAll(QUERY, POLL_TIMEOUT).stream()
                    .filter(reply -> reply.outcome().ok())
                    .map(reply -> reply.outcome().response().getStatus())
                    .toList();
            long committed =
                    all.stream().mapToLong(Status::getCommitIndex).max().orElse(0);
            return all.size() == NODES
                    && all.stream().anyMatch(status -> NodeRole.LEADER.is(status.getRole()))
                    && all.stream().allMatch(status -> status.getAppliedIndex() >= committed);
        });
    }

    /** Sends SIGKILL without waiting for the process to exit. */
    static void sendKill(ProcessHandle process) {
        process.destroyForcibly();
    }

    /** Returns the process of a running node. */
    static ProcessHandle process(LocalNode node) {
        Long pid = node.pid();
        return ProcessHandle.of(pid == null ? -1 : pid)
                .orElseThrow(() -> new Failure(
                                ErrorCode.FAILED, "test node " + node.id() + " has exited")
                        .withNext(RETRY));
    }

    /** Kills a node if it is still running, and waits for it to exit. */
    void kill(LocalNode node) {
        playground.kill(node);
    }

    void start(LocalNode node) {
        playground.start(node, settings);
    }

    void pause(LocalNode node, boolean paused) {
        playground.pause(node, paused);
    }

    /** Returns a node's resident memory in KiB. */
    static long residentKiB(LocalNode node) {
        return residentKiB(Path.of("/proc/" + process(node).pid() + "/status"));
    }

    /** Reads the resident memory in KiB from the status file of a process. */
    static long residentKiB(Path status) {
        try {
            for (String line : Files.readAllLines(status)) {
                if (line.startsWith("VmRSS:")) {
                    return Long.parseLong(line.replaceAll("\\D", ""));
                }
            }
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot read " + status + ": " + FileProblem.reason(e))
                    .withNext("run this benchmark on Linux, with /proc mounted");
        }
        throw new Failure(ErrorCode.FAILED, status + " has no VmRSS").withNext(RETRY);
    }

    /** Waits for the condition. Fails with the message {@code failure} after the timeout. */
    static void await(Duration timeout, String failure, BooleanSupplier condition) {
        if (!Deadline.after(timeout).await(INTERVAL, condition)) {
            throw new Failure(
                            ErrorCode.WAIT_TIMED_OUT,
                            failure + " after " + Phrases.duration(timeout.toMillis()))
                    .withNext(RETRY);
        }
    }

    /** Cleans up completely, even if the thread has been interrupted. */
    @Override
    public void close() {
        interrupts.close();
        client.close();
        launch.detach();
        Playground.discard(playground.dir(), false);
    }
}
