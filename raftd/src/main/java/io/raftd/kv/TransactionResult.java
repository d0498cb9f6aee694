package io.raftd.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The full result of a {@link Transaction}. A session caches only the summary.
 *
 * @param results one result for each operation that ran
 */
public record TransactionResult(CommandResult.Executed summary, List<OpResult> results)
        implements CommandResult, QueryResult {
    /** The maximum sum of {@link Item#bytes} in one result. Only the last item may exceed it. */
    public static final int MAX_BYTES = 4 << 20;

    /**
     * The result of one operation.
     *
     * @param revision the store's revision after the operation
     * @param items the items that were read, replaced or deleted
     * @param count the number of such keys, whether or not they are returned
     * @param more whether a limit cut off the items
     * @param nested the result of a nested transaction
     */
    public record OpResult(
            long revision,
            List<Item> items,
            long count,
            boolean more,
            @Nullable TransactionResult nested) {}

    @Override
    public long revision() {
        return summary.revision();
    }

    @Override
    public CommandResult cached() {
        return summary;
    }
}
