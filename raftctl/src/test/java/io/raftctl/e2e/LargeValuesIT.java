package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Fills a small heap with values that would each take a whole region of the collector. */
@Tag("gate")
class LargeValuesIT {
    private static final int KEYS = 125;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @Test
    void nodeOutlivesReadsOfOldValuesAndARestore(@TempDir Path temp) throws Exception {
        daemons.bootstrap(
                1,
                node -> node.setVariable(
                        "RAFTD_JAVA_OPTS",
                        "-Xmx256m -XX:+UseG1GC -XX:G1HeapRegionSize=1m -XX:TieredStopAtLevel=1"));
        daemons.look("kv", "txn", "--put", "first", "1");
        try (ClusterClient client = new ClusterClient(daemons.reach(Duration.ofMinutes(1)))) {
            long before = fill(client);
            fill(client);
            Request.Builder read = Request.newBuilder();
            for (int i = 0; i < KEYS; i++) {
                read.getTxnBuilder()
                        .addThenBuilder()
                        .getRangeBuilder()
                        .setRevision(before)
                        .getKeysBuilder()
                        .setKey(key(i));
            }
            Request request = read.build();
            ExecutorService readers = Executors.newCachedThreadPool();
            Callable<Outcome> call = () -> client.call(request, ByteString.EMPTY);
            List<Future<Outcome>> outcomes = readers.invokeAll(Collections.nCopies(4, call));
            readers.shutdown();
            for (Future<Outcome> outcome : outcomes) {
                assertThat(outcome.get().code()).isEqualTo(ErrorCode.OK);
            }

            daemons.look("snapshot", "save", temp + "/a");
            daemons.look("snapshot", "restore", temp + "/a", "--yes");
            assertThat(client.get(key(7), false).body()).isEqualTo(value(7));
        }
    }

    private static long fill(ClusterClient client) {
        long revision = 0;
        for (int i = 0; i < KEYS; i++) {
            Outcome outcome = client.put(key(i), value(i));
            assertThat(outcome.code()).isEqualTo(ErrorCode.OK);
            revision = outcome.response().getWritten().getRevision();
        }
        return revision;
    }

    private static ByteString key(int i) {
        return ByteString.copyFromUtf8("doc/" + i);
    }

    private static ByteString value(int i) {
        byte[] bytes = new byte[530 << 10];
        new Random(i).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
