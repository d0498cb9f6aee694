package io.raftd.server.store;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.ByteString;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.command.TransactionResult;
import io.raftd.kv.mvcc.LeaseView;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Response;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.WireBytes;
import org.jspecify.annotations.Nullable;

/** Answers a read of leases in the native protocol with about 4 MiB of leases and their keys. */
final class LeasePage extends PageAnswer {
    private static final int LEASE_BYTES = 32;

    private final LeaseOp.Read read;
    private final LeaseSight sight;
    private final LeaseView leases;
    private final long clusterTimeMs;
    private final long revision;
    private ByteString encoded = ByteString.EMPTY;

    /** The lease that is being added, or null at the end. */
    private @Nullable LeaseInfo lease;

    /** The part of its entry that is encoded already, and the last key that was looked at. */
    private ByteString entry = ByteString.EMPTY;

    private byte[] key;

    LeasePage(Context context, LeaseOp.Read read, LeaseSight sight, long clusterTimeMs) {

        super(context, TransactionResult.MAX_BYTES, 0);
        this.read = read;
        this.sight = sight;
        leases = reader.leases();
        this.clusterTimeMs = clusterTimeMs;
        revision = reader.revision();
        lease = read.getId() == 0
                ? leases.after(read.getAfterId(), clusterTimeMs)
                : leases.get(read.getId(), clusterTimeMs);
        key = read.getId() == 0 ? new byte[0] : read.getAfterKey().toByteArray();
    }

    @Override
    @Nullable
    ClientResponse fill(WorkBudget budget) {
        reader.touch();
        ByteString slice = ByteString.EMPTY;
        boolean more = false;
        while (!more
                && skipHidden(budget)
                && lease != null
                && addKeys(lease, budget)
                && admit((long) LEASE_BYTES + visibleOwner(lease).size(), budget)) {
            ByteString start = LeaseList.Entry.newBuilder()
                    .setId(lease.id())
                    .setTtlMs(lease.ttlMs())
                    .setRemainingMs(lease.remainingMs())
                    .setOwner(visibleOwner(lease))
                    .build()
                    .toByteString();
            slice = slice.concat(
                    WireBytes.field(LeaseList.LEASES_FIELD_NUMBER, start.concat(entry)));
            boolean keysLeft = nextKey(lease) != null;
            lease = read.getId() == 0 ? leases.after(lease.id(), clusterTimeMs) : null;
            more = keysLeft || lease != null && isFull();
            entry = ByteString.EMPTY;
            key = new byte[0];
        }
        encoded = encoded.concat(unsafeWrap(slice.toByteArray()));
        if (lease != null && !more) {
            return null;
        }
        ByteString rest = LeaseList.newBuilder()
                .setRevision(revision)
                .setMore(more)
                .build()
                .toByteString();
        return ClientResponse.encoded(Response.LEASES_FIELD_NUMBER, encoded.concat(rest));
    }

    /** Moves on to a lease that the caller may list. Returns false if the budget is used up. */
    private boolean skipHidden(WorkBudget budget) {
        while (!budget.isUsedUp()
                && read.getId() == 0
                && lease != null
                && !sight.lists(leases, lease.id())) {
            budget.spend(WorkBudget.KEY);
            lease = leases.after(lease.id(), clusterTimeMs);
        }
        return !budget.isUsedUp();
    }

    /** Adds keys of a lease. Returns whether it has no more, or the page is full. */
    private boolean addKeys(LeaseInfo of, WorkBudget budget) {
        LeaseList.Entry.Builder slice = LeaseList.Entry.newBuilder();
        byte[] next = nextKey(of);
        for (; next != null && !isFull() && !budget.isUsedUp(); next = nextKey(of)) {
            budget.spend(WorkBudget.KEY);
            if (sight.shows(next)) {
                if (!admit((long) next.length + Integer.BYTES, budget)) {
                    break;
                }
                slice.addKeys(unsafeWrap(next));
            }
            key = next;
        }
        entry = entry.concat(slice.build().toByteString());
        return next == null || isFull();
    }

    private byte @Nullable [] nextKey(LeaseInfo of) {
        return read.getKeys() ? leases.keyAfter(of.id(), key) : null;
    }

    private ByteString visibleOwner(LeaseInfo of) {
        byte[] owner = leases.owner(of.id());
        return owner.length > 0 && sight.shows(owner) ? unsafeWrap(owner) : ByteString.EMPTY;
    }

    private boolean isFull() {
        return bytes() >= TransactionResult.MAX_BYTES;
    }
}
