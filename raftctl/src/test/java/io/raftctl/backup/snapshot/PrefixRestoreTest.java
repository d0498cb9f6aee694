package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a prefix to a node that refuses batches which it has announced that it accepts. */
class PrefixRestoreTest {
    @AutoClose
    private final FakeCluster cluster =
            new FakeCluster().on(OpCase.TXN, (node, request, body) -> answer(request.getTxn()));

    private final List<KeyValue> stored = new CopyOnWriteArrayList<>();
    private volatile int limit = Integer.MAX_VALUE;

    @TempDir
    private Path dir;

    private Answer answer(Txn txn) {
        if (txn.getSerializedSize() > limit) {
            return Answer.failed(ErrorCode.TOO_LARGE, "over the limit");
        }
        TxnResult.Builder result = TxnResult.newBuilder().setRevision(9);
        for (Txn.Op op : txn.getThenList()) {
            if (op.hasRange()) {
                result.addResultsBuilder().addAllItems(stored);
            } else {
                stored.add(KeyValue.newBuilder()
                        .setKey(op.getPut().getKey())
                        .setValue(op.getPut().getValue())
                        .build());
                result.addResultsBuilder();
            }
        }
        return Answer.of(Response.newBuilder().setTxn(result));
    }

    /** Runs {@code meanwhile} before it answers the question with yes. */
    private Cli.Result restore(Runnable meanwhile) throws IOException {
        SampleLog log = new SampleLog(new UUID(3, 3)).fill(25, 100_000);
        Path file = Files.write(dir.resolve("b.snap"), SampleSnapshot.of(log).bytes());
        InputStream yes = new ByteArrayInputStream(new byte[] {'y', '\n'});
        InputStream operator = new InputStream() {
            private boolean asked;

            @Override
            public int read() throws IOException {
                if (!asked) {
                    asked = true;
                    meanwhile.run();
                }
                return yes.read();
            }

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                int next = read();
                to[offset] = (byte) next;
                return next < 0 ? -1 : 1;
            }
        };
        return cluster.cli()
                .with("RAFTCTL_STDIN_TTY", "1")
                .stdin(operator)
                .run("snapshot", "restore", file.toString(), "--prefix", "key-");
    }

    @Test
    void lastBatchIsSplitUnlessThePlanWasAtomic() throws IOException {
        assertThat(restore(() -> {}).exit()).isZero();
        List<KeyValue> all = List.copyOf(stored);
        List<KeyValue> allButThree = all.subList(0, all.size() - 3);
        stored.clear();
        limit = 150_000;

        Cli.Result planned = restore(() -> stored.addAll(allButThree));
        assertThat(planned.err()).contains("not atomic");
        assertThat(stored.size()).as(planned.err()).isEqualTo(all.size());

        stored.retainAll(allButThree);
        Cli.Result atomic = restore(() -> {});
        assertThat(atomic.err()).contains("in one atomic write", "over the limit");
        assertThat(stored.size()).isEqualTo(allButThree.size());
    }
}
