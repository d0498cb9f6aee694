package io.raftd.keys;

/** Reads keys as paths, whose parts end with a slash. */
public final class KeyPath {
    public static final byte SEPARATOR = '/';

    private KeyPath() {}

    /**
     * Returns the end of the part that begins at {@code from}: after its slash, or with the key.
     */
    public static int endOfPart(byte[] key, int from) {
        for (int i = from; i < key.length; i++) {
            if (key[i] == SEPARATOR) {
                return i + 1;
            }
        }
        return key.length;
    }
}
