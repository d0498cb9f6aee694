package io.raftd.kv.history;

import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Binary search for the first element that passes a test. All elements that fail the test must come
 * before all that pass it.
 */
final class Search {
    private Search() {}

    /**
     * Returns the lowest number that passes the test, from {@code from} up to but excluding
     * {@code to}. Returns {@code to} if none passes.
     */
    static long first(long from, long to, LongPredicate test) {
        long low = from;
        long high = to;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (test.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the index of the first element that passes, or the size of the list. */
    static <T> int first(List<T> list, Predicate<T> test) {
        return (int) first(0, list.size(), i -> test.test(list.get((int) i)));
    }
}
