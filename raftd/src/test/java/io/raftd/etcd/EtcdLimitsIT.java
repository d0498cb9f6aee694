package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftd.fixture.EtcdTestClient.next;
import static io.raftd.fixture.EtcdTestClient.prefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.DeleteRangeResponse;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.StatusRequest;
import io.raftd.etcd.wire.StatusResponse;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.fixture.DaemonProcess;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the parts of raftd's etcd API that the comparison with a real etcd does not cover: large
 * results and watches without events.
 */
class EtcdLimitsIT {
    private static final int KEYS = 12;
    private static final int VALUE_BYTES = 500_000;

    @TempDir
    private Path directory;

    private DaemonProcess start(Endpoint address, boolean etcd) {
        return new DaemonProcess(
                directory,
                "raftd",
                "--id=n1",
                "--listen=" + address,
                "--data=" + directory.resolve("data"),
                "--bootstrap=n1=" + address,
                "--max-state=60MiB",
                "--etcd=" + etcd);
    }

    @Test
    void apiCanBeTurnedOff() throws Exception {
        Endpoint address = new Endpoint("127.0.0.1", FreePorts.one());
        try (DaemonProcess node = start(address, false)) {
            node.awaitReady();
            assertThatThrownBy(() -> {
                        try (EtcdTestClient client = EtcdTestClient.connect(address)) {
                            client.status();
                        }
                    })
                    .isInstanceOf(GrpcException.class);
        }
    }

    @Test
    void resultsAndWatchesAreComplete() throws Exception {
        Endpoint address = new Endpoint("127.0.0.1", FreePorts.one());
        try (DaemonProcess node = start(address, true).awaitReady();
                EtcdTestClient client = EtcdTestClient.connect(address)) {
            var silent = client.watch(
                    "silent/", WatchCreateRequest.newBuilder().setProgressNotify(true));
            for (int i = 0; i < KEYS; i++) {
                client.put("big/" + (char) ('a' + i), VALUE_BYTES + i);
            }
            rangesSpanPages(client);
            headersOfAReplayFollowItsEvents(client);
            deletionReturnsAllItems(client);
            nothingComesBetweenFragments(client);
            long revision = client.put("other", 1);
            WatchResponse progress = next(silent);
            while (progress.getHeader().getRevision() < revision) {
                progress = next(silent);
            }
            assertThat(progress.toBuilder().clearHeader().build())
                    .isEqualTo(WatchResponse.getDefaultInstance());
            assertThatThrownBy(() -> client.grpc()
                            .call(
                                    "/etcdserverpb.Cluster/MemberAdd",
                                    StatusRequest.getDefaultInstance(),
                                    StatusResponse.parser()))
                    .hasMessageEndingWith("next: raftctl member add");
            assertThat(node.stop()).isZero();
            assertThatThrownBy(() -> {
                        next(silent);
                        next(silent);
                    })
                    .hasMessage("etcdserver: server stopped");
        }
    }

    /** Returns the number of each item. An item's number is encoded in the size of its value. */
    private static List<Integer> numbers(List<KeyValuePair> items) {
        return items.stream().map(item -> item.getValue().size() - VALUE_BYTES).toList();
    }

