package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cli.output.Json;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl kv del --prefix}. It counts the keys with the prefix, asks the user for
 * confirmation, and deletes the keys in one write or in batches.
 *
 * @param batch the most keys that one write may delete, or null for no limit
 */
record PrefixDeletion(
        KvRequests requests, String prefix, @Nullable Long batch) {
    /** The size of a batch for which other clients wait only a fraction of a second. */
    static final int USUAL_BATCH = 10_000;

    /** The number of keys from which other clients notice an atomic deletion. */
    private static final int MANY_KEYS = 50_000;

    void run(boolean force, boolean dryRun) {
        Globals globals = requests.globals();
        if (!force) {
            checkScope();
        }
        TxnResult.OpResult found = count(prefix);
        if (found.getCount() == 0) {
            globals.output().print("unchanged", members(0, found.getRevision(), dryRun));
            KvCommand.explainNoMatch(globals, prefix, List.of());
            return;
        }
        if (!plan(found.getCount())
                .confirmOrPrint(
                        globals, dryRun, members(found.getCount(), found.getRevision(), true))) {
            return;
        }
        KeySpan all = KvRequests.prefix(prefix);
        TxnResult result = batch == null ? delete(all) : inBatches(all, batch, found.getCount());
        if (!globals.format().isJson()) {
            globals.say("Deleted " + Phrases.count(result.getDeleted(), "key"));
        }
        globals.output()
                .print(
                        result.getDeleted() == 0
                                ? "unchanged"
                                : String.valueOf(result.getRevision()),
                        members(result.getDeleted(), result.getRevision(), false));
    }

    private ChangePlan plan(long count) {
        String scope = " with the prefix '" + prefix + "'";
        String keys = Phrases.count(count, "key") + scope;
        ChangePlan plan = ChangePlan.of("Delete " + keys + "?", keys, "no key" + scope);
        List<String> lines = new ArrayList<>(plan.lines());
        if (batch != null) {
            lines.add("Not atomic: clients see the keys disappear in batches of " + batch);
        } else if (count >= MANY_KEYS) {
            lines.add("Other clients' writes will wait until all these keys are deleted");
            lines.add("To avoid that, add --batch " + USUAL_BATCH + ", which is not atomic");
        }
        return new ChangePlan(plan.question(), lines);
    }

    private TxnResult delete(KeySpan keys) {
        Txn.Builder txn = Txn.newBuilder();
        txn.addThenBuilder().getDeleteBuilder().setKeys(keys);
        return requests.write(txn);
    }

    /** Deletes the keys in ascending order. The result has their total and the last revision. */
    private TxnResult inBatches(KeySpan all, long size, long expected) {
        AtomicLong deleted = new AtomicLong();
        return Job.inSteps(
                () -> inBatches(all, size, expected, deleted),
                () -> deleted.get() == 0
                        ? null
                        : "the deletion stopped after " + deleted + " of "
                                + Phrases.count(Math.max(expected, deleted.get()), "key"));
    }

    private TxnResult inBatches(KeySpan all, long size, long expected, AtomicLong count) {
        for (KeySpan rest = all; ; ) {
            ByteString next = keyAfterBatch(rest, size);
            TxnResult result =
                    delete(next == null ? rest : rest.toBuilder().setEnd(next).build());
            long deleted = count.addAndGet(result.getDeleted());
            if (next == null) {
                return result.toBuilder().setDeleted(deleted).build();
            }
            rest = rest.toBuilder().setKey(next).build();
            long total = Math.max(expected, deleted + 1);
            requests.globals()
                    .progress()
                    .show(deleted, total, "Deleted " + deleted + " of " + total + " keys");
        }
    }

    /**
     * Returns the key at which the first batch of a span ends, or null if that batch is the whole
     * span. A batch is smaller than {@code size} if a node's answer cannot hold as many keys.
     */
    private @Nullable ByteString keyAfterBatch(KeySpan span, long size) {
        TxnResult.OpResult page = requests.range(
                Txn.Range.newBuilder()
                        .setKeys(span)
                        .setDetail(Txn.Range.Detail.KEYS)
                        .setLimit(Math.min(size, Integer.MAX_VALUE) + 1),
                false);
        return page.getMore() || page.getItemsCount() > size
                ? page.getItems(page.getItemsCount() - 1).getKey()
                : null;
    }

    /**
     * Refuses a prefix that is empty or that covers the keys of held locks. An unset shell variable
     * can easily produce such a prefix, for example "" or "/".
     */
    private void checkScope() {
        String locks = LockKeys.PREFIX.startsWith(prefix) ? LockKeys.PREFIX : prefix;
        if (locks.startsWith(LockKeys.PREFIX) && count(locks).getCount() > 0) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "the prefix '" + prefix + "' matches the keys of locks that are held")
                    .unchanged()
                    .withNext(
                            Step.run("locks"),
                            Step.note("or add --force; two clients could then run the same"
                                    + " locked job at once"));
        }
    }

    private TxnResult.OpResult count(String start) {
        return requests.range(
                Txn.Range.newBuilder()
                        .setKeys(KvRequests.prefix(start))
                        .setDetail(Txn.Range.Detail.NONE)
                        .setCount(true),
                false);
    }

    private static Consumer<Json> members(long keys, long revision, boolean dryRun) {
        return json -> json.put("deleted", keys > 0 && !dryRun)
                .put("revision", revision)
                .put("keys", keys)
                .change(dryRun, keys > 0);
    }
}
