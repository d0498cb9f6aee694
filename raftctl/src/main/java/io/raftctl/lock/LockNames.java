package io.raftctl.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.keys.LockKeys;
import io.raftd.text.InvalidInputException;

/** Checks the names of locks, and derives the keys that raftctl keeps beside a lock's queue. */
final class LockNames {
    private static final int MAX_BYTES = 256;

    private LockNames() {}

    static String parse(String name) {
        int bytes = name.getBytes(UTF_8).length;
        if (bytes == 0 || bytes > MAX_BYTES) {
            throw new InvalidInputException(
                    bytes == 0 ? "the name is empty" : "the name has " + bytes + " bytes",
                    "use a name of 1 to " + MAX_BYTES + " bytes, such as backup");
        }
        return name;
    }

    /**
     * Returns the key that exists after {@code raftctl locks break}, while the former holder's
     * command may still run. The key has the former holder's lease, so it ends when that holder has
     * stopped its command or has expired.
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
