package io.raftd.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /metrics}, {@code /livez} and {@code /readyz} over plain HTTP.
 *
 * <p>A supervisor restarts a node that fails {@code /livez}. So that check fails only if the event
 * loop is blocked. The check still passes if the cluster has no quorum, if the node has alarms, or
 * if the node is reading its log at startup.
 */
public final class MetricsServer implements NodeMonitor, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MetricsServer.class);
    private static final Duration LOOP_TIMEOUT = Duration.ofSeconds(3);

    /**
     * The JDK's server takes its limits only from system properties. Each request has its own
     * thread, so that a stalled client cannot delay a health check. The limit on connections
     * therefore also limits the number of threads.
     */
    private static final Map<String, String> LIMITS = Map.of(
            "jdk.httpserver.maxConnections", "64",
            "sun.net.httpserver.maxIdleConnections", "16",
            "sun.net.httpserver.maxReqHeaderSize", "16384",
            "sun.net.httpserver.maxReqTime", "5",
            "sun.net.httpserver.maxRspTime", "10",
            "sun.net.httpserver.nodelay", "true");

    private final HttpServer server;
    private final ExecutorService workers;
    private final Path data;
    private final ProcessMetrics process = new ProcessMetrics();
    private volatile @Nullable NodeSampler node;
    private volatile boolean stopping;

    /** Binds the address and starts to serve. {@code data} is the node's data directory. */
    public MetricsServer(InetSocketAddress address, Path data, ThreadFactory threads)
            throws IOException {
        LIMITS.forEach(System.getProperties()::putIfAbsent);
        this.data = data;
        server = HttpServer.create(address, 0);
        workers = Executors.newCachedThreadPool(threads);
        server.setExecutor(workers);
        server.createContext("/", this::handle);
        server.start();
    }

    @Override
    public void started(NodeSampler running) {
        node = running;
    }

    @Override
    public void stopping() {
        stopping = true;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        try (exchange) {
            if (!Set.of("/metrics", "/livez", "/readyz").contains(path)) {
                send(exchange, 404, "not found; next: /metrics, /livez or /readyz");
            } else if (!Set.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                send(exchange, 405, "method not allowed; next: GET " + path);
            } else {
                answer(exchange, path);
            }
        } catch (RuntimeException e) {
            log.error("cannot answer {}; next: report it with this stack trace", path, e);
        }
    }

    private void answer(HttpExchange exchange, String path) throws IOException {
        NodeSampler running = node;
        if (running == null) {
            send(exchange, path.equals("/livez") ? 200 : 503, "starting");
            return;
        }
        NodeSample sample = running.sample(LOOP_TIMEOUT);
        if (sample == null) {
            send(exchange, 503, "the event loop is blocked");
        } else if (path.equals("/livez")) {
            send(exchange, 200, "ok");
        } else if (path.equals("/readyz")) {
            String problem = stopping ? "stopping" : sample.notReady();
            send(exchange, problem == null ? 200 : 503, problem == null ? "ok" : problem);
        } else {
            Exposition metrics = new Exposition();
            new NodeMetrics(sample, data.toFile().getUsableSpace(), metrics).export();
            process.export(metrics);
            send(exchange, 200, Exposition.CONTENT_TYPE, metrics.toBytes());
        }
    }

    private static void send(HttpExchange exchange, int code, String line) throws IOException {
        send(exchange, code, "text/plain; charset=utf-8", (line + "\n").getBytes(UTF_8));
    }

    private static void send(HttpExchange exchange, int code, String type, byte[] body)
            throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(code, -1);
        } else {
            exchange.sendResponseHeaders(code, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        workers.shutdown();
    }
}
