package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.acceptance.Case;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.ClusterMemory;
import io.raftd.client.Outcome;
import io.raftd.fixture.DaemonProcess;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Scan;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a client with endpoints from two clusters never writes to the wrong cluster. */
class TwoClustersIT {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    @TempDir
    Path directory;

    private Endpoint here = new Endpoint("127.0.0.1", 1);
    private Endpoint there = here;
    private DaemonProcess first;
    private DaemonProcess second;

    @BeforeEach
    void start() throws IOException {
        here = new Endpoint("127.0.0.1", FreePorts.one());
        first = daemon("here", here);
        there = new Endpoint("127.0.0.1", FreePorts.one());
        second = daemon("there", there);
        first.awaitReady();
        second.awaitReady();
        // A node is ready before it has formed its cluster.
        assertThat(cluster(here)).isNotEqualTo(cluster(there));
    }

    @AfterEach
    void stopProcesses() {
        first.close();
        second.close();
    }

    private DaemonProcess daemon(String id, Endpoint address) {
        return new DaemonProcess(
                directory,
                id,
                "--id=" + id,
                "--listen=" + address,
                "--data=" + directory.resolve(id + "-data"),
                "--bootstrap=" + id + "=" + address);
    }

    private static ClientOptions options(Duration timeout, Endpoint... endpoints) {
        return new ClientOptions(List.of(endpoints), timeout, Duration.ofSeconds(1));
    }

    /** Returns the number of keys in the node's cluster. */
    private static int keys(Endpoint node) {
        try (ClusterClient client = new ClusterClient(options(DaemonProcess.SOON, node))) {
            Outcome all = client.scan(Scan.getDefaultInstance());
            assertThat(all.ok()).as("%s", all).isTrue();
            return all.response().getPage().getItemsCount();
        }
    }

    private static UUID cluster(Endpoint node) {
        try (ClusterClient client = new ClusterClient(options(DaemonProcess.SOON, node))) {
            assertThat(client.barrier().ok()).isTrue();
            return Objects.requireNonNull(client.cluster());
        }
    }

    @Case("S50")
    @Test
    void refusesWriteWhenClusterIsAmbiguous() {
        try (ClusterClient client = new ClusterClient(options(DaemonProcess.SOON, here, there))) {
            assertThat(client.put(KEY, KEY).code()).isEqualTo(ErrorCode.MISMATCH);
        }
        assertThat(keys(here) + keys(there)).isZero();
    }

    @Case("S50")
    @Test
    void doesNotFailOverToOtherCluster() {
        UUID meant = cluster(here);
        ClientOptions options = options(Duration.ofSeconds(3), here, there);
        try (ClusterClient client = new ClusterClient(options, meant, new ClusterMemory())) {
            assertThat(client.put(KEY, KEY).ok()).isTrue();
            first.close();
            assertThat(client.put(KEY, KEY).ok()).isFalse();
        }
        assertThat(keys(there)).isZero();
    }
}
