package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.InjectFaults;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
    static OperatedCluster ofThree(Path directory, String... options) {
        var cluster = new OperatedCluster(Stream.concat(
                        Stream.of("--segment-size=4MiB", "--enable-fault-injection"),
                        Stream.of(options))
                .toArray(String[]::new));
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
        ids.forEach(id -> changeFaults(id, faults -> faults.setForceDelayMs(ms)));
    }

    /** Returns the faults that are injected into a running node. */
    Faults faults(String id) {
        return ask(id, Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()))
                .response()
                .getStatus()
                .getFaults();
    }

    void changeFaults(String id, UnaryOperator<Faults.Builder> change) {
        ask(
                id,
                Request.newBuilder()
                        .setInjectFaults(InjectFaults.newBuilder()
                                .setFaults(change.apply(faults(id).toBuilder()))));
    }

    private Outcome ask(String id, Request.Builder request) {
        try (ClusterClient client = client(BOUND)) {
            Outcome outcome = client.ask(get(id).address(), request.build());
            assertThat(outcome).matches(Outcome::ok);
            return outcome;
        }
    }
}
