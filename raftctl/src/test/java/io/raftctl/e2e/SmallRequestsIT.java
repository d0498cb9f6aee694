package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Failure;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftctl.storage.keys.WideTxn;
import io.raftctl.storage.keys.WriteBatches;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Writes many keys to a node that accepts only small requests. */
class SmallRequestsIT {
    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster("--max-request", "64KiB");

    @TempDir
    Path temp;

    private Cli cli;

    @BeforeEach
    void start() {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        cli = new Cli()
                .with("RAFTCTL_ENDPOINTS", cluster.endpoints())
                .with("RAFTCTL_TIMEOUT", "1m");
    }

    private Cli.Result restore(SampleLog log, String option) throws IOException {
        Path file = Files.write(temp.resolve("b.snap"), SampleSnapshot.of(log).bytes());
        return cli.run("snapshot", "restore", file.toString(), "--prefix", "key-", option);
    }

    @Test
    void aPrefixRestoreTakesAsManyWritesAsItsPlanSays() throws IOException {
        SampleLog log = new SampleLog(new UUID(3, 3)).fill(25, 10_000);
        assertThat(restore(log, "--dry-run").out()).contains("in 3 writes; not atomic");
        assertThat(restore(log, "--yes").out()).contains("20 keys", "in 3 writes");
    }

    @Test
    void aValueThatIsTooLargeIsRefusedBeforeAnyWrite() throws IOException {
        SampleLog log = new SampleLog(new UUID(3, 3)).fill(25, 10_000).fill(26, 70_000);
        Cli.Result refused = restore(log, "--yes");
        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.err()).contains("'key-25'", "accept only 64 KiB", "--max-request");
        assertThat(cluster.look("kv", "scan").getAsJsonArray("items")).isEmpty();
    }

    @Test
    void theNodeAcceptsFullBatchesOfConditionalWrites() {
        try (ClusterClient client = cli.globals().clients().create()) {
            Failure.check(client.barrier());
            WriteBatches<Txn.Op> batches = new WriteBatches<>(
                    client,
                    write -> write,
                    writes -> Failure.check(client.call(
                            Request.newBuilder().setTxn(WideTxn.of(writes)).build(),
                            ByteString.EMPTY)));
            for (int i = 0; i < 3 * 128; i++) {
                ByteString key = ByteString.copyFromUtf8("k" + i);
                Txn.Builder ifAbsent = Txn.newBuilder();
                ifAbsent.addComparesBuilder().getKeysBuilder().setKey(key);
                ifAbsent.addThenBuilder()
                        .getPutBuilder()
                        .setKey(key)
                        .setValue(ByteString.copyFrom(new byte[740]));
                batches.add(Txn.Op.newBuilder().setTxn(ifAbsent).build(), key, ByteString.EMPTY);
            }
            batches.flush();
            assertThat(batches.count()).isEqualTo(3);
        }
        assertThat(cluster.look("kv", "scan").getAsJsonArray("items")).hasSize(3 * 128);
    }

    @Test
    void onlyObjectsOfKubernetesGetARevisionEach() throws IOException {
        String keys = """
                {"key": "/registry/a", "value": "k8s"}
                {"key": "/registry/b", "value": "{\\"apiVersion\\":\\"1\\"}"}
                {"key": "/s", "value": "k8s\\u0000pod"}
                {"key": "/t", "value": "plain"}
                {"key": "/u", "value": "k8s:enc:secret"}
                {"key": "/v", "value": "{\\"apiVersion\\":\\"1\\",\\"creationTimestamp\\":\\"1\\"}"}
                {"key": "/w", "value": "plain"}
                {"key": "x", "value": "k8s:enc:copy"}
                """;
        String backup = temp.resolve("b.snap").toString();
        cluster.look(
                "kv", "import", Files.writeString(temp.resolve("keys"), keys).toString());
        assertThat(revision()).isEqualTo(1 + 6);
        cluster.look("snapshot", "save", backup);
        cluster.look("undo", "--revision", "2..7", "--yes");
        assertThat(revision()).isEqualTo(1 + 2 * 6);
        cluster.look("snapshot", "restore", backup, "--prefix", "/", "--yes");
        assertThat(revision()).isEqualTo(1 + 3 * 6);
    }

    private long revision() {
        return cluster.status().getAsJsonObject("history").get("revision").getAsLong();
    }
}
