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

/** Walks through a range of keys in ascending order, and holds one page of them at a time. */
final class KeyCursor {
    /** The first keys of a range, and whether more follow. */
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
