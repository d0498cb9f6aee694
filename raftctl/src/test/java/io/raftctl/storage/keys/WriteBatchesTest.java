package io.raftctl.storage.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.FakeCluster;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Txn;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which batches are split, with a consumer that takes at most two writes at once. */
class WriteBatchesTest {
    private final FakeCluster cluster = new FakeCluster();
    private final ClusterClient client = cluster.cli().globals().clients().create();
    private final List<Integer> written = new ArrayList<>();

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private WriteBatches<Integer> filled(int writes, ErrorCode refusal) {
        WriteBatches<Integer> batches =
                new WriteBatches<>(client, number -> Txn.Op.getDefaultInstance(), batch -> {
                    if (batch.size() > 2) {
                        throw new Failure(refusal, "refused " + batch.size());
                    }
                    written.addAll(batch);
                });
        for (int i = 0; i < writes; i++) {
            batches.add(i, ByteString.copyFromUtf8("k" + i), ByteString.EMPTY);
        }
        return batches;
    }

    @Test
    void atomicWriteIsNotSplit() {
        assertThatThrownBy(filled(5, ErrorCode.TOO_LARGE)::flushAtomicallyIfAlone)
                .hasMessage("refused 5");
        assertThat(written).isEmpty();
    }

    @Test
    void everyBatchOfALargerJobIsSplitInOrder() {
        WriteBatches<Integer> batches = filled(200, ErrorCode.TOO_LARGE);
        batches.flushAtomicallyIfAlone();
        assertThat(written).isEqualTo(IntStream.range(0, 200).boxed().toList());
        assertThat(batches.count()).isEqualTo(2);
    }

    @Test
    void otherFailuresAreNotRetried() {
        assertThatThrownBy(filled(5, ErrorCode.UNKNOWN_OUTCOME)::flush).hasMessage("refused 5");
        assertThat(written).isEmpty();
    }
}
