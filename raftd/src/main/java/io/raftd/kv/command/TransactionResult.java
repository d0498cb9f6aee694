package io.raftd.kv.command;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The full result of a {@link Transaction}. The store caches only the summary, so a client that
 * retries the transaction gets only the summary.
 *
 * @param results one result for each operation that ran
 */
public record TransactionResult(CommandResult.Executed summary, List<OpResult> results)
        implements CommandResult {
    /**
     * The size limit for the items in one result, as a sum of {@link Item#bytes}. Items are added
     * until the sum reaches this limit, so the last item may take the sum over the limit.
     */
    public static final int MAX_BYTES = 4 << 20;

    /**
     * The result of one operation.
     *
     * @param revision the store's revision after the operation
     * @param items the items that were read, replaced or deleted
     * @param count the number of keys that were read, replaced or deleted, including any that are
     *     missing from {@code items}
     * @param more whether some items were left out because of a limit
     * @param nested the operation's result if the operation is a nested transaction, otherwise null
     */
    public record OpResult(
            long revision,
            List<Item> items,
            long count,
            boolean more,
            @Nullable TransactionResult nested) {}

    public long revision() {
        return summary.revision();
    }

    @Override
    public CommandResult cached() {
        return summary;
    }
}
