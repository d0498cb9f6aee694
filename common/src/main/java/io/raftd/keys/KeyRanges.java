package io.raftd.keys;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A set of keys: the union of some ranges. It is immutable. */
public final class KeyRanges {
    /** No key is empty, so this is the smallest. */
    private static final byte[] LEAST = {0};

    /** The end of a range without an upper limit. */
    private static final byte[] UNLIMITED = {};

    public static final KeyRanges NONE = of(List.of());
    public static final KeyRanges ALL = of(List.of(KeyRange.prefix(new byte[0])));

    /** The end of each range, by its start. No two ranges touch. */
    private final TreeMap<byte[], byte[]> ends = new TreeMap<>(Arrays::compareUnsigned);

    private KeyRanges() {}

    /** Joins ranges, none of which may be empty. */
    public static KeyRanges of(List<KeyRange> ranges) {
        List<KeyRange> sorted = new ArrayList<>(ranges);
        sorted.sort((a, b) -> Arrays.compareUnsigned(a.key(), b.key()));
        KeyRanges union = new KeyRanges();
        for (KeyRange range : sorted) {
            Map.Entry<byte[], byte[]> last = union.ends.lastEntry();
            if (last == null || !reaches(last.getValue(), start(range))) {
                union.ends.put(start(range), end(range));
            } else if (!reaches(last.getValue(), end(range))) {
                union.ends.put(last.getKey(), end(range));
            }
        }
        return union;
    }

    private static byte[] start(KeyRange range) {
        return range.key().length == 0 ? LEAST : range.key();
    }

    private static byte[] end(KeyRange range) {
        if (range.isSingle()) {
            return Arrays.copyOf(range.key(), range.key().length + 1);
        }
        return Arrays.equals(range.end(), LEAST) ? UNLIMITED : range.end();
    }

    private static boolean reaches(byte[] end, byte[] bound) {
        return end.length == 0 || bound.length > 0 && Arrays.compareUnsigned(end, bound) >= 0;
    }

    /** Returns the end of the range that has this key, or null. */
    private byte @Nullable [] endAround(byte[] key) {
        Map.Entry<byte[], byte[]> range = ends.floorEntry(key);
        byte[] end = range == null ? null : range.getValue();
        return end == null || end.length > 0 && Arrays.compareUnsigned(key, end) >= 0 ? null : end;
    }

    public boolean isEmpty() {
        return ends.isEmpty();
    }

    public boolean contains(byte[] key) {
        return endAround(key) != null;
    }

    /** Returns whether the set has every key of the range. A reversed one is turned round. */
    public boolean covers(KeyRange range) {
        byte[] end = endAround(start(range));
        return end != null
                && reaches(end, end(range))
                && (reaches(end(range), start(range)) || Arrays.equals(endAround(end(range)), end));
    }

    /**
     * Returns whether the set has all keys of a sorted collection, in one step for each range.
     *
     * @param ceiling returns the collection's first key from the given one on, or null
     */
    public boolean containsAll(UnaryOperator<byte @Nullable []> ceiling) {
        for (byte[] key = ceiling.apply(LEAST); key != null; ) {
            byte[] end = endAround(key);
            if (end == null) {
                return false;
            }
            key = end.length == 0 ? null : ceiling.apply(end);
        }
        return true;
    }
}
