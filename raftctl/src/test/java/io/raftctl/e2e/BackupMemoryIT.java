package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.storage.files.SampleSnapshot;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.RaftdClient;
import io.raftd.kv.BulkState;
import io.raftd.kv.command.CommandCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests that raftctl reads backups of every shape that are many times the size of its heap. */
class BackupMemoryIT {
    private static final int MIB = 1 << 20;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster("--max-request=7MiB");

    @TempDir
    Path temp;

    @Test
    @Tag("smoke")
    void backupsLargerThanTheHeap() throws IOException, InterruptedException {
        BulkState state = new BulkState(8 * MIB, 2 * MIB);
        SmallHeap raftctl = prepare(state, 20);
        long keys = state.largeKeys() + state.smallKeys();
        assertThat(raftctl.run("kv scan --snapshot a -o wide").lines()).isEqualTo(1 + keys);
        assertThat(raftctl.run("snapshot diff a b -o jsonl").lines()).isEqualTo(keys);
    }

    @Test
    @Tag("gate")
    void gibibyteInAHeapOf128MiB() throws IOException, InterruptedException {
        BulkState state = new BulkState(192 * MIB, CommandCodec.MAX_ITEM_BYTES);
        SmallHeap raftctl = prepare(state, 128);
        assertThat(Files.size(temp.resolve("a"))).isGreaterThan(1024 * MIB);
        long keys = state.largeKeys() + state.smallKeys();
        for (String command : List.of("kv scan --snapshot a", "snapshot diff a b")) {
            assertThat(raftctl.run(command).lines()).isEqualTo(1 + keys);
            assertThat(raftctl.run(command + " -o wide").lines()).isEqualTo(1 + keys);
            assertThat(raftctl.run(command + " -o json").lines()).isEqualTo(1);
        }
        assertThat(raftctl.run("kv export --snapshot a").lines())
                .isEqualTo(keys - state.smallKeys() / 2);
        assertThat(raftctl.run("kv get --snapshot a -o json " + BulkState.key("large", 0))
                        .lines())
                .isEqualTo(1);

        try (RaftdClient client = RaftdClient.connect(daemons.reach(ProcessCluster.BOUND))) {
            for (int i = 0; i < 4; i++) {
                client.put(Bytes.of(BulkState.key("large", i)), Bytes.of(new byte[7 * MIB - 100]));
            }
        }
        for (String format : List.of("wide", "jsonl")) {
            assertThat(raftctl.run("snapshot diff a --no-headers -o " + format).lines())
                    .isEqualTo(keys);
        }
    }

    private SmallHeap prepare(BulkState state, int heapMiB) throws IOException {
        daemons.bootstrap(1, node -> node.setVariable("RAFTD_JAVA_OPTS", "-Xmx2g"));
        SampleSnapshot.write(temp.resolve("a"), state, 'a');
        SampleSnapshot.write(temp.resolve("b"), state, 'b');
        return new SmallHeap(daemons, temp, heapMiB);
    }
}
