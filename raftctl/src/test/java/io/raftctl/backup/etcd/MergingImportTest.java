package io.raftctl.backup.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a merging import into nodes that accept less than they have announced. */
class MergingImportTest {
    private static final int LIMIT = 1000;
    private static final long REVISION = 100;

    private final FakeCluster cluster = new FakeCluster();
    private final List<KeyValue> stored = new CopyOnWriteArrayList<>();
    private final SampleDatabase etcd = new SampleDatabase(1);

    @AfterEach
    void close() {
        cluster.close();
    }

    private Cli.Result merge(String... more) {
        return merge(etcd.backup(), more);
    }

    private Cli.Result merge(byte[] file, String... more) {
        cluster.on(OpCase.TXN, (node, request, body) -> answer(request.getTxn()));
        return cluster.cli()
                .stdin(file)
                .run(Stream.concat(
                                Stream.of("import", "etcd", "--merge", "--file", "-"),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    private Answer answer(Txn txn) {
        if (txn.getSerializedSize() > LIMIT) {
            return Answer.failed(ErrorCode.TOO_LARGE, "over the limit");
        }
        TxnResult.Builder result = TxnResult.newBuilder().setRevision(REVISION);
        for (Txn.Op op : txn.getThenList()) {
            if (op.hasRange()) {
                result.addResultsBuilder().addAllItems(stored);
            } else {
                Txn.Put put = op.getTxn().getThen(0).getPut();
                stored.add(KeyValue.newBuilder()
                        .setKey(put.getKey())
                        .setValue(put.getValue())
                        .build());
                result.addResultsBuilder();
            }
        }
        return Answer.of(Response.newBuilder().setTxn(result));
    }

    private List<String> storedKeys() {
        return stored.stream().map(item -> item.getKey().toStringUtf8()).toList();
    }

    @Test
    void batchThatIsTooLargeIsWrittenInParts() {
        List<String> keys = List.of("a", "b", "c", "d", "e");
        keys.forEach(key -> etcd.put(key, "x".repeat(LIMIT / 3), 0));
        Cli.Result result = merge();
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(storedKeys()).isEqualTo(keys);
    }

    @Test
    void fileThatIsNoBackupIsCopiedButMayLackWrites() {
        etcd.put("a", "1", 0);

        Cli.Result result = merge(etcd.file());

        assertThat(result.exit()).isEqualTo(ErrorCode.PARTLY_DONE.exit());
        assertThat(result.err()).contains("the copy was made", "etcdctl snapshot save");
        assertThat(storedKeys()).containsExactly("a");
    }

    @Test
    void mergeThatMayNotRaiseTheRevisionWritesNothing() {
        etcd.bump(REVISION).put("a", "1", 0);
        cluster.on(
                OpCase.RESTORE,
                (node, request, body) -> Answer.failed(ErrorCode.DENIED, "no admin"));

        for (Cli.Result result : List.of(merge("--dry-run"), merge())) {
            assertThat(result.exit()).isEqualTo(6);
            assertThat(result.err())
                    .contains("revision 100 is below etcd's revision 102", "as an admin");
        }
        assertThat(storedKeys()).isEmpty();
    }

    /** Nothing tells a client that has moved from the remains of a rehearsal. */
    @Test
    void keyOnAnotherLeaseIsLeftAloneAndTheCopyIsIncomplete() {
        etcd.lease(7, 600).lease(8, 600).put("leader", "A", 7).put("plain", "1", 0);
        stored.add(KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("leader"))
                .setValue(ByteString.copyFromUtf8("B"))
                .setLease(8)
                .build());

        Cli.Result dry = merge("--dry-run");
        assertThat(dry.exit()).as(dry.err()).isZero();
        assertThat(dry.err()).contains("Would skip 1 key ('leader')");
        for (int run = 0; run < 2; run++) {
            Cli.Result result = merge("--yes");
            assertThat(result.exit()).isEqualTo(ErrorCode.PARTLY_DONE.exit());
            assertThat(result.err()).contains("but skipped 1 key ('leader')", "--force");
            assertThat(storedKeys()).containsExactly("leader", "plain");
        }
    }

    @Test
    void errorNamesTheKeyThatIsTooLargeByItself() {
        etcd.put("a", "small", 0).put("b", "x".repeat(LIMIT), 0).put("c", "small", 0);
        Cli.Result result = merge();
        assertThat(result.exit()).isEqualTo(ErrorCode.PARTLY_DONE.exit());
        assertThat(result.err())
                .contains("stopped after 1 key", "the key 'b' as too large", "--max-request");
        assertThat(storedKeys()).containsExactly("a");
    }

    @Test
    void keysBehindPasswordsBecomeOpenOnlyIfInsecure() {
        etcd.put("secret", "x", 0).user("root", "root").authentication(true);
        cluster.on(OpCase.AUTH_READ, (node, request, body) -> Answer.of(Response.newBuilder()));
        assertThat(merge("--dry-run").exit()).isZero();
        Cli.Result result = merge("--force");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains("requires passwords", "--insecure");
        assertThat(storedKeys()).isEmpty();
        assertThat(merge("--insecure").exit()).isZero();
        assertThat(storedKeys()).containsExactly("secret");
    }
}
