package io.raftd.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.jspecify.annotations.Nullable;

/**
 * Names the keys of locks: {@code /raftctl/locks/NAME/LEASE}, with the lease id in hexadecimal.
 * Among the keys of one name, the key with the lowest create revision holds the lock. etcd's
 * clients use the same scheme. A slash in a name is escaped, so that {@code a} and {@code a/b} are
 * separate locks.
 */
public final class LockKeys {
    /** The prefix of the keys of all locks. */
    public static final String PREFIX = "/raftctl/locks/";

    /** The prefix of the keys in which {@code raftctl once} records the last success of a job. */
    public static final String ONCE_PREFIX = "/raftctl/once/";

    private LockKeys() {}

    /** Returns the prefix of the keys of a lock's holder and waiters. */
    public static String queue(String name) {
        return PREFIX + escape(name) + "/";
    }

    private static String escape(String name) {
        return name.replace("%", "%25").replace("/", "%2F");
    }

    /**
     * Returns whether a key belongs to a lock whose name starts with {@code namePrefix}. All
     * replicas must agree on the answer.
     */
    public static boolean belongsTo(byte[] key, byte[] namePrefix) {
        // This character set keeps every byte as it is.
        String text = new String(key, ISO_8859_1);
        String start = new String(namePrefix, ISO_8859_1);
        return text.startsWith(PREFIX + escape(start)) || text.startsWith(ONCE_PREFIX + start);
    }

    public static String key(String name, long lease) {
        return queue(name) + Long.toHexString(lease);
    }

    /** Returns the name of the lock in whose queue a key is, or null for any other key. */
    public static @Nullable String name(String key) {
        int end = key.startsWith(PREFIX) ? key.indexOf('/', PREFIX.length()) : -1;
        return end < 0
                ? null
                : key.substring(PREFIX.length(), end).replace("%2F", "/").replace("%25", "%");
    }
}
