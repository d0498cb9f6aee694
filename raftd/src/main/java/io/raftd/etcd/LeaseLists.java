package io.raftd.etcd;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.ByteString;
import io.raftd.etcd.wire.LeaseLeasesResponse;
import io.raftd.etcd.wire.LeaseStatus;
import io.raftd.etcd.wire.LeaseTimeToLiveRequest;
import io.raftd.etcd.wire.LeaseTimeToLiveResponse;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.mvcc.LeaseView;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Request;
import io.raftd.read.SortedWalk;
import io.raftd.read.Walk;
import io.raftd.security.Caller;
import io.raftd.server.store.LeaseSight;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the two methods of etcd's Lease service whose answers can be of any size. */
final class LeaseLists {
    private LeaseLists() {}

    static void timeToLive(EtcdCall call, LeaseTimeToLiveRequest request) {
        LeaseOp.Read.Builder equivalent =
                LeaseOp.Read.newBuilder().setId(request.getID()).setKeys(request.getKeys());
        whenCurrent(call, equivalent, read -> timeToLive(read, request.getID(), request.getKeys()));
    }

    private static EtcdRead.Answer timeToLive(EtcdRead read, long id, boolean withKeys) {
        Backend backend = read.call.backend();
        LeaseView view = read.reader.leases();
        LeaseInfo lease = view.get(id, backend.status().machine().clusterTimeMs());
        LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder()
                .setHeader(backend.header(read.reader.revision()))
                .setID(id)
                .setTTL(-1);
        if (lease != null) {
            // etcd rounds the remaining time down, and some time has always passed since the
            // renewal. Subtract 1 ms to get the same result.
            response.setTTL((lease.remainingMs() - 1) / 1000)
                    .setGrantedTTL(LeaseService.seconds(lease.ttlMs()));
        }
        LeaseSight sight = sight(read);
        if (withKeys && !sight.lists(view, id)) {
            return _ -> read.fail(EtcdErrors.DENIED);
        }
        byte[] first = lease != null && withKeys ? view.keyAfter(id, new byte[0]) : null;
        LongField<ByteString> keys = new LongField<>(
                read,
                () -> Walk.iterate(first, key -> view.keyAfter(id, key)).map(key -> {
                    read.reader.touch();
                    return sight.shows(key) ? unsafeWrap(key) : null;
                }),
                ByteString::size);
        return budget -> {
            if (keys.collect(budget)) {
                read.send(keys.response(
                        response,
                        LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER,
                        response::addAllKeys,
                        () -> null));
            }
        };
    }

    private static LeaseSight sight(EtcdRead read) {
        Caller caller = read.call.backend().authorizer().refresh(read.call.caller());
        return new LeaseSight(caller, caller.prefix().toByteArray());
    }

    static void leases(EtcdCall call) {
        whenCurrent(call, LeaseOp.Read.newBuilder(), LeaseLists::leases);
    }

    /** Lists the leases as etcd does: the one that expires first comes first. */
    private static EtcdRead.Answer leases(EtcdRead read) {
        Backend backend = read.call.backend();
        LeaseView view = read.reader.leases();
        long count = backend.services().store().totals().leases();
        long nowMs = backend.status().machine().clusterTimeMs();
        LeaseLeasesResponse.Builder response =
                LeaseLeasesResponse.newBuilder().setHeader(backend.header(read.reader.revision()));
        LeaseSight sight = sight(read);
        Supplier<Walk<SortedWalk.Entry>> unsorted = () -> Walk.iterate(
                        view.after(0, nowMs), lease -> view.after(lease.id(), nowMs))
                .map(lease -> sight.lists(view, lease.id()) ? lease : null)
                .map(lease -> new SortedWalk.Entry(
                        lease.remainingMs(),
                        Frame.EMPTY,
                        ByteBuffer.allocate(Long.BYTES).putLong(lease.id()).array()));
        LongField<LeaseStatus> leases = new LongField<>(
                read,
                () -> new SortedWalk(unsorted, false, Long.MAX_VALUE, read.sortBytes())
                        .map(entry -> {
                            read.reader.touch();
                            return LeaseStatus.newBuilder()
                                    .setID(ByteBuffer.wrap(entry.key()).getLong())
                                    .build();
                        }),
                LeaseStatus::getSerializedSize);
        return budget -> {
            if (read.reserveSort(count * (SortedWalk.ENTRY_BYTES + Long.BYTES), true)
                    && leases.collect(budget)) {
                read.send(leases.response(
                        response,
                        LeaseLeasesResponse.LEASES_FIELD_NUMBER,
                        response::addAllLeases,
                        () -> null));
            }
        };
    }

    private static void whenCurrent(
            EtcdCall call,
            LeaseOp.Read.Builder equivalent,
            Function<EtcdRead, EtcdRead.Answer> begin) {
        call.whenCurrent(
                Request.newBuilder()
                        .setLease(LeaseOp.newBuilder().setRead(equivalent))
                        .build(),
                false,
                () -> EtcdRead.whenDue(call, null, begin));
    }
}
