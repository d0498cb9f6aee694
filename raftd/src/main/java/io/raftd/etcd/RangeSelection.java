package io.raftd.etcd;

import com.google.protobuf.ByteString;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeRequest.SortOrder;
import io.raftd.etcd.wire.RangeRequest.SortTarget;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the result of one etcd Range request. The store returns the items page by page, in key
 * order. This class applies the request's filters, sort order and limit to those items.
 */
final class RangeSelection {
    /** The approximate heap size of an item without its key and value. */
    private static final int ITEM_OVERHEAD = 192;

    private final RangeRequest request;
    private final int limit;
    private final List<KeyValue> items = new ArrayList<>();
    private @Nullable ByteString lastKey;
    private long count;
    private long read;
    private boolean more;
    private boolean complete;

    RangeSelection(RangeRequest request) {
        this.request = request;
        limit = (int) Math.max(0, Math.min(request.getLimit(), Integer.MAX_VALUE));
    }

    Txn.Op.Builder firstPage() {
        return Txn.Op.newBuilder().setRange(page(span(), 0).setCount(true));
    }

    /**
     * Returns the operation that reads the next page. {@code revision} is the revision at which the
     * first page was read.
     */
    Txn.Op.Builder nextPage(long revision) {
        KeySpan rest = lastKey == null
                ? span()
                : Txns.span(Txns.range(span()).after(lastKey.toByteArray()));
        return Txn.Op.newBuilder().setRange(page(rest, revision));
    }

    private KeySpan span() {
        return KvTranslation.span(request.getKey(), request.getRangeEnd());
    }

    private Txn.Range.Builder page(KeySpan keys, long revision) {
        Txn.Range.Builder range = Txn.Range.newBuilder()
                .setKeys(keys)
                .setRevision(request.getRevision() > 0 ? request.getRevision() : revision)
                .setLimit(readsAll() ? 0 : limit + 1L - read);
        if (request.getCountOnly()) {
            range.setDetail(Txn.Range.Detail.NONE);
        } else if (request.getKeysOnly() && request.getSortTarget() != SortTarget.VALUE) {
            range.setDetail(Txn.Range.Detail.KEYS);
        }
        return range;
    }

    /**
     * Returns whether the read must not stop at the request's limit. A sort target without a sort
     * order does not count, because etcd then sorts only the first {@code limit + 1} keys.
     */
    private boolean readsAll() {
        return limit == 0
                || (isSorted() && request.getSortOrder() != SortOrder.NONE)
                || request.getMinModRevision() != 0
                || request.getMaxModRevision() != 0
                || request.getMinCreateRevision() != 0
                || request.getMaxCreateRevision() != 0;
    }

    private boolean isSorted() {
        return request.getSortTarget() != SortTarget.KEY
                || request.getSortOrder() == SortOrder.DESCEND;
    }

    void add(TxnResult.OpResult page) {
        for (KeyValue item : page.getItemsList()) {
            lastKey = item.getKey();
            if (within(
                            item.getModRevision(),
                            request.getMinModRevision(),
                            request.getMaxModRevision())
                    && within(
                            item.getCreateRevision(),
                            request.getMinCreateRevision(),
                            request.getMaxCreateRevision())) {
                items.add(item);
            }
        }
        if (isSorted()) {
            items.sort(request.getSortOrder() == SortOrder.DESCEND ? order().reversed() : order());
        }
        if (limit > 0 && items.size() > limit) {
            items.subList(limit, items.size()).clear();
            more = true;
        }
        count = count == 0 ? page.getCount() : count;
        read += page.getItemsCount();
        complete = !page.getMore() || (more && !(isSorted() && readsAll()));
    }

    private static boolean within(long revision, long min, long max) {
        return revision >= min && (max == 0 || revision <= max);
    }

    private Comparator<KeyValue> order() {
        Comparator<ByteString> bytes = ByteString.unsignedLexicographicalComparator();
        return switch (request.getSortTarget()) {
            case KEY, UNRECOGNIZED -> Comparator.comparing(KeyValue::getKey, bytes);
            case VALUE -> Comparator.comparing(KeyValue::getValue, bytes);
            case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
            case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
            case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
        };
    }

    boolean isComplete() {
        return complete;
    }

    /** Returns the approximate heap size of the selected items. */
    long bytes() {
        return items.stream()
                .mapToLong(item -> (long) ITEM_OVERHEAD
                        + item.getKey().size()
                        + item.getValue().size())
                .sum();
    }

    RangeResponse response(ResponseHeader header) {
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setHeader(header).setCount(count).setMore(more);
        for (KeyValue item : items) {
            KeyValuePair.Builder pair = KvTranslation.pair(item);
            response.addKvs(request.getKeysOnly() ? pair.clearValue() : pair);
        }
        return response.build();
    }
}
