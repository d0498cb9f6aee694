package io.raftd.history;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client's request to the key-value store, as recorded for a linearizability check. Keys must be
 * ASCII, so that they sort the same way as strings and as bytes.
 *
 * @param key the key, or the prefix for a scan
 * @param argument the value to write, the amount of an increment, or the limit of a scan (0 means
 *     no limit)
 * @param expected the value that a compare-and-set expects, or null if the key must be absent
 * @param others more keys that a successful compare-and-set writes in the same step
 */
public record Call(
        Kind kind,
        String key,
        @Nullable String argument,
        @Nullable String expected,
        List<String> others) {
    private Call(Kind kind, String key, @Nullable String argument, @Nullable String expected) {
        this(kind, key, argument, expected, List.of());
    }

    /** The type of request. */
    public enum Kind {
        GET,
        PUT,
        DELETE,
        COMPARE_AND_SET,
        INCREMENT,
        RESTORE,
        SCAN;

        /** Returns whether this type is read-only. */
        public boolean reads() {
            return this == GET || this == SCAN;
        }
    }

    public static Call get(String key) {
        return new Call(Kind.GET, key, null, null);
    }

    public static Call put(String key, String value) {
        return new Call(Kind.PUT, key, value, null);
    }

    public static Call delete(String key) {
        return new Call(Kind.DELETE, key, null, null);
    }

    /** Returns a compare-and-set. A null {@code expected} requires the key to be absent. */
    public static Call compareAndSet(String key, @Nullable String expected, String value) {
        return new Call(Kind.COMPARE_AND_SET, key, value, expected);
    }

    /**
     * Returns a compare-and-set that atomically writes other keys too. A null value deletes all of
     * the keys.
     */
    public static Call transaction(
            String key, @Nullable String expected, @Nullable String value, List<String> others) {
        return new Call(Kind.COMPARE_AND_SET, key, value, expected, others);
    }

    /** Returns the key, followed by the other keys of a transaction. */
    public Stream<String> keys() {
        return Stream.concat(Stream.of(key), others.stream());
    }

    public static Call increment(String key, long by) {
        return new Call(Kind.INCREMENT, key, Long.toString(by), null);
    }

    /**
     * Returns a call that models restoring one key from a snapshot. A null value deletes the key.
     */
    public static Call restore(String key, @Nullable String value) {
        return new Call(Kind.RESTORE, key, value, null);
    }

    /** Returns a scan for one page of at most {@code limit} keys. A limit of 0 means all keys. */
    public static Call scan(String prefix, int limit) {
        return new Call(Kind.SCAN, prefix, Integer.toString(limit), null);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case GET -> "get " + key;
            case PUT -> "put " + key + " " + argument;
            case DELETE -> "delete " + key;
            case COMPARE_AND_SET ->
                "cas " + key + " " + expected + " -> " + argument
                        + (others.isEmpty() ? "" : " with " + others);
            case INCREMENT -> "increment " + key + " " + argument;
            case RESTORE -> "restore " + key + " " + argument;
            case SCAN -> "scan " + key + "* " + argument;
        };
    }
}
