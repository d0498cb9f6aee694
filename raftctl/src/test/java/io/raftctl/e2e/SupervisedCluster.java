package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.raftd.client.ClientOptions;
import io.raftd.fixture.DaemonProcess;
import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.Ended;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import io.raftd.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Nodes with TLS and the autopilot, and a supervisor that only repeats their command lines. Every
 * node has the same {@code --bootstrap} for its whole life.
 */
final class SupervisedCluster extends LiveCluster implements ProcessCluster {
    private String bootstrap = "";

    SupervisedCluster() {
        super(Launchers.ROOT, "--autopilot", "--segment-size=256KiB", "--snapshot-entries=20000");
    }

    /** Starts the founders. All {@link #MAX_NODES} ids get a certificate. */
    void found(int founders) {
        Ended init = Launchers.inside(
                Map.of(), List.of("tls", "init", pki("").toString(), bootstrapList(MAX_NODES)));
        assertThat(init.exit()).as("%s", init).isZero();
        bootstrap = bootstrapList(founders);
        ids(founders).forEach(id -> prepare(id, id).launch());
        awaitReady();
        awaitHealthy();
    }

    /** Returns a node that has not been started, with the certificate of {@code holder}. */
    LiveNode prepare(String id, String holder) {
        LiveNode node = add(id, "--bootstrap", bootstrap, "--tls", pki(holder).toString());
        node.setVariable("RAFTD_JAVA_OPTS", DaemonProcess.SHORT_RUN_FLAGS + " -Xmx256m");
        return node;
    }

    Path pki(String holder) {
        return directory().resolve("pki").resolve(holder);
    }

    /** Starts the nodes that do not run. */
    void supervise() {
        nodes().stream().map(this::get).filter(node -> !node.isAlive()).forEach(LiveNode::launch);
    }

    void wipe(String id) throws IOException {
        get(id).kill();
        delete(get(id).data());
    }

    /** Flips a bit of a snapshot or of a segment, where the node is sure to find it. */
    void damage(String id, Random random) throws IOException {
        get(id).kill();
        List<Path> snapshots = files(id, "snapshots", ".snap");
        List<Path> segments = files(id, "log", ".log");
        boolean inSnapshot = !snapshots.isEmpty() && random.nextBoolean();
        int segment = random.nextInt(segments.size());
        Path file = inSnapshot ? snapshots.getLast() : segments.get(segment);
        byte[] bytes = Files.readAllBytes(file);
        int inSegment = segment < segments.size() - 1 ? 1000 : 16;
        bytes[random.nextInt(inSnapshot ? bytes.length : inSegment)] ^= 1;
        Files.write(file, bytes);
    }

    private List<Path> files(String id, String folder, String suffix) throws IOException {
        try (Stream<Path> all = Files.list(get(id).data().resolve(folder))) {
            return all.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }

    /** Gives the node an address that no other node has now. */
    void relocate(String id, Random random) {
        get(id).kill();
        List<Integer> free = IntStream.rangeClosed(1, MAX_NODES)
                .filter(number -> nodes().stream()
                        .noneMatch(each -> get(each).address().equals(address(number))))
                .boxed()
                .toList();
        move(id, free.get(random.nextInt(free.size())));
    }

    /**
     * Returns whether all nodes are healthy voters, at the addresses that the cluster has stored.
     */
    boolean isWhole(JsonObject status) {
        return status.get("health").getAsString().equals("healthy")
                && status.getAsJsonArray("nodes").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .map(node -> node.get("voter").getAsBoolean()
                                ? node.get("id").getAsString() + "="
                                        + node.get("address").getAsString()
                                : "")
                        .sorted()
                        .toList()
                        .equals(nodes().stream()
                                .map(id -> id + "=" + get(id).address())
                                .sorted()
                                .toList());
    }

    @Override
    public String endpoints() {
        return IntStream.rangeClosed(1, MAX_NODES)
                .mapToObj(this::address)
                .collect(Collectors.joining(","));
    }

    @Override
    public Map<String, String> environment() {
        return Map.of(
                "RAFTCTL_ENDPOINTS", endpoints(), "RAFTCTL_TLS", pki("admin").toString());
    }

    @Override
    public ClientOptions reach(Duration timeout) {
        try {
            return new ClientOptions(
                    Endpoint.parseList(endpoints()),
                    timeout,
                    Duration.ofSeconds(2),
                    TlsCredentials.load(TlsFiles.in(pki("admin"))));
        } catch (TlsException e) {
            throw new UncheckedIOException(e);
        }
    }
}
