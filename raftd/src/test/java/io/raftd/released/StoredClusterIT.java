package io.raftd.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.fixture.DaemonProcess;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.Item;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Scan;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts three voters and a learner on data directories written by an earlier release, and checks
 * that the cluster works. The ports are fixed, because the stored configuration contains them.
 */
@ParameterizedClass
@MethodSource("io.raftd.released.StoredNode#samples")
@ExtendWith(StoredPorts.class)
class StoredClusterIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String RANGE = "/etcdserverpb.KV/Range";

    @TempDir
    Path directory;

    private final List<StoredNode> nodes = new ArrayList<>();
    private final List<DaemonProcess> processes = new ArrayList<>();

    private final String sample;

    StoredClusterIT(String sample) {
        this.sample = sample;
    }

    @BeforeEach
    void start() throws IOException {
        StoredNode.unpack(sample, directory);
        for (String id : List.of("n1", "n2", "n3", "n4")) {
            StoredNode node = StoredNode.in(directory, id);
            nodes.add(node);
            int port = Endpoint.parse(node.address()).port();
            await("port " + port + ", which " + id + " used before, is free")
                    .atMost(TIMEOUT)
                    .until(() -> FreePorts.isFree(port));
            processes.add(new DaemonProcess(
                    directory,
                    id + "-",
                    "--id=" + id,
                    "--listen=" + node.address(),
                    "--data=" + node.data()));
        }
        processes.forEach(DaemonProcess::awaitReady);
    }

    @AfterEach
    void stopProcesses() {
        processes.forEach(DaemonProcess::close);
    }

    /** The read waits for the first leader, and so meets the migration of old data. */
    private void assertFirstRevisionStaysReadable() throws Exception {
        RangeRequest.Builder range = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"));
        try (GrpcClient etcd =
                GrpcClient.connect(Endpoint.parse(nodes.getFirst().address()), null, TIMEOUT)) {
            RangeResponse first = etcd.call(RANGE, range.build(), RangeResponse.parser());
            range.setRevision(first.getHeader().getRevision());
            assertThat(etcd.call(RANGE, range.build(), RangeResponse.parser()).getKvsList())
                    .isEqualTo(first.getKvsList());
        }
    }

    @Test
    void clusterServesStoredKeysAndAcceptsWrites() throws Exception {
        assertFirstRevisionStaysReadable();
        List<Endpoint> endpoints =
                nodes.stream().map(node -> Endpoint.parse(node.address())).toList();
        try (ClusterClient client =
                new ClusterClient(new ClientOptions(endpoints, TIMEOUT, TIMEOUT))) {
            Outcome all = client.scan(Scan.getDefaultInstance());
            assertThat(all.ok()).as("%s", all).isTrue();
            List<Item> items = all.response().getPage().getItemsList();
            assertThat(items.stream().map(StoredClusterIT::line))
                    .isEqualTo(nodes.get(0).keys());

            ByteString key = ByteString.copyFromUtf8("today");
            Outcome written = client.put(key, key);
            assertThat(written.ok()).as("%s", written).isTrue();
            // The Java client of 2.0.0 sends this before each watch.
            Request.Builder enable = Request.newBuilder();
            enable.getHistoryBuilder().getEnableBuilder();
            Outcome enabled = client.call(enable.build(), ByteString.EMPTY);
            assertThat(enabled.ok()).as("%s", enabled).isTrue();
            for (StoredNode node : nodes) {
                await(node.id() + " has the new key").atMost(TIMEOUT).until(() -> {
                    Outcome read = client.ask(node.id(), get(key));
                    return read.ok() && read.body().equals(key);
                });
                Outcome stored = client.ask(node.id(), stale(Scan.getDefaultInstance()));
                assertThat(stored.response().getPage().getItemsList())
                        .as("%s holds the stored keys and the new key", node.id())
                        .containsAll(items)
                        .hasSize(items.size() + 1);
            }
        }
    }

    private static Request get(ByteString key) {
        Get get = Get.newBuilder().setKey(key).setStale(true).build();
        return Request.newBuilder().setGet(get).build();
    }

    private static Request stale(Scan scan) {
        return Request.newBuilder().setScan(scan.toBuilder().setStale(true)).build();
    }

    private static String line(Item item) {
        Base64.Encoder text = Base64.getEncoder();
        return String.join(
                "\t",
                text.encodeToString(item.getKey().toByteArray()),
                text.encodeToString(item.getValue().toByteArray()),
                Long.toString(item.getCreateRevision()),
                Long.toString(item.getModRevision()),
                Long.toString(item.getVersion()));
    }
}
