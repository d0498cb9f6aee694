package io.raftd.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.history.Call;
import io.raftd.history.CallResult;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.Comparison.Relation;
import io.raftd.kv.command.Comparison.Target;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Expiry;
import java.util.List;

/** Builds the transactions of simulated clients. */
final class SimTransactions {
    private SimTransactions() {}

    /** Converts a call made by {@link Call#transaction} into a transaction for the store. */
    static Transaction write(Call call) {
        KeyRange key = KeyRange.of(call.key().getBytes(UTF_8));
        Comparison comparison = call.expected() == null
                ? new Comparison(key, Target.VERSION, Relation.EQUAL, 0, new byte[0])
                : new Comparison(
                        key, Target.VALUE, Relation.EQUAL, 0, call.expected().getBytes(UTF_8));
        String value = call.argument();
        return new Transaction(
                List.of(comparison),
                call.keys()
                        .map(each ->
                                value == null ? delete(each) : put(each, value, Expiry.NEVER, 0))
                        .toList(),
                List.of());
    }

    static TransactionOp put(String key, String value, Expiry expiry, long operand) {
        return new TransactionOp.Put(
                key.getBytes(UTF_8), value.getBytes(UTF_8), expiry, operand, false);
    }

    private static TransactionOp delete(String key) {
        return new TransactionOp.Delete(KeyRange.of(key.getBytes(UTF_8)), false);
    }

    static CallResult page(List<Item> items) {
        return new CallResult.Page(
                items.stream()
                        .map(item -> new CallResult.Pair(
                                new String(item.key(), UTF_8), new String(item.value(), UTF_8)))
                        .toList(),
                false);
    }
}
