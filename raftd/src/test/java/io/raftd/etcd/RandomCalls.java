package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.LeaseLeasesRequest;
import io.raftd.etcd.wire.LeaseLeasesResponse;
import io.raftd.etcd.wire.LeaseStatus;
import io.raftd.etcd.wire.LeaseTimeToLiveRequest;
import io.raftd.etcd.wire.LeaseTimeToLiveResponse;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.fixture.EtcdTestClient;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;

/**
 * Makes random calls to etcd's API on a server whose store starts empty. With the same seed, two
 * servers get the same calls, provided that they give the same answers.
 */
final class RandomCalls {
    private static final int MAX_WATCHES = 4;

    /**
     * The times to live in seconds. They are so long that no lease expires during a test. The last
     * value exceeds the maximum.
     */
    private static final long[] TTLS = {86_400, 100_000, 9_000_000_000L, 9_000_000_001L};

    final AnswerLog log = new AnswerLog();
    private final EtcdTestClient client;
    private final Random random;
    private final RandomRequests requests;
    private final RandomWatches watches;
    private long compacted;

    RandomCalls(EtcdTestClient client, long seed) {
        this.client = client;
        random = new Random(seed);
        requests = new RandomRequests(random);
        watches = new RandomWatches(client, log);
    }

    /** Makes at least one call. */
    void step() throws Exception {
        int draw = random.nextInt(100);
        if (draw < 25) {
            RangeRequest range = requests.range();
            call(range, () -> client.range(range));
        } else if (draw < 48) {
            put();
        } else if (draw < 54) {
            DeleteRangeRequest delete = requests.delete();
            call(delete, () -> client.delete(delete));
        } else if (draw < 82) {
            TxnRequest txn = requests.txn();
            call(txn, () -> client.txn(txn));
        } else if (draw < 94) {
            lease(requests.lease());
        } else if (draw < 96) {
            compact();
        } else if (watches.size() < MAX_WATCHES) {
            watches.create(requests.watch(compacted), compacted);
        } else {
            catchUp();
            watches.cancelAny(random);
        }
    }

    private boolean call(Object request, Callable<Message> call) throws Exception {
        Message response = log.record(request, call);
        if (response != null) {
            ResponseHeader header = (ResponseHeader)
                    response.getField(response.getDescriptorForType().findFieldByName("header"));
            assertThat(List.of(header.getClusterId(), header.getMemberId(), header.getRaftTerm()))
                    .doesNotContain(0L);
            requests.saw(header.getRevision());
        }
        return response != null;
    }

    private void put() throws Exception {
        PutRequest put = requests.put();
        call(put, () -> client.put(put));
    }

    /**
     * Logs the watch events that are still outstanding. This method first writes a key to create a
     * new revision, and then waits until the watches report that revision. So a late answer to an
     * earlier progress request cannot end the wait.
     */
    void catchUp() throws Exception {
        long target = Math.max(requests.revision() + 1, watches.latestStart());
        while (requests.revision() < target) {
            assertThat(call(
                            "put z",
                            () -> client.put(PutRequest.newBuilder()
                                    .setKey(copyFromUtf8("z"))
                                    .build())))
                    .isTrue();
        }
        watches.catchUp(requests.revision());
    }

    private void compact() throws Exception {
        catchUp();
        long revision = requests.someRevision();
        if (call("compact " + revision, () -> client.compact(revision))) {
            compacted = revision;
        }
    }

    private void lease(long id) throws Exception {
        long ttl = TTLS[random.nextInt(TTLS.length)];
        long orNone = requests.oneIn(10) ? 0 : id;
        switch (random.nextInt(8)) {
            case 0 -> call("revoke " + orNone, () -> client.revoke(orNone));
            case 1 -> call("keep alive " + orNone, () -> client.keepAlive(orNone));
            case 2, 3 -> call("time to live " + orNone, () -> timeToLive(orNone));
            case 4 -> call("leases", this::leases);
            default -> call("grant " + id + " for " + ttl, () -> client.grant(id, ttl));
        }
    }

    /**
     * Asks for a lease's time to live. The result hides the details that vary between runs: the
     * elapsed time and the order of the keys.
     */
    private Message timeToLive(long id) throws Exception {
        LeaseTimeToLiveResponse found = client.grpc()
                .call(
                        "/etcdserverpb.Lease/LeaseTimeToLive",
                        LeaseTimeToLiveRequest.newBuilder()
                                .setID(id)
                                .setKeys(!requests.oneIn(3))
                                .build(),
                        LeaseTimeToLiveResponse.parser());
        assertThat(found.getGrantedTTL() - found.getTTL()).isBetween(0L, 3600L);
        return found.toBuilder()
                .setTTL(Long.signum(found.getTTL()))
                .clearKeys()
                .addAllKeys(found.getKeysList().stream()
                        .sorted(ByteString.unsignedLexicographicalComparator())
                        .toList())
                .build();
    }

    private Message leases() throws Exception {
        LeaseLeasesResponse found = client.grpc()
                .call(
                        "/etcdserverpb.Lease/LeaseLeases",
                        LeaseLeasesRequest.getDefaultInstance(),
                        LeaseLeasesResponse.parser());
        return found.toBuilder()
                .clearLeases()
                .addAllLeases(found.getLeasesList().stream()
                        .sorted(Comparator.comparingLong(LeaseStatus::getID))
                        .toList())
                .build();
    }
}
