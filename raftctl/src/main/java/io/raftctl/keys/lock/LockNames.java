package io.raftctl.keys.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.keys.LockKeys;
import io.raftd.text.InvalidInputException;

/** Validates lock names, and builds the names of the helper keys that raftctl stores for a lock. */
final class LockNames {
    private static final int MAX_BYTES = 256;

    private LockNames() {}

    static String parse(String name) {
        int bytes = name.getBytes(UTF_8).length;
        if (bytes == 0 || bytes > MAX_BYTES) {
            throw new InvalidInputException(
                    bytes == 0 ? "the name is empty" : "the name is too long: " + bytes + " bytes",
                    "use a name of 1 to " + MAX_BYTES + " bytes, such as backup");
        }
        return name;
    }

    /**
     * Returns the key that marks a former holder as still stopping. {@code raftctl locks break}
     * creates this key when it takes the lock away, because the holder's command may still be
     * running. The key is attached to the former holder's lease. It is therefore deleted when that
     * holder has stopped its command, or when the lease expires.
     */
    static String stoppingKey(String name) {
        String queue = LockKeys.queue(name);
        return queue.substring(0, queue.length() - 1) + "%stopping";
    }

    /** Returns the key that records the last success of {@code raftctl once}. */
    static String successKey(String name) {
        return LockKeys.ONCE_PREFIX + name;
    }
}
