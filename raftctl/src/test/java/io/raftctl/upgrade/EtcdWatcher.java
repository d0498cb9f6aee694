package io.raftctl.upgrade;

import static io.raftctl.e2e.ProcessCluster.BOUND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.client.GrpcStream;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchEvent;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.protocol.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Watches all keys of one node through etcd's API. Like etcd's clients, it resumes after the last
 * revision that it saw when the node has restarted.
 */
final class EtcdWatcher implements AutoCloseable {
    /** As both the key and the end of a range, this selects all keys. */
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private final Endpoint node;
    private final List<String> changes = new ArrayList<>();
    private long next;
    private GrpcClient client;
    private GrpcStream<WatchResponse> stream;

    EtcdWatcher(String address, long first) throws IOException, InterruptedException {
        node = Endpoint.parse(address);
        next = first;
        client = GrpcClient.connect(node, null, BOUND);
        stream = watch(client, next);
    }

    private static GrpcStream<WatchResponse> watch(GrpcClient client, long first) {
        GrpcStream<WatchResponse> stream =
                client.stream("/etcdserverpb.Watch/Watch", WatchResponse.parser());
        stream.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ALL)
                        .setRangeEnd(ALL)
                        .setStartRevision(first))
                .build());
        return stream;
    }

    /** Reads on through this revision, and returns all changes as {@code REVISION TYPE KEY}. */
    List<String> through(long revision) throws IOException, InterruptedException {
        while (next <= revision) {
            try {
                add(stream.next(BOUND));
            } catch (GrpcException e) {
                if (e.status().code() != RpcCode.UNAVAILABLE) {
                    throw e;
                }
                client.close();
                client = GrpcClient.connect(node, null, BOUND);
                stream = watch(client, next);
            }
        }
        return changes;
    }

    private void add(@Nullable WatchResponse response) {
        if (response == null || response.getCanceled()) {
            throw new AssertionError("the watch of " + node + " ended: " + response);
        }
        for (WatchEvent event : response.getEventsList()) {
            assertThat(event.getKv().getModRevision())
                    .as("the next revision at %s, where each one changes one key", node)
                    .isEqualTo(next);
            changes.add(next++ + " " + event.getType() + " "
                    + event.getKv().getKey().toStringUtf8());
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
