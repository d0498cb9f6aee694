package io.raftctl.cli;

/**
 * What a verb may do. Every verb declares one effect, and the safety checks follow from it.
 *
 * <p>To <em>adjust</em> something is to change it without taking anything away, as when a member is
 * added. Any other change may delete, overwrite or stop something. <em>Local</em> means files on
 * this machine or a test cluster, as opposed to the cluster that the connection options select.
 */
public enum Effect {
    /** The verb only groups its subcommands, and cannot run. */
    NONE,
    READS_LOCAL,
    ADJUSTS_LOCAL,
    CHANGES_LOCAL,
    READS_CLUSTER,
    ADJUSTS_CLUSTER,
    CHANGES_CLUSTER,
    /** The verb sets the one key that the user has named. */
    PUTS_KEY,
    /** The verb may delete or overwrite any number of keys, or their history. */
    CHANGES_KEYS;

    /** Returns whether an empty shell variable in the verb's arguments could do harm. */
    public boolean changes() {
        return this != NONE && this != READS_LOCAL && this != READS_CLUSTER;
    }

    /** Returns whether it would be dangerous to suggest the verb for a mistyped one. */
    public boolean takesAway() {
        return this == CHANGES_LOCAL || this == CHANGES_CLUSTER || this == CHANGES_KEYS;
    }

    /** Returns whether the verb has {@code --no-fence}. See {@link LockFence}. */
    public boolean writesKeys() {
        return this == PUTS_KEY || this == CHANGES_KEYS;
    }

    /** Returns whether advice to run the verb must repeat the user's connection options. */
    public boolean contactsCluster() {
        return this != NONE
                && this != READS_LOCAL
                && this != ADJUSTS_LOCAL
                && this != CHANGES_LOCAL;
    }
}
