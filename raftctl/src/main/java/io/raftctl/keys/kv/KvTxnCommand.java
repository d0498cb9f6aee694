package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.TypedKey;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Text;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.ShellWord;
import io.raftd.text.Step;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Implements {@code raftctl kv txn}, which checks and writes several keys in one atomic step. */
final class KvTxnCommand extends Verb {
    private static final String ONLY_CONDITIONS =
            "All conditions are true. To write, add --put or --del; standard input is not read.";

    /** Keys and their values, alternating. */
    private final Value<List<String>> expected = syntax.text(
                    "--expect KEY VALUE", "condition: the key has this value")
            .pairs();

    private final Value<List<String>> absent =
            syntax.text("--absent KEY", "condition: the key does not exist").repeatable();
    private final Value<List<String>> puts =
            syntax.text("--put KEY VALUE", "set the key").pairs();
    private final Value<List<String>> deletes =
            syntax.text("--del KEY", "delete the key").repeatable();

    KvTxnCommand() {
        super(Effect.CHANGES_KEYS, """
                Check and write several keys at once
                If all conditions are true, the command makes all writes in one atomic step and
                prints the new revision. Otherwise it writes nothing, names a condition that failed,
                and exits with code 7.
                You can repeat each option, up to 128 conditions and 128 writes. A transaction may
                write each key only once. Unlike etcdctl txn, this command does not read standard
                input. Pass the conditions with --expect and --absent, and the writes with --put and
                --del.
                $ raftctl kv txn --absent owner --put owner alice
                $ raftctl kv txn --expect live v1 --put live v2 --put previous v1 --del next
                """);
    }

    @Override
    protected void run() {
        Txn.Builder txn = transaction();
        if (txn.getComparesCount() + txn.getThenCount() == 0) {
            throw Failure.usage("the transaction is empty; kv txn does not read standard input")
                    .withNext("add --put KEY VALUE, --del KEY, --expect KEY VALUE or --absent KEY");
        }
        KvRequests requests = new KvRequests(globals(), client());
        TxnResult result = txn.getThenCount() == 0 ? requests.read(txn) : requests.write(txn);
        if (result.hasFailedCompare()) {
            throw failed(txn.getCompares(result.getFailedCompare()));
        }
        if (txn.getThenCount() == 0 && !globals().format().isJson()) {
            globals().say(ONLY_CONDITIONS);
        }
        boolean changed = !puts.get().isEmpty() || result.getDeleted() > 0;
        print(
                changed ? String.valueOf(result.getRevision()) : "unchanged",
                json -> json.put("changed", changed)
                        .put("revision", result.getRevision())
                        .put("deletedKeys", result.getDeleted()));
    }

    private Txn.Builder transaction() {
        Txn.Builder txn = Txn.newBuilder();
        for (int i = 0; i < expected.get().size(); i += 2) {
            txn.addCompares(KvRequests.hasValue(
                    KvCommand.key(expected.get().get(i)),
                    ByteString.copyFromUtf8(expected.get().get(i + 1))));
        }
        for (String key : absent.get()) {
            txn.addCompares(KvRequests.comparedWithZero(
                    KvCommand.key(key), Txn.Compare.Target.VERSION, Txn.Compare.Relation.EQUAL));
        }
        Set<String> written = new HashSet<>(deletes.get());
        for (int i = 0; i < puts.get().size(); i += 2) {
            String key = puts.get().get(i);
            if (!written.add(key)) {
                throw Failure.usage("the transaction writes '" + key + "' twice")
                        .withNext("use only one --put or --del for each key");
            }
            txn.addThenBuilder()
                    .getPutBuilder()
                    .setKey(KvCommand.key(key))
                    .setValue(ByteString.copyFromUtf8(puts.get().get(i + 1)));
        }
        for (String key : deletes.get()) {
            txn.addThenBuilder().getDeleteBuilder().setKeys(KvRequests.key(KvCommand.key(key)));
        }
        return txn;
    }

    private static Failure failed(Txn.Compare condition) {
        String key = condition.getKeys().getKey().toStringUtf8();
        String option = condition.getTarget() == Txn.Compare.Target.VALUE
                ? "--expect " + ShellWord.of(key) + " "
                        + ShellWord.of(Text.start(condition.getValue().toStringUtf8()))
                : "--absent " + ShellWord.of(key);
        return new Failure(
                        ErrorCode.COMPARE_FAILED,
                        "nothing written: the condition " + option + " failed")
                .withNext(Step.run("kv", "get", TypedKey.argument(key)));
    }
}
