package io.raftctl.storm;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.raftd.fixture.EtcdTestClient.BOUND;
import static io.raftd.fixture.EtcdTestClient.prefix;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.client.api.CompactedException;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.RaftdException;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Scan;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * One client of {@link StormIT}. Each step makes a random heavy request, which may be refused.
 *
 * @param outcomes counts how the steps have ended
 */
record Storm(List<Endpoint> nodes, Random random, Map<String, Integer> outcomes) {
    private static final int LARGEST_VALUE = (1536 << 10) - 128;
    private static final int OPERATIONS = 128;
    private static final String GRANT = "/etcdserverpb.Lease/LeaseGrant";
    private static final RangeRequest COUNT = prefix("data/").setCountOnly(true).build();

    /** What the cause of a refusal for lack of a resource must say: which one. */
    private static final Pattern LIMIT = Pattern.compile(
            "too many (requests|watches): .+ of .+ are in use|too many (forwarded )?writes"
                    + "|too many answers|timed out while queued|state is (full|near)"
                    + "|leader's disk|still applying its log|leadership transfer is"
                    + "|memory for open reads|transactions over many keys");

    /** The other errors that name a limit, or that a paused node explains. */
    private static final List<String> EXPECTED = List.of(
            "too many answers",
            "memory for open reads",
            "while the node is short of memory for requests",
            "compacted",
            "timed out",
            "no leader",
            "deadline",
            "no answer within",
            "connection");

    enum Step {
        LARGEST_PUT,
        QUEUED_TRANSACTIONS,
        LIST_ALL,
        COUNT_ALL,
        DELETE_WITH_VALUES,
        REVOKE_MANY_KEYS,
        CROWD_OF_WATCHES,
        STALLED_JSON_READER,
        STALLED_SNAPSHOT,
        SORT_AT_OLD_REVISION,
        NESTED_COUNTS,
        COMPACT,
        CROWD_OF_LEASES,
        CROWD_OF_LOCK_WAITERS,
        NATIVE_PUT_AND_SCAN,
        NATIVE_WATCH_LIST_AND_DELETE
    }

    /** Makes a random step. One in four is among those that have not succeeded yet. */
    void step(List<Step> missing) throws Exception {
        List<Step> steps =
                missing.isEmpty() || random.nextInt(4) > 0 ? List.of(Step.values()) : missing;
        String outcome = attempt(steps.get(random.nextInt(steps.size())));
        // Otherwise the store would stay full, and hardly any large write would be applied.
        if (outcome.contains("state is full") || outcome.contains("state is near")) {
            attempt(Step.DELETE_WITH_VALUES);
        }
    }

    private String attempt(Step step) throws Exception {
        Endpoint node = nodes.get(random.nextInt(nodes.size()));
        String outcome = "ok";
        try (EtcdTestClient client = EtcdTestClient.connect(node)) {
            client.grpc().limitResponses(Integer.MAX_VALUE);
            run(step, node, client);
        } catch (GrpcException e) {
            outcome = String.valueOf(e.getMessage());
            if (e.status().code() == RpcCode.RESOURCE_EXHAUSTED) {
                outcome += " (" + e.status().cause() + ")";
                assertThat(e.status().cause()).as("%s: %s", step, outcome).containsPattern(LIMIT);
            } else {
                assertThat(outcome).as("%s", step).containsAnyOf(EXPECTED.toArray(String[]::new));
            }
        } catch (RaftdException e) {
            outcome = String.valueOf(e.getMessage());
            if (!(e instanceof CompactedException)) {
                assertThat(outcome).as("%s", step).containsPattern(LIMIT);
            }
        } catch (IOException paused) {
            outcome = "no connection";
        }
        outcomes.merge(step + ": " + outcome.replaceAll("[0-9][0-9.]*", "N"), 1, Integer::sum);
        return outcome;
    }

    private void run(Step step, Endpoint node, EtcdTestClient client) throws Exception {
        String area = "storm/" + random.nextInt(4) + "/";
        switch (step) {
            case LARGEST_PUT -> client.put(area + "large", LARGEST_VALUE);
            case QUEUED_TRANSACTIONS -> write(client, area, 0, 2000);
            case LIST_ALL ->
                client.range(prefix("data/").setKeysOnly(random.nextBoolean()).build());
            case COUNT_ALL -> await(atOnce(client, "/etcdserverpb.KV/Range", 500, i -> COUNT));
            case DELETE_WITH_VALUES ->
                client.delete(DeleteRangeRequest.newBuilder()
                        .setKey(copyFromUtf8("storm/"))
                        .setRangeEnd(prefix("storm/").getRangeEnd())
                        .setPrevKv(true)
                        .build());
            case REVOKE_MANY_KEYS -> {
                long lease = client.grant(0, 30).getID();
                write(client, area, lease, 50);
                client.revoke(lease);
            }
            case CROWD_OF_WATCHES -> watch(client, area);
            case STALLED_JSON_READER -> stall(node, client, area);
            case STALLED_SNAPSHOT -> {
                String method = "/etcdserverpb.Maintenance/Snapshot";
                try (var stream = client.grpc().stream(method, Empty.parser())) {
                    stream.send(Empty.getDefaultInstance());
                    stream.halfClose();
                    overwrite(client, area);
                }
            }
            case SORT_AT_OLD_REVISION ->
                client.range(prefix("storm/")
                        .setRevision(recentRevision(client))
                        .setSortTarget(RangeRequest.SortTarget.MOD)
                        .setSortOrder(RangeRequest.SortOrder.DESCEND)
                        .build());
            case NESTED_COUNTS -> client.txn(nestedCounts(area));
            case COMPACT -> client.compact(recentRevision(client));
            case CROWD_OF_LEASES -> {
                var grant = LeaseGrantRequest.newBuilder().setTTL(2).build();
                await(atOnce(client, GRANT, 3000, i -> grant));
                client.grpc()
                        .call(
                                "/etcdserverpb.Lease/LeaseLeases",
                                Empty.getDefaultInstance(),
                                Empty.parser());
            }
            case CROWD_OF_LOCK_WAITERS -> queueAndGiveUp(client);
            case NATIVE_PUT_AND_SCAN -> useOwnProtocol(area);
            case NATIVE_WATCH_LIST_AND_DELETE -> {
                try (var own = RaftdClient.connect(new ClientOptions(nodes, BOUND, BOUND));
                        var unread = own.watch(Keys.prefix("storm/"))) {
                    assertThat(own.list(Keys.prefix("data/")).items()).isNotEmpty();
                    own.delete(Keys.prefix(area));
                    assertThat(unread.startRevision()).isPositive();
                }
            }
        }
    }

