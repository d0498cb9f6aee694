package io.raftd.kv.command;

import io.raftd.node.port.StateMachine;

import java.util.List;

/** The result of applying a command to the key-value store. */
public sealed interface CommandResult extends StateMachine.Result
        permits CommandResult.Written,
                CommandResult.CompareFailed,
                CommandResult.Rejected,
                CommandResult.NotRestored,
                CommandResult.Executed,
                CommandResult.Renewed,
                CommandResult.Nothing,
                TransactionResult,
                Declined {
    /**
     * Returns the form of this result that the store caches, so that it can answer a client's
     * retry. The cached form is small and never contains a key's value.
     */
    default CommandResult cached() {
        return this;
    }

    /**
     * The command succeeded.
     *
     * @param revision the store's revision after the command
     * @param existed whether what the command names was there before: its key, the restore that it
     *     begins, commits or aborts, or its batch
     * @param value the new value if the command was an increment, or the lease id if the command
     *     granted a lease. It is 0 for all other commands.
     */
    record Written(long revision, boolean existed, long value) implements CommandResult {}

    /**
     * A compare-and-set failed and changed nothing. The fields describe the key's current state,
     * and are all 0 if the key does not exist.
     */
    record CompareFailed(long createRevision, long modRevision, long version)
            implements CommandResult {}

    /** The reason why a command was rejected without changing any key. */
    enum Rejected implements CommandResult {
        /** The value to increment is not a 64-bit decimal integer. */
        NOT_A_NUMBER,
        /** The result of the increment does not fit in 64 bits. */
        OVERFLOW,
        /** The session has expired. An earlier attempt at the same write may have taken effect. */
        SESSION_EXPIRED,
        /** The client has already confirmed that it received the result of this write. */
        STALE,
        /** A right was taken away after the write was allowed. The client may try again. */
        RIGHTS_CHANGED
    }

    /** The reason why one step of a snapshot restore was rejected without effect. */
    enum NotRestored implements CommandResult {
        /**
         * No restore with this id is in progress. The restore has expired, or was aborted or
         * replaced.
         */
        NO_STAGING,
        /** The batch is neither the next in sequence nor a repeat of the latest batch. */
        OUT_OF_SEQUENCE,
        /** The keys are not in strictly ascending order. */
        OUT_OF_ORDER,
        /** The restore exceeds {@link RestoreStep#MAX_BYTES} or its announced size. */
        TOO_LARGE,
        /**
         * The items received do not match the count, size or digest announced at the start of the
         * restore.
         */
        INCOMPLETE
    }

    /** The result of a log entry that is not a command. */
    record Nothing() implements CommandResult {}

    /**
     * The summary of a transaction.
     *
     * @param failed the position of the first comparison that did not hold, or {@link #NONE_FAILED}
     * @param deleted the number of keys deleted
     */
    record Executed(long revision, int failed, long deleted) implements CommandResult {
        public static final int NONE_FAILED = -1;
    }

    /** The result of a lease renewal. It lists the leases that were renewed. */
    record Renewed(long revision, List<QueryResult.LeaseInfo> leases) implements CommandResult {
        @Override
        public CommandResult cached() {
            return new Written(revision, false, 0);
        }
    }
}
