package io.raftd.etcd;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.RpcResponse;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeRequest.SortOrder;
import io.raftd.etcd.wire.RangeRequest.SortTarget;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.read.KeySource;
import io.raftd.read.SortedWalk;
import io.raftd.read.Walk;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies the filters, the sort order and the limit of a Range request to the keys of a source. */
final class RangeSelection {
    private static final byte[] NO_BYTES = {};

    /** An allowance for the key of an entry that is being sorted. */
    private static final int SORTED_KEY_BYTES = 128;

    private final EtcdRead read;
    private final RangeRequest request;
    private final KeySource source;
    private final boolean alone;
    private final long limit;
    private final LongField<KeyValuePair> pairs;
    private @Nullable Walk<Long> counting;
    private long count;
    private boolean more;

    /** {@code alone} says whether this is the only read of its call. */
    RangeSelection(EtcdRead read, RangeRequest request, KeySource source, boolean alone) {
        this.read = read;
        this.request = request;
        this.source = source;
        this.alone = alone;
        limit = request.getLimit() <= 0
                ? Long.MAX_VALUE - 1
                : Math.min(request.getLimit(), Long.MAX_VALUE - 1);
        pairs = new LongField<>(read, this::walk, KeyValuePair::getSerializedSize);
    }

    /** Continues as {@link EtcdRead.Answer#prepare} does. Returns whether a response can be had. */
    boolean prepare(WorkBudget budget) {
        if (request.getRangeEnd().isEmpty() && !request.getCountOnly() && !isFiltered()) {
            // The most common read needs no second search to count its one key.
            return pairs.collect(budget);
        }
        counting = counting == null ? source.count() : counting;
        while (!counting.isDone()) {
            if (budget.isUsedUp()) {
                return false;
            }
            count = Objects.requireNonNullElse(counting.next(budget), 0L);
        }
        return request.getCountOnly()
                || (!isSorted() || read.reserveSort(sortBytes(), alone)) && pairs.collect(budget);
    }

    private long sortBytes() {
        long entries = Math.min(count, limit + 1);
        return request.getSortTarget() == SortTarget.VALUE && entries > 1
                ? Long.MAX_VALUE
                : entries * (SortedWalk.ENTRY_BYTES + SORTED_KEY_BYTES);
    }

    LongField<KeyValuePair> pairs() {
        return pairs;
    }

    /** Returns a {@link RangeResponse}, or a {@link LargeMessage} that stands for one. */
    RpcResponse response(ResponseHeader header) {
        RangeResponse.Builder response = RangeResponse.newBuilder().setHeader(header);
        return pairs.response(
                response,
                RangeResponse.KVS_FIELD_NUMBER,
                all -> response.addAllKvs(all).setMore(more).setCount(count),
                () -> RangeResponse.newBuilder().setMore(more).setCount(count).build());
    }

    /** Walks the selected pairs. A walk that reaches its end has also found out {@link #more}. */
    private Walk<KeyValuePair> walk() {
        if (!isSorted()) {
            return limited(matching());
        }
        SortedWalk sorted = new SortedWalk(
                () -> matching().map(this::entry),
                request.getSortOrder() == SortOrder.DESCEND,
                limit + 1,
                read.sortBytes());
        return limited(source.lookUp(sorted.map(SortedWalk.Entry::key)));
    }

    private Walk<KeyValuePair> limited(Walk<KeyCursor> selected) {
        long[] seen = {0};
        return selected.limit(limit + 1).map(key -> {
            if (++seen[0] > limit) {
                more = true;
                return null;
            }
            count = Math.max(count, seen[0]);
            return KvTranslation.pair(request.getKeysOnly() ? key.item(0) : key.item())
                    .build();
        });
    }

    /** Without a filter or a sort order, etcd sorts only the first {@code limit + 1} keys. */
    private Walk<KeyCursor> matching() {
        if (isFiltered()) {
            return source.keys().map(key -> matches(key) ? key : null);
        }
        return request.getSortOrder() == SortOrder.NONE
                ? source.keys().limit(limit + 1)
                : source.keys();
    }

    private boolean isFiltered() {
        return request.getMinModRevision() != 0
                || request.getMaxModRevision() != 0
                || request.getMinCreateRevision() != 0
                || request.getMaxCreateRevision() != 0;
    }

    private boolean matches(KeyCursor key) {
        return within(key.modRevision(), request.getMinModRevision(), request.getMaxModRevision())
                && within(
                        key.createRevision(),
                        request.getMinCreateRevision(),
                        request.getMaxCreateRevision());
    }

    private static boolean within(long revision, long min, long max) {
        return revision >= min && (max == 0 || revision <= max);
    }

    private boolean isSorted() {
        return request.getSortTarget() != SortTarget.KEY
                || request.getSortOrder() == SortOrder.DESCEND;
    }

    private SortedWalk.Entry entry(KeyCursor cursor) {
        byte[] key = cursor.key();
        return switch (request.getSortTarget()) {
            case KEY, UNRECOGNIZED -> new SortedWalk.Entry(0, key, key);
            case VALUE -> new SortedWalk.Entry(0, cursor.item().value(), key);
            case VERSION -> new SortedWalk.Entry(cursor.version(), NO_BYTES, key);
            case CREATE -> new SortedWalk.Entry(cursor.createRevision(), NO_BYTES, key);
            case MOD -> new SortedWalk.Entry(cursor.modRevision(), NO_BYTES, key);
        };
    }
}
