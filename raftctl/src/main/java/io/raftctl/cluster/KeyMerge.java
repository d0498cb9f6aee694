package io.raftctl.cluster;

import com.google.protobuf.ByteString;
import io.raftd.protocol.wire.KeyValue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Pairs two sorted lists of keys in one pass. The caller walks one list, and asks for each key's
 * counterpart in the other.
 */
public final class KeyMerge {
    private final KeyCursor<KeyValue> others;
    private final Consumer<KeyValue> unmatched;

    /** {@code unmatched} receives the keys that only {@code others} has, in their order. */
    public KeyMerge(KeyCursor<KeyValue> others, Consumer<KeyValue> unmatched) {
        this.others = others;
        this.unmatched = unmatched;
    }

    /** Returns the counterpart of a key, or null. Each key must be greater than the one before. */
    public @Nullable KeyValue match(ByteString key) {
        for (KeyValue other; (other = others.peek()) != null; ) {
            int order = ByteString.unsignedLexicographicalComparator().compare(other.getKey(), key);
            if (order >= 0) {
                return order == 0 ? others.advance() : null;
            }
            unmatched.accept(others.advance());
        }
        return null;
    }

    /** Passes on the rest of the other list. Call this after the last key. */
    public void end() {
        while (others.peek() != null) {
            unmatched.accept(others.advance());
        }
    }
}
