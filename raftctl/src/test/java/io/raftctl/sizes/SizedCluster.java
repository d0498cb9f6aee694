package io.raftctl.sizes;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.e2e.ProcessCluster;
import io.raftctl.e2e.Shims;
import io.raftd.client.ClusterClient;
import io.raftd.cluster.RelayNetwork;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Nodes with default settings, and with heaps that fit a number of keys. */
public final class SizedCluster extends LiveCluster implements ProcessCluster {
    /** Bounds a step that would otherwise hang for ever. */
    public static final Duration PATIENCE = Duration.ofMinutes(10);

    public static final RelayNetwork.Quality NARROW = new RelayNetwork.Quality(true, 2, 12_500_000);

    /** What the nodes run on. */
    public enum Hardware {
        PLAIN,
        /** A node reads and writes 16 MB/s, and an fsync takes 10 ms more. */
        SLOW_DISK,
        /** Each connection of a peer or a client has 100 Mbit/s, and a round trip of 4 ms. */
        SLOW_LINK
    }

    private final Hardware hardware;
    private final RelayNetwork network = new RelayNetwork();

    /** The nodes that must be running. */
    private final Set<String> running = new TreeSet<>();

    public SizedCluster(Path checkout, Path directory, int keys, Hardware hardware)
            throws IOException {
        super(checkout);
        this.hardware = hardware;
        int heapMiB = Math.max(1024, keys / 250);
        keepFilesIn(directory);
        for (String id : ids(MAX_NODES)) {
            add(id).setVariable("RAFTD_JAVA_OPTS", "-Xmx" + heapMiB + "m");
            network.add(id, Endpoint.parse(get(id).address()).port());
            ids(MAX_NODES).forEach(peer -> network.set(id, peer, NARROW));
            network.set(id, RelayNetwork.CLIENTS, NARROW);
            network.set(RelayNetwork.CLIENTS, id, NARROW);
        }
        if (hardware == Hardware.SLOW_DISK) {
            slowDownDisks();
        }
    }

    private void slowDownDisks() {
        String library = Shims.compile("slow-disk", directory());
        nodes().forEach(id -> get(id).setVariable("LD_PRELOAD", library));
    }

    /** Starts n1, n2 and n3, of which n1 leads. */
    public void form() {
        String seats = ids(3).stream()
                .map(id -> id + "=" + advertised(id))
                .collect(Collectors.joining(","));
        ids(3).forEach(id -> start(id, "--bootstrap", seats));
        awaitHealthy();
        letFirstNodeLead();
    }

    void letFirstNodeLead() {
        await().atMost(BOUND).until(() -> inside("leader", "transfer", "n1").exit() == 0);
    }

    /** Returns the address at which peers and clients reach a node. */
    public String advertised(String id) {
        return hardware == Hardware.SLOW_LINK ? network.address(id).toString() : get(id).address();
    }

    @Override
    public String endpoints() {
        return advertised("n1") + "," + advertised("n2");
    }

    /** Starts a node with these options, and waits until it is ready or has ended. */
    void start(String id, String... options) {
        get(id).setExtraOptions(
                        Stream.concat(Stream.of(options), Stream.of("--advertise", advertised(id)))
                                .toList());
        launch(id);

        await().atMost(PATIENCE)
                .until(() -> !get(id).process().out().isEmpty() || !get(id).isAlive());
    }

    /** Starts a node again, without waiting. */
    void launch(String id) {
        get(id).launch();
        running.add(id);
    }

    void stop(String id) {
        running.remove(id);
        if (get(id).isAlive()) {
            get(id).process().stop();
        }
    }

    void kill(String id) {
        running.remove(id);
        get(id).kill();
    }

    /** Restarts each node for which a file {@code restart-ID} exists, and deletes that file. */
    void serveRestarts() throws IOException {
        for (String id : nodes()) {
            Path request = directory().resolve("restart-" + id);
            if (Files.exists(request)) {
                stop(id);
                launch(id);
                Files.delete(request);
            }
        }
    }

    /** Starts the nodes again that have ended unasked, and returns them. */
    List<String> revive() {
        List<String> ended = running.stream().filter(id -> !get(id).isAlive()).toList();
        ended.forEach(this::launch);
        return ended;
    }

    /** Returns the largest resident size that a node has had since the last call, in KiB. */
    long takePeakKiB() throws IOException {
        long peak = 0;
        for (String id : running) {
            Path process = Path.of("/proc/" + get(id).process().pid());
            for (String line : Files.readAllLines(process.resolve("status"))) {
                if (line.startsWith("VmHWM:")) {
                    peak = Math.max(peak, Long.parseLong(line.replaceAll("\\D", "")));
                }
            }
            Files.writeString(process.resolve("clear_refs"), "5");
        }
        return peak;
    }

    /** Returns the current term. */
    long term() {
        try (ClusterClient client = client(BOUND)) {
            Failure.check(client.barrier());
            return Failure.check(client.call(
                            Request.newBuilder()
                                    .setStatus(StatusQuery.getDefaultInstance())
                                    .build(),
                            ByteString.EMPTY))
                    .response()
                    .getStatus()
                    .getTerm();
        }
    }

    @Override
    public void close() {
        super.close();
        network.close();
    }
}
