package io.raftctl.backup.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Caches the objects at a URL as Kubernetes' controllers do. A watch that ends is resumed after its
 * last event, and only an error leads to a new list.
 */
final class Informer implements AutoCloseable {
    private final HttpClient http;
    private final String url;
    private final String token;
    private final Duration workPerEvent;
    private volatile Map<String, Long> versions = Map.of();
    private volatile String lastError = "none";
    private volatile boolean closed;

    Informer(HttpClient http, String url, String token, Duration workPerEvent) {
        this.http = http;
        this.url = url;
        this.token = token;
        this.workPerEvent = workPerEvent;
        Thread thread = new Thread(this::run, "informer");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns a client that trusts the certificates in a file. */
    static HttpClient client(Path certificates) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(certificates)) {
            for (var each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                trusted.setCertificateEntry("c" + trusted.size(), each);
            }
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
    }

    /** Returns the resource version of each object by its name. */
    Map<String, Long> versions() {
        return Map.copyOf(versions);
    }

    private void run() {
        while (!closed) {
            try {
                long version = list();
                while (!closed) {
                    version = watch(version);
                }
            } catch (IOException | JsonParseException | InterruptedException e) {
                lastError = e.toString();
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        }
    }

    private long list() throws IOException, InterruptedException {
        try (BufferedReader body = get("")) {
            JsonObject list = JsonParser.parseReader(body).getAsJsonObject();
            Map<String, Long> listed = new ConcurrentHashMap<>();
            list.getAsJsonArray("items").forEach(item -> listed.put(name(item), version(item)));
            versions = listed;
            return version(list);
        }
    }

    private long watch(long after) throws IOException, InterruptedException {
        long last = after;
        try (BufferedReader body = get("?watch=1&resourceVersion=" + after)) {
            for (String line = body.readLine(); line != null; line = body.readLine()) {
                JsonObject event = JsonParser.parseString(line).getAsJsonObject();
                JsonElement object = event.get("object");
                switch (event.get("type").getAsString()) {
                    case "ADDED", "MODIFIED" -> versions.put(name(object), version(object));
                    case "DELETED" -> versions.remove(name(object));
                    default -> throw new IOException(line);
                }
                last = version(object);
                LockSupport.parkNanos(workPerEvent.toNanos());
            }
        }
        return last;
    }

    private BufferedReader get(String query) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = http.send(
                HttpRequest.newBuilder(URI.create(url + query))
                        .header("Authorization", "Bearer " + token)
                        .build(),
                HttpResponse.BodyHandlers.ofInputStream());
        if (response.statusCode() != 200) {
            response.body().close();
            throw new IOException("status " + response.statusCode());
        }
        return new BufferedReader(new InputStreamReader(response.body(), UTF_8));
    }

    private static String name(JsonElement object) {
        return object.getAsJsonObject().getAsJsonObject("metadata").get("name").getAsString();
    }

    private static long version(JsonElement object) {
        return object.getAsJsonObject()
                .getAsJsonObject("metadata")
                .get("resourceVersion")
                .getAsLong();
    }

    @Override
    public String toString() {
        return versions.size() + " objects at " + workPerEvent + " each; last error: " + lastError;
    }

    /** Lets the thread end with its current watch. */
    @Override
    public void close() {
        closed = true;
    }
}
