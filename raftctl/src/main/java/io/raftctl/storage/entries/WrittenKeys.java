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

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Tells whether a log entry may change a key with a given prefix. */
final class WrittenKeys {
    private final KeyRange keys;

    /** The leases to which the entries so far may have attached one of the keys. */
    private final Set<Long> leases = new HashSet<>();

    WrittenKeys(byte[] prefix) {
        this.keys = KeyRange.prefix(prefix);
    }

    /**
     * Looks only at the entry, so both branches of a transaction count, and so does the end of any
     * lease. An entry that this version cannot read may change any key.
     */
    boolean matches(Entry entry) {
        try {
            return entry.type() == EntryType.COMMAND && matches(decode(entry));
        } catch (IllegalArgumentException unreadable) {
            return true;
        }
    }

    boolean matches(Command command) {
        return switch (unwrapped(command)) {
            case Command.Put put -> keys.contains(put.key());
            case Command.Delete delete -> keys.contains(delete.key());
            case Command.CompareAndSet swap -> keys.contains(swap.key());
            case Command.Increment increment -> keys.contains(increment.key());

            case Transaction transaction -> writes(transaction);
            default -> command instanceof RestoreStep.Commit || endsLeases(command);
        };
    }

    static boolean endsLeases(Command command) {
        return unwrapped(command) instanceof MvccCommand.Expire
                || unwrapped(command) instanceof MvccCommand.Revoke;
    }

    /** Returns whether an entry revokes a lease that an earlier match has given to a key. */
    boolean revokesKnownLease(Entry entry) {
        return unwrapped(decode(entry)) instanceof MvccCommand.Revoke revoke
                && leases.remove(revoke.id());
    }

    private static Command unwrapped(Command command) {
        return switch (command) {
            case MvccCommand.Fenced fenced -> unwrapped(fenced.command());
            case MvccCommand.Confined confined -> unwrapped(confined.command());
            default -> command;
        };
    }

    private static Command decode(Entry entry) {
        return CommandCodec.decode(entry.buffer(), entry.payloadOffset(), entry.payloadLength())
                .command();
    }

    private boolean writes(TransactionOp op) {
        return switch (op) {
            case TransactionOp.Put put -> {
                boolean selected = keys.contains(put.key());
                if (selected && put.expiry() == TransactionOp.Expiry.LEASE) {
                    leases.add(put.operand());
                }
                yield selected;
            }
            case TransactionOp.Delete delete ->
                keys.contains(delete.keys().key()) || delete.keys().contains(keys.key());
            case TransactionOp.Range _ -> false;
            case Transaction nested ->
                Stream.concat(nested.then().stream(), nested.otherwise().stream())
                        .map(this::writes)
                        .reduce(false, Boolean::logicalOr);
        };
    }
}
