package io.raftd.kv.mvcc;

import io.raftd.keys.KeyRange;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Remembers the latest counts at old revisions, which never change. Each page of a list asks how
 * many keys are left. With the count of the page before, that costs only the keys in between.
 */
final class KnownCounts {
    private static final int MAX_COUNTS = 32;
    private static final int MAX_RANGE_BYTES = 4 << 10;

    /** The newest comes first. */
    private final ArrayDeque<Known> counts = new ArrayDeque<>();

    private record Known(long revision, KeyRange range, long count) {
        boolean endsWith(KeyRange rest) {
            return Arrays.equals(range.end(), rest.end()) && range.contains(rest.key());
        }
    }

    KeyCount count(KeysAt keys, KeyRange range) {
        if (range.isSingle() || range.key().length + range.end().length > MAX_RANGE_BYTES) {
            return keys.count(range);
        }
        Known earlier = counts.stream()
                .filter(known -> known.revision == keys.revision() && known.endsWith(range))
                .max(Comparator.comparing(known -> known.range.key(), Arrays::compareUnsigned))
                .orElse(null);
        KeyCount count = earlier == null
                ? keys.count(range)
                : between(keys, earlier.range.key(), range.key())
                        .andThen(listed -> earlier.count - listed);
        return count.andThen(total -> {
            if (!counts.remove(earlier) && counts.size() == MAX_COUNTS) {
                counts.removeLast();
            }
            counts.addFirst(new Known(keys.revision(), range, total));
            return total;
        });
    }

    /** No key lies before a single zero byte, and such an end would have another meaning. */
    private static KeyCount between(KeysAt keys, byte[] from, byte[] to) {
        return Arrays.compareUnsigned(to, new byte[1]) <= 0
                ? new KeyCount(0, null)
                : keys.count(new KeyRange(from, to));
    }
}
