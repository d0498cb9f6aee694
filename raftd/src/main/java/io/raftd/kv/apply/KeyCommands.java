package io.raftd.kv.apply;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Delete;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.CompareFailed;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Item;
import io.raftd.kv.mvcc.KeySpace;
import java.util.Arrays;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Executes the commands that write one key. */
record KeyCommands(KeySpace keys) {
    private static final int LONGEST_NUMBER = Long.toString(Long.MIN_VALUE).length();

    CommandResult put(Put put) {
        return write(put.key(), put.value(), 0);
    }

    CommandResult delete(Delete delete) {
        boolean existed = keys.delete(delete.key());
        return new Written(keys.revision(), existed, 0);
    }

    CommandResult compareAndSet(CompareAndSet command) {
        int compared = command.expect() instanceof Expect.Value e ? e.value().length + 1 : 0;
        Item old = keys.get(command.key(), compared);
        if (isAsExpected(command.expect(), old)) {
            return write(command.key(), command.value(), 0);
        }
        return old == null
                ? new CompareFailed(0, 0, 0)
                : new CompareFailed(old.createRevision(), old.modRevision(), old.version());
    }

    private static boolean isAsExpected(Expect expect, @Nullable Item item) {
        if (expect instanceof Expect.Value e) {
            return item != null && Arrays.equals(item.value(), e.value());
        }
        if (expect instanceof Expect.Revision e) {
            return e.revision() == (item == null ? 0 : item.modRevision());
        }
        return item == null;
    }

    CommandResult increment(Increment command) {
        Item old = keys.get(command.key(), LONGEST_NUMBER + 1);
        OptionalLong number = old == null ? OptionalLong.of(0) : number(old.value());
        if (number.isEmpty()) {
            return Rejected.NOT_A_NUMBER;
        }
        long before = number.getAsLong();
        long after = before + command.by();
        if ((command.by() < 0) != (after < before)) {
            return Rejected.OVERFLOW;
        }
        return write(command.key(), Long.toString(after).getBytes(US_ASCII), after);
    }

    /** Parses a value. Returns empty if {@link Long#toString(long)} could not have produced it. */
    private static OptionalLong number(byte[] value) {
        if (value.length > LONGEST_NUMBER) {
            return OptionalLong.empty();
        }
        String text = new String(value, ISO_8859_1);
        try {
            long number = Long.parseLong(text);
            return text.equals(Long.toString(number))
                    ? OptionalLong.of(number)
                    : OptionalLong.empty();
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    /** Stores a value. {@code number} is the result of an increment, or 0 for other writes. */
    private CommandResult write(byte[] key, byte[] value, long number) {
        long before = keys.table().size();
        keys.put(key, value, 0);
        return new Written(keys.revision(), keys.table().size() == before, number);
    }
}
