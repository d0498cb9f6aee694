package io.raftctl.kv;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.output.Json;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.List;
import java.util.function.Consumer;

/**
 * Implements {@code raftctl kv del --prefix}. It counts the keys with the prefix, asks the user for
 * confirmation, and deletes the keys in one write.
 */
record PrefixDeletion(KvRequests requests, String prefix) {
    void run(LockFence fence, boolean force, boolean dryRun) {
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
        String scope = " with the prefix '" + prefix + "'";
        String keys = Phrases.count(found.getCount(), "key") + scope;
        ChangePlan plan = ChangePlan.of("Delete " + keys + "?", keys, "no key" + scope);
        if (!plan.confirmOrPrint(
                globals, dryRun, members(found.getCount(), found.getRevision(), true))) {
            return;
        }
        Txn.Builder txn = Txn.newBuilder();
        txn.addThenBuilder().getDeleteBuilder().setKeys(KvRequests.prefix(prefix));
        TxnResult result = requests.write(fence, txn);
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

    /**
     * Refuses a prefix that is empty or that covers the keys of held locks. An unset shell variable
     * can easily produce such a prefix, for example "" or "/".
     */
    private void checkScope() {
        if (prefix.isEmpty()) {
            throw new Failure(ErrorCode.REFUSED, "the prefix is empty")
                    .unchanged()
                    .withNext("add --force to delete all keys");
        }
        String locks = LockKeys.PREFIX.startsWith(prefix) ? LockKeys.PREFIX : prefix;
        if (locks.startsWith(LockKeys.PREFIX) && count(locks).getCount() > 0) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "the prefix '" + prefix + "' covers locks that are held")
                    .unchanged()
                    .withNext(
                            Step.run("locks"),
                            Step.note("or add --force; a job could then run twice at once"));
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
                .put("dryRun", dryRun);
    }
}
