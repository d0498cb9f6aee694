package io.raftctl.sizes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.e2e.ProcessCluster;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Scan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.SplittableRandom;

/** Keys with distinct values of 1,000 bytes, in ten branches of equal size. */
record SampleKeys(int count) {
    static final String PREFIX = "app/";
    private static final int VALUE_BYTES = 1000;

    /** Returns the number of keys in the branch {@code app/0/}. */
    int tenth() {
        return (count + 9) / 10;
    }

    String key(int number) {
        return PREFIX + 10L * number / count + "/" + (100_000_000 + number);
    }

    String value(int number) {
        byte[] bytes = new byte[VALUE_BYTES / 2];
        new SplittableRandom(number).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    void writeJsonLines(Path file) throws IOException {
        try (var out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < count; i++) {
                out.write("{\"key\":\"" + key(i) + "\",\"value\":\"" + value(i) + "\"}\n");
            }
        }
    }

    /** Asserts that a file of JSON lines has exactly these keys and values. */
    void checkJsonLines(Path file) throws IOException {
        try (var in = Files.newBufferedReader(file)) {
            for (int i = 0; i < count; i++) {
                assertThat(in.readLine())
                        .contains("\"key\":\"" + key(i) + '"', "\"value\":\"" + value(i) + '"');
            }
            assertThat(in.readLine()).isNull();
        }
    }

    /** Asserts that a cluster has exactly these keys and values under the prefix. */
    void checkStored(ProcessCluster cluster) {
        try (ClusterClient client = cluster.client(ProcessCluster.BOUND)) {
            var stored = KeyCursor.scan(
                    Scan.newBuilder().setPrefix(ByteString.copyFromUtf8(PREFIX)),
                    scan -> Failure.check(client.scan(scan)));
            for (int i = 0; i < count; i++) {
                assertThat(stored.peek()).as(key(i)).isNotNull();
                var item = stored.advance();
                assertThat(item.getKey().toStringUtf8()).isEqualTo(key(i));
                assertThat(item.getValue().toStringUtf8()).isEqualTo(value(i));
            }
            assertThat(stored.peek()).isNull();
        }
    }
}
