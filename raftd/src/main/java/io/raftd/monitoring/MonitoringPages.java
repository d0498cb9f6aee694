package io.raftd.monitoring;

import static java.util.Objects.requireNonNull;

import io.raftd.names.NodeRole;
import io.raftd.text.Advice;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a node's metrics and health checks, for the metrics port and for the client port. The
 * paths and their parameters are etcd's.
 *
 * <p>A supervisor restarts a node that fails {@code /livez}. So that check fails only if the event
 * loop is blocked. The check still passes if the cluster has no quorum, if the node has alarms, or
 * if the node is reading its log at startup.
 */
public final class MonitoringPages implements NodeMonitor {
    private static final Logger log = LoggerFactory.getLogger(MonitoringPages.class);
    private static final Duration LOOP_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_QUEUED = 64;
    private static final String SERIALIZABLE = "serializable=true";
    private static final String NO_LEADER = "RAFT NO LEADER";
    private static final Set<String> PATHS = Set.of(
            "/metrics",
            "/health",
            "/livez",
            "/livez/serializable_read",
            "/readyz",
            "/readyz/serializable_read",
            "/readyz/linearizable_read",
            "/readyz/non_learner",
            "/readyz/data_corruption");

    private final Path data;
    private final Executor builder;
    private volatile @Nullable NodeSampler node;
    private volatile @Nullable ReadProbe reads;
    private volatile boolean stopping;

    /** {@code data} is the node's data directory. A thread starts only when it is needed. */
    public MonitoringPages(Path data, ThreadFactory threads) {
        this.data = data;
        builder = new ThreadPoolExecutor(
                0, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(MAX_QUEUED), threads);
    }

    public static Set<String> paths() {
        return PATHS;
    }

    /** Sets how {@code /health} reads. Call this before the node has {@link #started}. */
    public void readWith(ReadProbe probe) {
        reads = probe;
    }

    @Override
    public void started(NodeSampler running) {
        node = running;
    }

    @Override
    public void stopping() {
        stopping = true;
    }

    /** Builds a page on another thread, for a caller that must not wait. */
    public CompletableFuture<Page> buildAsync(String path, List<String> parameters) {
        try {
            return CompletableFuture.supplyAsync(() -> fromSample(path, parameters), builder)
                    .thenCompose(page -> confirmed(page, path, parameters));
        } catch (RejectedExecutionException full) {
            return CompletableFuture.completedFuture(Page.line(429, "too many requests"));
        }
    }

    /**
     * Builds the page of one of the {@link #paths}. Waits for the event loop and for the disk.
     *
     * @param parameters the parts of the query, such as {@code exclude=NOSPACE}
     */
    public Page build(String path, List<String> parameters) {
        return confirmed(fromSample(path, parameters), path, parameters).join();
    }

    /** As in etcd, a node that looks healthy must also read. No thread waits for that read. */
    private CompletableFuture<Page> confirmed(Page page, String path, List<String> parameters) {
        if (!path.equals("/health") || page.status() != 200 || parameters.contains(SERIALIZABLE)) {
            return CompletableFuture.completedFuture(page);
        }
        return requireNonNull(reads)
                .read(READ_TIMEOUT)
                .thenApply(code -> Page.health(
                        switch (code) {
                            case OK -> "";
                            case NO_LEADER, NOT_LEADER -> NO_LEADER;
                            default -> "RANGE ERROR:etcdserver: request timed out";
                        }));
    }

    private Page fromSample(String path, List<String> parameters) {
        NodeSampler running = node;
        if (running == null) {
            return Page.line(path.startsWith("/livez") ? 200 : 503, "starting");
        }
        try {
            NodeSample sample = running.sample(LOOP_TIMEOUT);
            return sample == null
                    ? Page.line(503, "the event loop is blocked")
                    : build(path, parameters, sample);
        } catch (RuntimeException e) {
            log.error(
                    "{}", Advice.of("cannot answer " + path, "report it with this stack trace"), e);
            return Page.line(500, "internal error");
        }
    }

    private Page build(String path, List<String> parameters, NodeSample sample) {
        return switch (path) {
            case "/metrics" -> metrics(sample);
            case "/health" -> health(sample, parameters);
            case "/readyz", "/readyz/linearizable_read" -> {
                boolean needsLeader = !parameters.contains("exclude=linearizable_read");
                yield check(stopping ? "stopping" : needsLeader ? sample.notReady() : null);
            }
            case "/readyz/data_corruption" ->
                check(sample.etcdAlarms().contains("CORRUPT") ? "alarm activated: CORRUPT" : null);
            case "/readyz/non_learner" ->
                check(
                        NodeRole.LEARNER.is(sample.status().getRole())
                                ? "not supported for learner"
                                : null);
            default -> check(null);
        };
    }

    private static Page check(@Nullable String problem) {
        return problem == null ? Page.line(200, "ok") : Page.line(503, problem);
    }

    private Page metrics(NodeSample sample) {
        Exposition metrics = new Exposition();
        new NodeMetrics(sample, data.toFile().getUsableSpace(), metrics).export();
        EtcdMetrics.export(sample, metrics);
        ProcessMetrics.export(metrics);
        return new Page(200, Exposition.CONTENT_TYPE, metrics.toString());
    }

    private static Page health(NodeSample sample, List<String> parameters) {
        for (String alarm : sample.etcdAlarms()) {
            if (!parameters.contains("exclude=" + alarm)) {
                return Page.health("ALARM " + alarm);
            }
        }
        String problem = sample.notReady();
        if (problem == null || parameters.contains(SERIALIZABLE)) {
            return Page.health("");
        }
        return Page.health(
                sample.status().getLeader().isEmpty() ? NO_LEADER : "RANGE ERROR:" + problem);
    }
}
