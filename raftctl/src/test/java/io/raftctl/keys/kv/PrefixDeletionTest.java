package io.raftctl.keys.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code raftctl kv del --prefix} with many keys against a fake cluster. */
class PrefixDeletionTest {
    /** The most keys that fit into an answer. */
    private static final int PAGE = 8;

    private final FakeCluster cluster = new FakeCluster();
    private final NavigableSet<String> keys = new ConcurrentSkipListSet<>();

    /** The number of keys that each write has deleted. */
    private final List<Integer> writes = new CopyOnWriteArrayList<>();

    private volatile int allowedWrites = Integer.MAX_VALUE;

    @BeforeEach
    void serve() {
        cluster.on(OpCase.TXN, (node, request, body) -> run(request.getTxn().getThen(0)));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Answer run(Txn.Op op) {
        TxnResult.Builder result = TxnResult.newBuilder();
        if (op.hasRange()) {
            NavigableSet<String> found = within(op.getRange().getKeys());
            TxnResult.OpResult.Builder page = result.addResultsBuilder().setCount(found.size());
            found.stream()
                    .limit(Math.min(PAGE, op.getRange().getLimit()))
                    .forEach(key -> page.addItemsBuilder().setKey(ByteString.copyFromUtf8(key)));
            page.setMore(page.getItemsCount() < found.size());
        } else if (writes.size() == allowedWrites) {
            return Answer.failed(ErrorCode.DENIED, "not allowed");
        } else {
            NavigableSet<String> found = within(op.getDelete().getKeys());
            writes.add(found.size());
            result.setDeleted(found.size()).setRevision(writes.size());
            found.clear();
        }
        return Answer.of(Response.newBuilder().setTxn(result));
    }

    private NavigableSet<String> within(KeySpan span) {
        return keys.subSet(span.getKey().toStringUtf8(), true, span.getEnd().toStringUtf8(), false);
    }

    private void fill(int count) {
        IntStream.range(0, count).forEach(i -> keys.add("a/" + i));
    }

    private Result delete(String options) {
        return cluster.cli().run(("kv del --prefix a/ " + options).split(" ", -1));
    }

    @Test
    void batchesAreNoLargerThanAskedOrThanAnAnswer() {
        fill(11);
        Result result = delete("--batch 5 -y");
        assertThat(writes).containsExactly(5, 5, 1);
        assertThat(result.out()).isEqualTo("3\n");
        assertThat(result.err()).contains("Deleted 5 of 11 keys", "Deleted 11 keys");
        writes.clear();
        fill(20);
        assertThat(delete("--batch " + Long.MAX_VALUE + " -y -o json").out())
                .contains("\"keys\":20");
        assertThat(writes).containsExactly(7, 7, 6);
    }

    @Test
    void stoppedDeletionSaysHowFarItGotAndCanRunAgain() {
        fill(11);
        allowedWrites = 0;
        assertThat(delete("--batch 5 -y").err()).doesNotContain("stopped after");
        allowedWrites = 1;
        Result stopped = delete("--batch 5 -y -o json");
        assertThat(stopped.out() + stopped.err())
                .containsIgnoringCase("partly")
                .contains("stopped after 5 of 11 keys", "run this command again");
        allowedWrites = Integer.MAX_VALUE;
        assertThat(delete("--batch 5 -y").exit()).isZero();
        assertThat(keys).isEmpty();
    }

    @Test
    void planNamesTheCostOfEachWay() {
        fill(49_999);
        assertThat(delete("--dry-run").out()).doesNotContain("--batch");
        fill(50_000);
        assertThat(delete("--dry-run").out()).contains("writes will wait", "add --batch 10000");
        assertThat(delete("--batch 100 --dry-run").out())
                .contains("Not atomic")
                .doesNotContain("will wait");
        assertThat(writes).isEmpty();
        assertThat(delete("-y").exit()).isZero();
        assertThat(writes).containsExactly(50_000);
    }

    @Test
    void batchNeedsAPrefixAndAPositiveSize() {
        assertThat(delete("--batch 0 -y").exit()).isEqualTo(2);
        assertThat(cluster.cli().run("kv", "del", "a", "--batch", "5").err())
                .contains("--batch needs --prefix");
    }
}