    private static List<Integer> first(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    private static void rangesSpanPages(EtcdTestClient client) throws Exception {
        for (int limit : new int[] {0, 9, 10, KEYS}) {
            RangeResponse found = client.range(prefix("big/").setLimit(limit).build());
            assertThat(numbers(found.getKvsList())).isEqualTo(first(limit == 0 ? KEYS : limit));
            assertThat(found.getCount()).isEqualTo(KEYS);
            assertThat(found.getMore()).isEqualTo(found.getKvsCount() < KEYS);
        }
        RangeRequest.Builder newest = prefix("big/")
                .setSortTarget(RangeRequest.SortTarget.MOD)
                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                .setLimit(4);
        assertThat(numbers(client.range(newest.build()).getKvsList()))
                .containsExactly(11, 10, 9, 8);
        assertThat(numbers(client.range(newest.setRevision(11).build()).getKvsList()))
                .containsExactly(9, 8, 7, 6);

        RequestOp read = RequestOp.newBuilder().setRequestRange(prefix("big/")).build();
        RequestOp add = RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(copyFromUtf8("big/z")))
                .build();
        TxnResponse before = client.txn(
                TxnRequest.newBuilder().addSuccess(read).addSuccess(add).build());
        assertThat(numbers(before.getResponses(0).getResponseRange().getKvsList()))
                .isEqualTo(first(KEYS));
        TxnRequest between = TxnRequest.newBuilder()
                .addSuccess(QueueKeys.delete(copyFromUtf8("big/z")))
                .addSuccess(read)
                .addSuccess(QueueKeys.delete(copyFromUtf8("big/l")))
                .build();
        assertThat(numbers(
                        client.txn(between).getResponses(1).getResponseRange().getKvsList()))
                .isEqualTo(first(KEYS));
    }

    private static void deletionReturnsAllItems(EtcdTestClient client) throws Exception {
        var watch = client.watch(
                "big/", WatchCreateRequest.newBuilder().setPrevKv(true).setFragment(true));
        DeleteRangeResponse deleted = client.delete(DeleteRangeRequest.newBuilder()
                .setKey(copyFromUtf8("big/"))
                .setRangeEnd(copyFromUtf8("big0"))
                .setPrevKv(true)
                .build());
        assertThat(numbers(deleted.getPrevKvsList())).isEqualTo(first(KEYS - 1));
        List<KeyValuePair> seen = new ArrayList<>();
        for (boolean more = true; more; ) {
            WatchResponse fragment = next(watch);
            assertThat(fragment.getSerializedSize()).isLessThan(2 << 20);
            fragment.getEventsList().forEach(event -> seen.add(event.getPrevKv()));
            more = fragment.getFragment();
        }
        assertThat(numbers(seen)).isEqualTo(first(KEYS - 1));
    }

    private static void headersOfAReplayFollowItsEvents(EtcdTestClient client) throws Exception {
        try (var watch =
                client.watch("big/", WatchCreateRequest.newBuilder().setStartRevision(1))) {
            for (int i = 0; i < KEYS; i++) {
                WatchResponse response = next(watch);
                assertThat(response.getEventsList())
                        .extracting(event -> event.getKv().getModRevision())
                        .containsExactly(response.getHeader().getRevision());
            }
        }
    }

    /** The revision is larger than the stream's buffers, so requests arrive while it is sent. */
    private static void nothingComesBetweenFragments(EtcdTestClient client) throws Exception {
        int keys = 40;
        for (int i = 0; i < keys; i++) {
            client.put("part/" + i, VALUE_BYTES);
        }
        WatchRequest another = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(copyFromUtf8("part/9")))
                .build();
        try (var stream = client.watch(
                "part/", WatchCreateRequest.newBuilder().setPrevKv(true).setFragment(true))) {
            stream.send(another);
            assertThat(next(stream).getCreated()).isTrue();
            long revision = client.delete(DeleteRangeRequest.newBuilder()
                            .setKey(copyFromUtf8("part/"))
                            .setRangeEnd(copyFromUtf8("part0"))
                            .build())
                    .getHeader()
                    .getRevision();
            assertThat(next(stream).getFragment()).isTrue();
            stream.send(another);
            for (int i = 2; i <= keys; i++) {
                WatchResponse fragment = next(stream);
                assertThat(fragment.getWatchId()).isZero();
                assertThat(fragment.getFragment()).isEqualTo(i < keys);
                assertThat(fragment.getHeader().getRevision()).isEqualTo(revision);
            }
            assertThat(List.of(next(stream).getWatchId(), next(stream).getWatchId()))
                    .containsExactlyInAnyOrder(1L, 2L);
        }
    }
}
