package io.raftd.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.KeyItem;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.fixture.DaemonProcess;
import io.raftd.protocol.wire.Request;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts a node on a directory whose history has files and an index, in each format that a release
 * has written. The script {@code make-large} beside the samples says what they hold.
 */
@ExtendWith(StoredPorts.class)
class StoredHistoryIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int PORT = StoredPorts.FIRST;
    private static final int KEYS = 20;
    private static final String PADDING = "x".repeat(64 << 10);

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"3f53c8e8", "cffb3ccb"})
    void nodeHasEveryOldRevisionAndItsUser(String release) throws IOException {
        StoredNode.unpack("large/" + release + ".zip", directory, name -> !name.equals("backup"));
        List<Long> revisions = Files.readAllLines(directory.resolve("revisions")).stream()
                .map(Long::valueOf)
                .toList();
        assertThat(revisions).hasSize(1100);
        await().atMost(TIMEOUT).until(() -> FreePorts.isFree(PORT));
        ClientOptions options = ClientOptions.of("127.0.0.1:" + PORT).withTimeout(TIMEOUT);
        try (DaemonProcess node = new DaemonProcess(
                directory,
                "n1-",
                "--id=n1",
                "--listen=127.0.0.1:" + PORT,
                "--data=" + directory.resolve("n1"))) {
            node.awaitReady();
            try (RaftdClient client = RaftdClient.connect(options);
                    ClusterClient wire = new ClusterClient(options)) {
                for (int first = 0; first < KEYS; first++) {
                    var changes = client.history(Keys.of("key/" + first), revisions.get(0))
                            .iterator();
                    for (int write = first; write < revisions.size(); write += KEYS) {
                        KeyItem item = changes.next().item();
                        assertThat(item.modRevision()).isEqualTo(revisions.get(write));
                        assertThat(item.value()).isEqualTo(Bytes.of(write + PADDING));
                    }
                    assertThat(changes).isExhausted();
                }
                Request.Builder users = Request.newBuilder();
                users.getAuthReadBuilder();
                assertThat(wire.ask("n1", users.build())
                                .response()
                                .getAccounts()
                                .getUsersList())
                        .extracting(user -> user.getName())
                        .containsExactly("web");
            }
        }
    }
}
