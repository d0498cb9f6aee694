package io.raftd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.fixture.DaemonProcess;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that idle connections cannot use up the file descriptors that raftd needs for its log. */
class DescriptorsIT {
    private static final int LIMIT = 90;
    private static final int SEGMENTS = 4;

    @TempDir
    Path directory;

    @Test
    void logOpensSegmentsDespiteIdleConnections() throws Exception {
        int port = FreePorts.one();
        Path data = directory.resolve("n1");
        List<String> limited = List.of("sh", "-c", "ulimit -n " + LIMIT + "; exec \"$@\"", "sh");
        List<Socket> idle = new ArrayList<>();
        try (DaemonProcess node = new DaemonProcess(
                        directory,
                        "raftd",
                        limited,
                        "--id=n1",
                        "--listen=127.0.0.1:" + port,
                        "--data=" + data,
                        "--segment-size=64KiB",
                        "--bootstrap=n1=127.0.0.1:" + port)
                .awaitReady()) {
            for (int i = 0; i < 2 * LIMIT; i++) {
                idle.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            put(port);
            assertThat(segments(data)).isGreaterThanOrEqualTo(SEGMENTS);
            node.awaitLog("Too many open files");
            assertThat(node.stop()).isZero();
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    private static void put(int port) {
        ByteString value = ByteString.copyFrom(new byte[32 << 10]);
        List<Endpoint> endpoints = List.of(new Endpoint("127.0.0.1", port));
        try (ClusterClient client = new ClusterClient(
                new ClientOptions(endpoints, Duration.ofSeconds(30), Duration.ofSeconds(5)))) {
            for (int i = 0; i < 3 * SEGMENTS; i++) {
                Outcome outcome = client.put(ByteString.copyFromUtf8("k" + i), value);
                assertThat(outcome.code()).as(outcome.message()).isEqualTo(ErrorCode.OK);
            }
        }
    }

    private static long segments(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("log"))) {
            return files.count();
        }
    }
}
