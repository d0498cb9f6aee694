package io.raftd.cluster;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.etcd.wire.Compare;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.DeleteRangeResponse;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchEvent;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.fixture.EtcdTestClient;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks a follower for answers that are larger than any buffer of a node. */
@Tag("gate")
class EtcdLargeAnswersIT {
    private static final int KEYS = 50;
    private static final int VALUE_BYTES = 500_000;

    @TempDir
    private Path directory;

    @Test
    void followerAnswersWritesInFull() throws Exception {
        try (RelayedCluster cluster = new RelayedCluster(directory, 3)) {
            cluster.launchAll();
            cluster.awaitWritable(EtcdTestClient.BOUND);
            String leader = cluster.leader();
            String follower = cluster.nodes().stream()
                    .filter(node -> !node.equals(leader))
                    .findFirst()
                    .orElseThrow();
            try (EtcdTestClient client = EtcdTestClient.connect(cluster.port(follower))) {
                for (int i = 0; i < KEYS; i++) {
                    client.put("big/" + (100 + i), VALUE_BYTES + i);
                }
                failedComparisonsReturnTheValue(client);
                sortByValueTakesSeveralRounds(client);
                deletionReturnsAndReportsEveryValue(client);
            }
        }
    }

    private static void failedComparisonsReturnTheValue(EtcdTestClient client) throws Exception {
        ByteString key = copyFromUtf8("big/100");
        TxnRequest swap = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(key).setVersion(7))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key)))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
        var calls = Stream.generate(() ->
                        client.grpc().callAsync("/etcdserverpb.KV/Txn", swap, TxnResponse.parser()))
                .limit(80)
                .toList();
        for (var call : calls) {
            TxnResponse failed = call.get();
            assertThat(failed.getSucceeded()).isFalse();
            assertThat(numbers(failed.getResponses(0).getResponseRange().getKvsList()))
                    .containsExactly(0);
        }
    }

    private static void sortByValueTakesSeveralRounds(EtcdTestClient client) throws Exception {
        RangeResponse found = client.range(EtcdTestClient.prefix("big/")
                .setSortTarget(RangeRequest.SortTarget.VALUE)
                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                .setLimit(KEYS - 1)
                .build());
        assertThat(numbers(found.getKvsList()))
                .isEqualTo(IntStream.range(1, KEYS).mapToObj(i -> KEYS - i).toList());
        assertThat(found.getMore()).isTrue();
        assertThat(found.getCount()).isEqualTo(KEYS);
    }

    private static void deletionReturnsAndReportsEveryValue(EtcdTestClient client)
            throws Exception {
        List<Integer> all = IntStream.range(0, KEYS).boxed().toList();
        var watch = client.watch("big/", WatchCreateRequest.newBuilder().setPrevKv(true));
        DeleteRangeResponse deleted = client.delete(DeleteRangeRequest.newBuilder()
                .setKey(copyFromUtf8("big/"))
                .setRangeEnd(copyFromUtf8("big0"))
                .setPrevKv(true)
                .build());
        assertThat(numbers(deleted.getPrevKvsList())).isEqualTo(all);
        WatchResponse whole = EtcdTestClient.next(watch);
        assertThat(numbers(whole.getEventsList().stream()
                        .map(WatchEvent::getPrevKv)
                        .toList()))
                .isEqualTo(all);
        long next = client.put("big/next", 1);
        assertThat(EtcdTestClient.next(watch).getEventsList())
                .map(event -> event.getKv().getModRevision())
                .containsExactly(next);
    }

    /** Returns the number of each item, which is encoded in the size of its value. */
    private static List<Integer> numbers(List<KeyValuePair> items) {
        return items.stream().map(item -> item.getValue().size() - VALUE_BYTES).toList();
    }
}
