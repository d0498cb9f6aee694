package io.raftctl.etcd;

import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a range of keys in ascending order. The cursor fetches the keys page by page, and
 * holds only one page in memory. The import from etcd uses it to read both etcd and raftd.
 */
final class KeyCursor {
    /** The first keys of a range, and whether the range has more keys. */
    record Page(List<KeyValue> items, boolean more) {}

    private final Function<KeySpan, Page> reader;
    private final Deque<KeyValue> items = new ArrayDeque<>();
    private @Nullable KeyRange rest;

    KeyCursor(KeyRange range, Function<KeySpan, Page> reader) {
        this.reader = reader;
        rest = range;
    }

    /** Returns the next key without advancing, or null at the end. */
    @Nullable
    KeyValue peek() {
        if (items.isEmpty() && rest != null) {
            Page page = reader.apply(Txns.span(rest));
            items.addAll(page.items());
            rest = page.more() ? rest.after(items.getLast().getKey().toByteArray()) : null;
        }
        return items.peek();
    }

    /** Advances past the key that {@link #peek} has returned. */
    void advance() {
        items.remove();
    }
}
