package io.raftctl.storage.entries;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One operation or condition of a log entry, for display.
 *
 * @param op put, del, get, incr, restore or if
 * @param branch where in a transaction it stands, such as "then" or "then.else", or else null
 * @param end the end of a range of keys, or null for a single key
 * @param value the value that it writes or compares, or null
 * @param detail what else it says, such as "with lease 1f", or an empty string
 */
public record Operation(
        String op,
        @Nullable String branch,
        byte[] key,
        byte @Nullable [] end,
        byte @Nullable [] value,
        String detail) {
    /** Returns the operations of a command, in order. One on leases or the history has none. */
    public static List<Operation> of(Command command) {
        List<Operation> all = new ArrayList<>();
        add(command, all);
        return all;
    }

    /** Returns whether it runs only if the conditions of its transaction do not hold. */
    public boolean isElse() {
        return branch != null && branch.endsWith("else");
    }

    /**
     * Returns whether this is a condition that the key was last written at or before a revision.
     */
    public boolean expects(byte[] other, long revision) {
        return op.equals("if")
                && end == null
                && Arrays.equals(key, other)
                && Stream.of(Comparison.Relation.LESS, Comparison.Relation.EQUAL)
                        .map(relation -> words(Comparison.Target.MOD_REVISION, relation))
                        .anyMatch(words -> detail.equals(words + " " + revision));
    }

    private static String words(Comparison.Target target, Comparison.Relation relation) {
        return (target + " " + relation).toLowerCase(Locale.ROOT);
    }

    private static Operation on(String op, byte[] key, byte @Nullable [] value, String detail) {
        return new Operation(op, null, key, null, value, detail);
    }

    private static void add(Command command, List<Operation> to) {
        switch (command) {
            case Command.Put put -> to.add(on("put", put.key(), put.value(), ""));
            case Command.Delete delete -> to.add(on("del", delete.key(), null, ""));
            case Command.CompareAndSet swap -> {
                to.add(condition(swap));
                to.add(new Operation("put", "then", swap.key(), null, swap.value(), ""));
            }
            case Command.Increment increment ->
                to.add(on("incr", increment.key(), null, "by " + increment.by()));
            case RestoreStep.Batch batch ->
                batch.pairs().forEach(pair -> to.add(on("restore", pair.key(), pair.value(), "")));
            case MvccCommand.Fenced fenced -> add(fenced.command(), to);
            case MvccCommand.Confined confined -> add(confined.command(), to);
            case Transaction transaction -> add(transaction, null, to);
            default -> {}
        }
    }

    private static Operation condition(Command.CompareAndSet swap) {
        if (swap.expect() instanceof Command.Expect.Value expected) {
            return on("if", swap.key(), expected.value(), "value equal");
        }
        long revision = swap.expect() instanceof Command.Expect.Revision r ? r.revision() : 0;
        return on("if", swap.key(), null, "mod_revision equal " + revision);
    }

    private static void add(TransactionOp op, @Nullable String branch, List<Operation> to) {
        switch (op) {
            case TransactionOp.Put put -> {
                String expiry = CommandSummary.expiry(put).strip();
                to.add(new Operation("put", branch, put.key(), null, put.value(), expiry));
            }
            case TransactionOp.Delete delete ->
                to.add(over("del", branch, delete.keys(), null, ""));
            case TransactionOp.Range read -> to.add(over("get", branch, read.keys(), null, ""));
            case Transaction nested -> {
                String path = branch == null ? "" : branch + ".";
                nested.comparisons().forEach(c -> to.add(condition(c, branch)));
                nested.then().forEach(inner -> add(inner, path + "then", to));
                nested.otherwise().forEach(inner -> add(inner, path + "else", to));
            }
        }
    }

    private static Operation condition(Comparison c, @Nullable String branch) {
        String words = words(c.target(), c.relation());
        return c.target() == Comparison.Target.VALUE
                ? over("if", branch, c.keys(), c.value(), words)
                : over("if", branch, c.keys(), null, words + " " + c.number());
    }

    private static Operation over(
            String op,
            @Nullable String branch,
            KeyRange keys,
            byte @Nullable [] value,
            String detail) {
        return new Operation(
                op, branch, keys.key(), keys.isSingle() ? null : keys.end(), value, detail);
    }
}
