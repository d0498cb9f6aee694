package io.raftctl.storage.keys;

import io.raftctl.cli.Failure;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.Item;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.TxnResult;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads keys in ascending order, either page by page or key by key. It holds only one page. */
public final class KeyCursor<T> {
    /** Some keys, and whether more follow. */
    public record Page<T>(List<T> items, boolean more) {}

    private final Function<@Nullable T, Page<T>> pageAfter;
    private final Deque<T> unread = new ArrayDeque<>();
    private @Nullable T last;
    private boolean more = true;

    /** {@code pageAfter} reads the page after a key, or the first page if it is given null. */
    public KeyCursor(Function<@Nullable T, Page<T>> pageAfter) {
        this.pageAfter = pageAfter;
    }

    /** Reads a range with transactions. */
    public static KeyCursor<KeyValue> over(
            KeyRange range, Function<KeySpan, TxnResult.OpResult> read) {
        return new KeyCursor<>(last -> {
            KeyRange rest = last == null ? range : range.after(last.getKey().toByteArray());
            TxnResult.OpResult page = read.apply(Txns.span(rest));
            return new Page<>(page.getItemsList(), page.getMore());
        });
    }

    /** Reads with scans. One that holds stays at the revision of its first page, or fails. */
    public static KeyCursor<Item> scan(Scan.Builder scan, Function<Scan, Outcome> read) {
        return new KeyCursor<>(last -> {
            Scan next = (last == null ? scan : scan.setAfter(last.getKey())).build();
            var page = read.apply(next).response().getPage();
            if (scan.getHold()) {
                stayAt(scan, page.getRevision());
            }
            return new Page<>(page.getItemsList(), page.getMore() && page.getItemsCount() > 0);
        });
    }

    /**
     * Sets a scan's revision to that of its last page. Fails if the scan had another, because a
     * node reads the newest revision once it no longer has the one that is asked for.
     */
    public static void stayAt(Scan.Builder scan, long revision) {
        if (scan.getRevision() != 0 && scan.getRevision() != revision) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            "the list is incomplete: cannot read the remaining keys at revision "
                                    + scan.getRevision())
                    .withDetails(
                            List.of("the node no longer has that revision, or has not reached it"))
                    .withNext("run this command again, and redirect the output to a file"
                            + " if the list is long");
        }
        scan.setRevision(revision);
    }

    public boolean hasNextPage() {
        return more;
    }

    public List<T> nextPage() {
        Page<T> page = pageAfter.apply(last);
        more = page.more();
        last = more ? page.items().getLast() : null;
        return page.items();
    }

    /** Returns the next key without advancing, or null at the end. */
    public @Nullable T peek() {
        if (unread.isEmpty() && more) {
            unread.addAll(nextPage());
        }
        return unread.peek();
    }

    /** Advances past the key that {@link #peek} has returned, and returns it again. */
    public T advance() {
        return unread.remove();
    }
}
