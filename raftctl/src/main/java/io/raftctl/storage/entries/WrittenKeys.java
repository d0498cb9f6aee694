package io.raftctl.storage.entries;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import java.util.stream.Stream;

/** Tells whether a log entry may change a key with a given prefix. */
final class WrittenKeys {
    private final KeyRange keys;

    WrittenKeys(byte[] prefix) {
        this.keys = KeyRange.prefix(prefix);
    }

    /**
     * Looks only at the entry, so both branches of a transaction count, and the end of a lease does
     * not. An entry that this version cannot read may change any key.
     */
    boolean matches(Entry entry) {
        try {
            return entry.type() == EntryType.COMMAND
                    && matches(CommandCodec.decode(
                                    entry.buffer(), entry.payloadOffset(), entry.payloadLength())
                            .command());
        } catch (IllegalArgumentException unreadable) {
            return true;
        }
    }

    boolean matches(Command command) {
        return switch (command) {
            case Command.Put put -> keys.contains(put.key());
            case Command.Delete delete -> keys.contains(delete.key());
            case Command.CompareAndSet swap -> keys.contains(swap.key());
            case Command.Increment increment -> keys.contains(increment.key());
            case MvccCommand.Fenced fenced -> matches(fenced.command());
            case MvccCommand.Confined confined -> matches(confined.command());
            case Transaction transaction -> writes(transaction);
            default -> command instanceof RestoreStep.Commit;
        };
    }

    private boolean writes(TransactionOp op) {
        return switch (op) {
            case TransactionOp.Put put -> keys.contains(put.key());
            case TransactionOp.Delete delete ->
                keys.contains(delete.keys().key()) || delete.keys().contains(keys.key());
            case TransactionOp.Range _ -> false;
            case Transaction nested ->
                Stream.concat(nested.then().stream(), nested.otherwise().stream())
                        .anyMatch(this::writes);
        };
    }
}
