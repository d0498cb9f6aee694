package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.InjectFaults;
import io.raftd.protocol.wire.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** A {@link LiveCluster} that a launcher starts, and against which a test runs raftctl. */
public final class OperatedCluster extends LiveCluster implements ProcessCluster {
    /** Runs the raftd of this checkout, and passes {@code options} to every node. */
    public OperatedCluster(String... options) {
        this(Launchers.ROOT, options);
    }

    /** Runs the raftd of another checkout. */
    public OperatedCluster(Path checkout, String... options) {
        super(checkout, options);
    }

    /** Starts three nodes that accept injected faults, and waits until they are healthy. */
    static OperatedCluster ofThree(Path directory) {
        var cluster = new OperatedCluster("--segment-size=4MiB", "--enable-fault-injection");
        try {
            cluster.keepFilesIn(directory);
            cluster.bootstrap(3);
            cluster.awaitHealthy();
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    void delayFsyncs(int ms, List<String> ids) {
        Request request = Request.newBuilder()
                .setInjectFaults(InjectFaults.newBuilder()
                        .setFaults(Faults.newBuilder().setForceDelayMs(ms)))
                .build();
        try (ClusterClient client = client(BOUND)) {
            ids.forEach(id -> assertThat(client.ask(id, request)).matches(Outcome::ok));
        }
    }
}
