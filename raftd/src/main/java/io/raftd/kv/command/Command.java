package io.raftd.kv.command;

/**
 * A write to the key-value store. A command does not copy its byte arrays, so nobody may modify
 * them afterwards. The constructors throw IllegalArgumentException if the key is empty or too long.
 */
public sealed interface Command
        permits Command.Put,
                Command.Delete,
                Command.CompareAndSet,
                Command.Increment,
                RestoreStep,
                MvccCommand {
    /** The maximum key length. It is part of the log format. */
    int MAX_KEY_BYTES = 4096;

    /** Sets the value of a key. */
    record Put(byte[] key, byte[] value) implements Command {
        public Put {
            checkKey(key);
        }
    }

    /** Removes a key if it exists. */
    record Delete(byte[] key) implements Command {
        public Delete {
            checkKey(key);
        }
    }

    /** Sets the value of a key only if the key meets the expectation. */
    record CompareAndSet(byte[] key, Expect expect, byte[] value) implements Command {
        public CompareAndSet {
            checkKey(key);
        }
    }

    /**
     * Adds {@code by} to a key's integer value. A missing key counts as 0. The value must be ASCII
     * text in exactly the format of {@link Long#toString(long)}.
     */
    record Increment(byte[] key, long by) implements Command {
        public Increment {
            checkKey(key);
        }
    }

    /** The condition of a compare-and-set. */
    sealed interface Expect {
        /** The key has exactly this value. */
        record Value(byte[] value) implements Expect {}

        /**
         * The key was last modified at this revision. The revision is the store's counter of
         * writes. Revision 0 means that the key does not exist.
         */
        record Revision(long revision) implements Expect {
            public Revision {
                if (revision < 0) {
                    throw new IllegalArgumentException(
                            "the expected revision " + revision + " is negative");
                }
            }
        }

        /** There is no such key. */
        record Absent() implements Expect {}
    }

    /** Throws IllegalArgumentException for a key that is empty or too long. */
    static void checkKey(byte[] key) {
        if (key.length == 0 || key.length > MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "the key is " + key.length + " bytes long; it must be 1 to " + MAX_KEY_BYTES);
        }
    }
}