    private static long recentRevision(EtcdTestClient client) throws Exception {
        return Math.max(1, client.status().getHeader().getRevision() - 20);
    }

    /** Returns a write with as many counts as etcd's limits on nesting allow. */
    private static TxnRequest nestedCounts(String area) {
        TxnRequest.Builder inner = TxnRequest.newBuilder();
        TxnRequest.Builder outer = TxnRequest.newBuilder();
        for (int i = 0; i < OPERATIONS / 2; i++) {
            inner.addSuccessBuilder().setRequestRange(COUNT);
        }
        for (int i = 1; i < OPERATIONS / 2; i++) {
            outer.addSuccessBuilder().setRequestTxn(inner);
        }
        outer.addSuccessBuilder().setRequestPut(PutRequest.newBuilder().setKey(copyFromUtf8(area)));
        return outer.build();
    }

    /** Queues for the lock that the test holds. No call may get it. */
    private void queueAndGiveUp(EtcdTestClient client) throws Exception {
        long first = random.nextLong(1L << 32, 1L << 62);
        var grant = LeaseGrantRequest.newBuilder().setTTL(5);
        await(atOnce(client, GRANT, 300, i -> grant.setID(first + i).build()));
        var calls = atOnce(client, StormIT.LOCK, 300, i -> StormIT.lock(first + i));
        client.range(COUNT);
        assertThat(calls).noneMatch(call -> call.isDone() && !call.isCompletedExceptionally());
    }

    /** Writes the same keys four times. All at once, they would hardly ever be admitted. */
    private static void overwrite(EtcdTestClient client, String area) throws Exception {
        for (int i = 0; i < 4; i++) {
            write(client, area, 0, 50);
        }
    }

    /** Starts all transactions at once. They write at most 6,400 different keys. */
    private static void write(EtcdTestClient client, String area, long lease, int transactions)
            throws Exception {
        await(atOnce(client, "/etcdserverpb.KV/Txn", transactions, t -> {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = 0; i < OPERATIONS; i++) {
                txn.addSuccessBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(copyFromUtf8(area + t % 50 + "/" + i))
                                .setLease(lease));
            }
            return txn.build();
        }));
    }

    private static List<CompletableFuture<?>> atOnce(
            EtcdTestClient client, String method, int count, IntFunction<Message> request) {
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            calls.add(client.grpc().callAsync(method, request.apply(i), Empty.parser()));
        }
        return calls;
    }

    private static void await(List<CompletableFuture<?>> calls) throws Exception {
        try {
            CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new)).get(300, SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof GrpcException refused ? refused : e;
        }
    }

    /** Writes under watches that start in the past, and whose events nobody reads. */
    private static void watch(EtcdTestClient client, String area) throws Exception {
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(copyFromUtf8("storm/"))
                        .setRangeEnd(prefix("storm/").getRangeEnd())
                        .setPrevKv(true)
                        .setStartRevision(recentRevision(client)))
                .build();
        try (var stream = client.watches()) {
            for (int i = 0; i < 3000; i++) {
                stream.send(create);
            }
            write(client, area, 0, 20);
        }
    }

    /** Asks for every key as JSON, and overwrites keys instead of reading the answer. */
    private static void stall(Endpoint node, EtcdTestClient client, String area) throws Exception {
        String body = "{\"key\":\"AA==\",\"range_end\":\"AA==\"}";
        String request = "POST /v3/kv/range HTTP/1.1\r\nContent-Length: " + body.length()
                + "\r\n\r\n" + body;
        try (Socket socket = new Socket(node.host(), node.port());
                OutputStream out = socket.getOutputStream()) {
            out.write(request.getBytes(StandardCharsets.US_ASCII));
            overwrite(client, area);
        }
    }

    private void useOwnProtocol(String area) {
        try (ClusterClient own = new ClusterClient(new ClientOptions(nodes, BOUND, BOUND))) {
            Outcome put = own.put(
                    copyFromUtf8(area + "large"), ByteString.copyFrom(new byte[LARGEST_VALUE]));
            assertThat(put.code()).as(put.message()).isIn(ErrorCode.OK, ErrorCode.STATE_FULL);
            Outcome scan =
                    own.scan(Scan.newBuilder().setPrefix(copyFromUtf8("data/")).build());
            assertThat(scan.code()).as(scan.message()).isEqualTo(ErrorCode.OK);
        }
    }
}
