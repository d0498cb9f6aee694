package io.raftctl.backup.etcd;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.wire.AuthStatusResponse;
import io.raftd.etcd.wire.EmptyRequest;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.LeaseTimeToLiveRequest;
import io.raftd.etcd.wire.LeaseTimeToLiveResponse;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.TxnResult;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the keys of a running etcd. All keys are read at the revision that etcd had when this
 * object was created, so they form a consistent snapshot.
 */
final class EtcdSource implements KeySource {
    private static final long PAGE_BYTES = 4 << 20;
    private static final long MAX_PAGE_KEYS = 4096;
    private static final int TTLS_AT_ONCE = 64;

    private final EtcdConnection etcd;
    private final KeyRange range;
    private final RangeResponse start;
    private final Map<Long, Long> ttls = new HashMap<>();

    /** The leases of the last page's keys, whose times to live are asked for together. */
    private final Queue<Long> upcomingLeases = new ArrayDeque<>();

    private long pageKeys = 16;

    EtcdSource(EtcdConnection etcd, KeyRange range) {
        this.etcd = etcd;
        this.range = range;
        start = countKeys(etcd, range);
    }

    @Override
    public long revision() {
        return start.getHeader().getRevision();
    }

    @Override
    public long count() {
        return start.getCount();
    }

    @Override
    public KeySource latest() {
        return new EtcdSource(etcd, range);
    }

    @Override
    public KeyCursor<KeyValue> keys() {
        return KeyCursor.over(range, new NarrowPages(this::page)::read);
    }

    @Override
    public boolean isProtected() {
        try {
            return etcd.isLoggedIn()
                    || etcd.call(
                                    "Auth/AuthStatus",
                                    EmptyRequest.getDefaultInstance(),
                                    AuthStatusResponse.parser())
                            .getEnabled();
        } catch (GrpcException e) {
            return switch (e.status().code()) {
                case PERMISSION_DENIED -> true;
                // The call is new in etcd 3.5.
                case UNIMPLEMENTED -> false;
                default -> throw refused(e);
            };
        }
    }

    @Override
    public long ttlMs(long lease) {
        if (!ttls.containsKey(lease)) {
            Set<Long> ids = new HashSet<>(Set.of(lease));
            while (ids.size() < TTLS_AT_ONCE && !upcomingLeases.isEmpty()) {
                long next = upcomingLeases.remove();
                if (!ttls.containsKey(next)) {
                    ids.add(next);
                }
            }
            try {
                ttls.putAll(etcd.attempt(member -> askTtls(member, ids)));
            } catch (GrpcException e) {
                throw refused(e);
            }
        }
        return requireNonNull(ttls.get(lease));
    }

    private Map<Long, Long> askTtls(GrpcClient member, Set<Long> ids)
            throws GrpcException, InterruptedException {
        Map<Long, CompletableFuture<LeaseTimeToLiveResponse>> calls = new HashMap<>();
        for (long id : ids) {
            calls.put(
                    id,
                    member.callAsync(
                            "/etcdserverpb.Lease/LeaseTimeToLive",
                            LeaseTimeToLiveRequest.newBuilder().setID(id).build(),
                            LeaseTimeToLiveResponse.parser()));
        }
        Map<Long, Long> found = new HashMap<>();
        for (var call : calls.entrySet()) {
            LeaseTimeToLiveResponse response = member.result(call.getValue());
            checkCluster(response.getHeader());
            found.put(call.getKey(), response.getGrantedTTL() * 1000);
        }
        return found;
    }

    private static RangeResponse countKeys(EtcdConnection etcd, KeyRange range) {
        try {
            return etcd.call(
                    "KV/Range",
                    request(Txns.span(range)).setCountOnly(true).build(),
                    RangeResponse.parser());
        } catch (GrpcException e) {
            throw refused(e);
        }
    }

    /**
     * Reads the next page of keys. A request to etcd can limit the number of keys, but not the
     * number of bytes. To keep a page near {@link #PAGE_BYTES}, this method derives the next key
     * limit from the size of the last full page. If large values follow small ones, the connection
     * refuses the page, and reading starts again with one key.
     */
    private TxnResult.OpResult page(KeySpan span) {
        try {
            RangeResponse page = etcd.call(
                    "KV/Range",
                    request(span).setRevision(revision()).setLimit(pageKeys).build(),
                    RangeResponse.parser());
            checkCluster(page.getHeader());
            if (page.getMore()) {
                long fitting = 1 + page.getKvsCount() * PAGE_BYTES / page.getSerializedSize();
                pageKeys = Math.min(fitting, Math.min(2 * pageKeys, MAX_PAGE_KEYS));
            }
            upcomingLeases.clear();
            page.getKvsList().stream()
                    .map(KeyValuePair::getLease)
                    .filter(lease -> lease != 0)
                    .forEach(upcomingLeases::add);

            return TxnResult.OpResult.newBuilder()
                    .addAllItems(
                            page.getKvsList().stream().map(EtcdSource::item).toList())
                    .setMore(page.getMore())
                    .build();
        } catch (GrpcException e) {
            if (e.status().code() != RpcCode.RESOURCE_EXHAUSTED || pageKeys == 1) {
                throw refused(e);
            }
            pageKeys = 1;
            return page(span);
        }
    }

    private static RangeRequest.Builder request(KeySpan span) {
        return RangeRequest.newBuilder()
                .setKey(span.getKey().isEmpty() ? ByteString.copyFrom(new byte[1]) : span.getKey())
                .setRangeEnd(span.getEnd());
    }

    long clusterId() {
        return start.getHeader().getClusterId();
    }

    static KeyValue item(KeyValuePair pair) {
        return KeyValue.newBuilder()
                .setKey(pair.getKey())
                .setValue(pair.getValue())
                .setLease(pair.getLease())
                .setCreateRevision(pair.getCreateRevision())
                .setModRevision(pair.getModRevision())
                .setVersion(pair.getVersion())
                .build();
    }

    private void checkCluster(ResponseHeader header) {
        if (header.getClusterId() != start.getHeader().getClusterId()) {
            throw new Failure(ErrorCode.MISMATCH, "the endpoints belong to different etcd clusters")
                    .withNext("list the members of only one cluster in --endpoints");
        }
    }

    static Failure refused(GrpcException e) {
        String message = "etcd answered: " + e.getMessage();
        return switch (e.status().code()) {
            // etcd reports a missing user or a wrong password as an invalid argument.
            case PERMISSION_DENIED, INVALID_ARGUMENT ->
                new Failure(ErrorCode.DENIED, message)
                        .withNext("use a --user or --cert that may read all keys, or add --prefix");
            case OUT_OF_RANGE ->
                new Failure(ErrorCode.FAILED, message)
                        .withNext("stop etcd's clients and its automatic compaction");
            default ->
                new Failure(ErrorCode.FAILED, message)
                        .withNext("try the same options with: etcdctl endpoint health");
        };
    }
}
