package io.raftd.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds and parses the keys that implement locks. Each client that holds or waits for a lock has
 * one key, {@code /raftctl/locks/NAME/LEASE}. LEASE is the id of the client's lease in hexadecimal.
 * The client whose key has the lowest create revision holds the lock. etcd's clients use the same
 * scheme.
 *
 * <p>A slash in a lock's name is escaped, so that {@code a} and {@code a/b} are separate locks.
 */
public final class LockKeys {
    /** The prefix of the keys of all locks. */
    public static final String PREFIX = "/raftctl/locks/";

    /** The prefix of the keys in which {@code raftctl once} records the last success of a job. */
    public static final String ONCE_PREFIX = "/raftctl/once/";

    private LockKeys() {}

    /** Returns the key prefix of a lock's queue, which consists of the holder and the waiters. */
    public static String queue(String name) {
        return PREFIX + escape(name) + "/";
    }

    private static String escape(String name) {
        return name.replace("%", "%25").replace("/", "%2F");
    }

    /**
     * Returns whether a key belongs to a lock whose name starts with {@code namePrefix}. Replicas
     * use this method when they apply a command, so its result must be the same on all of them.
     */
    public static boolean belongsTo(byte[] key, byte[] namePrefix) {
        // ISO 8859-1 maps each byte to one character, so no byte is lost or changed.
        String text = new String(key, ISO_8859_1);
        String start = new String(namePrefix, ISO_8859_1);
        return text.startsWith(PREFIX + escape(start)) || text.startsWith(ONCE_PREFIX + start);
    }

    /** Returns the keys of the locks and jobs whose names start with a prefix. */
    public static List<KeyRange> ranges(String namePrefix) {
        return List.of(
                KeyRange.prefix((PREFIX + escape(namePrefix)).getBytes(UTF_8)),
                KeyRange.prefix((ONCE_PREFIX + namePrefix).getBytes(UTF_8)));
    }

    public static String key(String name, long lease) {
        return queue(name) + Long.toHexString(lease);
    }

    /**
     * Returns the name of the lock that a key belongs to, or null if the key is not in a lock's
     * queue.
     */
    public static @Nullable String name(String key) {
        int end = key.startsWith(PREFIX) ? key.indexOf('/', PREFIX.length()) : -1;
        return end < 0
                ? null
                : key.substring(PREFIX.length(), end).replace("%2F", "/").replace("%25", "%");
    }
}
