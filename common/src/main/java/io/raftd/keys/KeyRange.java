package io.raftd.keys;

import java.util.Arrays;

/**
 * A range of keys in the store, from {@code key} up to but excluding {@code end}. Keys are compared
 * as unsigned bytes. If {@code end} is empty, the range contains only {@code key}. If {@code end}
 * is a single zero byte, the range has no upper limit. The arrays must not be modified.
 */
public record KeyRange(byte[] key, byte[] end) {
    private static final byte[] SINGLE = {};
    private static final byte[] OPEN = {0};

    /** Returns the range of one key. */
    public static KeyRange of(byte[] key) {
        return new KeyRange(key, SINGLE);
    }

    /** Returns the range of all keys that start with the prefix, which may be empty. */
    public static KeyRange prefix(byte[] prefix) {
        for (int i = prefix.length - 1; i >= 0; i--) {
            if (prefix[i] != (byte) 0xff) {
                byte[] end = Arrays.copyOf(prefix, i + 1);
                end[i]++;
                return new KeyRange(prefix, end);
            }
        }
        return new KeyRange(prefix, OPEN);
    }

    public boolean isSingle() {
        return end.length == 0;
    }

    private boolean isOpen() {
        return end.length == 1 && end[0] == 0;
    }

    public boolean contains(byte[] other) {
        if (isSingle()) {
            return Arrays.equals(key, other);
        }
        return Arrays.compareUnsigned(key, other) <= 0
                && (isOpen() || Arrays.compareUnsigned(other, end) < 0);
    }

    /**
     * Returns the part of the range that comes after the key {@code last}, for reading the next
     * page.
     */
    public KeyRange after(byte[] last) {
        return new KeyRange(
                Arrays.copyOf(last, last.length + 1),
                isSingle() ? Arrays.copyOf(key, key.length + 1) : end);
    }

    /** Returns the longest prefix that all possible keys of the range share. */
    public byte[] commonPrefix() {
        int length = isOpen() ? 0 : Arrays.mismatch(key, end);
        if (isSingle() || length < 0 || length == key.length) {
            return key;
        }
        boolean endsPrefix = !isOpen()
                && length == end.length - 1
                && (end[length] & 0xff) == (key[length] & 0xff) + 1;
        if (endsPrefix) {
            length++;
        }
        while ((endsPrefix || isOpen()) && length < key.length && key[length] == (byte) 0xff) {
            length++;
        }
        return Arrays.copyOf(key, length);
    }
}
