package io.raftctl.storage.keys;

import com.google.protobuf.ByteString;
import io.raftd.protocol.wire.KeyValue;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** Compares two sorted lists of keys in one pass. */
public final class KeyMerge {
    /** One key as both lists have it. The side of a list that lacks the key is null. */
    public record Match(@Nullable KeyValue left, @Nullable KeyValue right) {
        /** Returns whether both lists have the key, with the same value. */
        public boolean hasSameValue() {
            return left != null && right != null && left.getValue().equals(right.getValue());
        }
    }

    private KeyMerge() {}

    /** Returns the keys of both lists in their order. The result can be iterated only once. */
    public static Iterable<Match> of(KeyCursor<KeyValue> left, KeyCursor<KeyValue> right) {
        return () -> new Iterator<>() {
            @Override
            public boolean hasNext() {
                return left.peek() != null || right.peek() != null;
            }

            @Override
            public Match next() {
                int order = order(left.peek(), right.peek());
                return new Match(
                        order <= 0 ? left.advance() : null, order >= 0 ? right.advance() : null);
            }
        };
    }

    private static int order(@Nullable KeyValue left, @Nullable KeyValue right) {
        if (left == null && right == null) {
            throw new NoSuchElementException();
        }
        if (left == null || right == null) {
            return left == null ? 1 : -1;
        }
        return ByteString.unsignedLexicographicalComparator()
                .compare(left.getKey(), right.getKey());
    }
}
