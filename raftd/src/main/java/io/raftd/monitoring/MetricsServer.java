package io.raftd.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.raftd.text.Advice;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/** Serves the {@link MonitoringPages} on the metrics port, over plain HTTP. */
public final class MetricsServer implements AutoCloseable {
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
    private final MonitoringPages pages;

    /** Binds the address and starts to serve. */
    public MetricsServer(InetSocketAddress address, MonitoringPages pages, ThreadFactory threads)
            throws IOException {
        LIMITS.forEach(System.getProperties()::putIfAbsent);
        this.pages = pages;
        server = HttpServer.create(address, 0);
        workers = Executors.newCachedThreadPool(threads);
        server.setExecutor(workers);
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
        try (exchange) {
            if (!MonitoringPages.paths().contains(path)) {
                send(
                        exchange,
                        Page.line(
                                404, Advice.join("not found", "GET /metrics, /livez or /readyz")));
            } else if (!Set.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                send(exchange, Page.line(405, Advice.join("method not allowed", "GET " + path)));
            } else {
                send(exchange, pages.build(path, List.of(query.split("&"))));
            }
        }
    }

    private static void send(HttpExchange exchange, Page page) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", page.contentType());
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(page.status(), -1);
        } else {
            byte[] body = page.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(page.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        workers.shutdown();
    }
}
