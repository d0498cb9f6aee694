package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftd.fixture.EtcdTestClient.BOUND;
import static io.raftd.fixture.EtcdTestClient.next;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.raftd.etcd.client.GrpcStream;
import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.etcd.wire.AuthenticateResponse;
import io.raftd.etcd.wire.CampaignRequest;
import io.raftd.etcd.wire.CampaignResponse;
import io.raftd.etcd.wire.LeaderKey;
import io.raftd.etcd.wire.LeaderRequest;
import io.raftd.etcd.wire.LeaderResponse;
import io.raftd.etcd.wire.LockRequest;
import io.raftd.etcd.wire.LockResponse;
import io.raftd.etcd.wire.ProclaimRequest;
import io.raftd.etcd.wire.ProclaimResponse;
import io.raftd.etcd.wire.ResignRequest;
import io.raftd.etcd.wire.ResignResponse;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.UnlockRequest;
import io.raftd.etcd.wire.UnlockResponse;
import io.raftd.fixture.EtcdTestClient;
import org.jspecify.annotations.Nullable;

/**
 * Makes a fixed sequence of calls to etcd's API, to test locks, elections and limits.
 * {@link RandomCalls} does not generate these calls.
 */
record ScriptedCalls(EtcdTestClient client, AnswerLog log) {
    private static final String ELECTION = "/v3electionpb.Election/";
    private static final ByteString NAME = copyFromUtf8("queue");

    void run() throws Exception {
        for (long lease = 101; lease <= 104; lease++) {
            client.grant(lease, 3600);
        }
        locks();
        election();
        log.record(
                "largest put",
                () -> ResponseHeader.newBuilder()
                        .setRevision(client.put("large", (1536 << 10) - 64))
                        .build());
        log.record(
                "too large put",
                () -> ResponseHeader.newBuilder()
                        .setRevision(client.put("large", 1536 << 10))
                        .build());
        log.record("short lease", () -> client.grant(105, -5));
        log.record("negative compaction", () -> client.compact(-1));
        call(
                "/etcdserverpb.Auth/Authenticate",
                AuthenticateRequest.newBuilder().setName("root").build(),
                AuthenticateResponse.parser());
        // This comes last and without its header, because in raftd it takes a revision.
        log.record(
                "lock again", () -> next(lock(102, 1)).toBuilder().clearHeader().build());
    }

    private <R extends Message> @Nullable R call(String path, Message request, Parser<R> parser)
            throws Exception {
        return log.record(request, () -> client.grpc().call(path, request, parser));
    }

    private <R> GrpcStream<R> start(String path, Message request, Parser<R> parser) {
        GrpcStream<R> stream = client.grpc().stream(path, parser);
        stream.send(request);
        stream.halfClose();
        return stream;
    }

    private void awaitQueue(int length) {
        await().atMost(BOUND)
                .until(() ->
                        client.range(EtcdTestClient.prefix("queue/").build()).getCount() == length);
    }

    private GrpcStream<LockResponse> lock(long lease, int length) {
        var stream = start(
                "/v3lockpb.Lock/Lock",
                LockRequest.newBuilder().setName(NAME).setLease(lease).build(),
                LockResponse.parser());
        awaitQueue(length);
        return stream;
    }

    private void unlock(@Nullable LockResponse held) throws Exception {
        call(
                "/v3lockpb.Lock/Unlock",
                UnlockRequest.newBuilder().setKey(requireNonNull(held).getKey()).build(),
                UnlockResponse.parser());
    }

    private void locks() throws Exception {
        log.record("lock with unknown lease", () -> next(lock(999, 0)));
        LockResponse first = log.record("lock", () -> next(lock(101, 1)));
        var cancelled = lock(102, 2);
        var patient = lock(103, 3);
        var expiring = lock(104, 4);
        cancelled.close();
        awaitQueue(3);
        client.revoke(104);
        unlock(first);
        unlock(log.record("waiting lock", () -> next(patient)));
        log.record("expired waiter", () -> next(expiring));
        unlock(LockResponse.getDefaultInstance());
    }

    private GrpcStream<CampaignResponse> campaign(long lease, String value) {
        return start(
                ELECTION + "Campaign",
                CampaignRequest.newBuilder()
                        .setName(NAME)
                        .setLease(lease)
                        .setValue(copyFromUtf8(value))
                        .build(),
                CampaignResponse.parser());
    }

    private void election() throws Exception {
        LeaderRequest query = LeaderRequest.newBuilder().setName(NAME).build();
        call(ELECTION + "Leader", query, LeaderResponse.parser());
        var observer = start(ELECTION + "Observe", query, LeaderResponse.parser());
        LeaderKey first = requireNonNull(log.record("campaign", () -> next(campaign(101, "one"))))
                .getLeader();
        log.record("observe", () -> next(observer));
        log.record("campaign again", () -> next(campaign(101, "again")).getLeader());
        log.record("observe", () -> next(observer));
        var second = campaign(102, "two");
        awaitQueue(2);
        ProclaimRequest proclaim =
                ProclaimRequest.newBuilder().setLeader(first).setValue(NAME).build();
        call(ELECTION + "Proclaim", proclaim, ProclaimResponse.parser());
        log.record("observe", () -> next(observer));
        call(
                ELECTION + "Resign",
                ResignRequest.newBuilder().setLeader(first).build(),
                ResignResponse.parser());
        // Ignore the header. In it, etcd reports the revision at which the campaign began, whereas
        // raftd reports the current revision.
        log.record("waiting campaign", () -> next(second).getLeader());
        log.record("observe", () -> next(observer));
        call(ELECTION + "Leader", query, LeaderResponse.parser());
        call(ELECTION + "Proclaim", proclaim, ProclaimResponse.parser());
        call(
                ELECTION + "Proclaim",
                ProclaimRequest.getDefaultInstance(),
                ProclaimResponse.parser());
        call(ELECTION + "Resign", ResignRequest.getDefaultInstance(), ResignResponse.parser());
        observer.close();
    }
}
