package io.raftctl.offline;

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
        if (command instanceof Command.Put put) {
            return keys.contains(put.key());
        } else if (command instanceof Command.Delete delete) {
            return keys.contains(delete.key());
        } else if (command instanceof Command.CompareAndSet swap) {
            return keys.contains(swap.key());
        } else if (command instanceof Command.Increment increment) {
            return keys.contains(increment.key());
        } else if (command instanceof MvccCommand.Fenced fenced) {
            return matches(fenced.command());
        } else if (command instanceof MvccCommand.Confined confined) {
            return matches(confined.command());
        } else if (command instanceof Transaction transaction) {
            return writes(transaction);
        }
        return command instanceof RestoreStep.Commit;
    }

    private boolean writes(TransactionOp op) {
        if (op instanceof TransactionOp.Put put) {
            return keys.contains(put.key());
        } else if (op instanceof TransactionOp.Delete delete) {
            return keys.contains(delete.keys().key()) || delete.keys().contains(keys.key());
        }
        return op instanceof Transaction nested
                && Stream.concat(nested.then().stream(), nested.otherwise().stream())
                        .anyMatch(this::writes);
    }
}
