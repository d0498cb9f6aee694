package io.raftctl.log;

import com.google.protobuf.ByteString;

import io.raftctl.cli.output.Text;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.entries.Operation;

import java.util.ArrayList;
import java.util.List;

/**
 * The beginning of the values that a log entry writes. The dashboard holds hundreds of entries of
 * each node, so it keeps only a few KiB of each entry.
 *
 * @param isComplete whether {@code values} has all values of the entry in full
 */
public record EntryValues(List<Value> values, boolean isComplete) {
    private static final int MAX_BYTES = 4096;
    private static final int MAX_VALUES = 8;

    /**
     * One value.
     *
     * @param key the printable beginning of its key
     * @param isElse whether a transaction writes it only if its conditions do not hold
     * @param start its first bytes
     * @param bytes its whole size
     */
    public record Value(String key, boolean isElse, ByteString start, int bytes) {}

    public EntryValues {
        values = List.copyOf(values);
    }

    static EntryValues of(LogEntry entry) {
        List<Value> values = new ArrayList<>();
        int space = MAX_BYTES;
        for (Operation op :
                entry.write() == null ? List.<Operation>of() : entry.write().operations()) {
            byte[] value = op.value();
            if (value == null || op.op().equals("if")) {
                continue;
            }
            if (values.size() == MAX_VALUES || space == 0) {
                return new EntryValues(values, false);
            }
            ByteString start = start(value, space);
            values.add(new Value(
                    Text.start(Text.printable(op.key())), op.isElse(), start, value.length));
            if (start.size() < value.length) {
                return new EntryValues(values, false);
            }
            space -= value.length;
        }
        return new EntryValues(values, true);
    }

    /** Does not cut within a UTF-8 character, because text would then pass for binary data. */
    private static ByteString start(byte[] value, int maxBytes) {
        int end = Math.min(value.length, maxBytes);
        int earliest = Math.max(0, end - 3);
        while (end > earliest && end < value.length && (value[end] & 0xc0) == 0x80) {
            end--;
        }
        return ByteString.copyFrom(value, 0, end);
    }
}
