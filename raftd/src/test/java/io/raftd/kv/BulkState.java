package io.raftd.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.kv.apply.StagedRestore;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.history.Ledger;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.tree.Cell;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;

/**
 * Writes a valid state without holding it in memory. It has six parts of equal size: leases, a
 * history, large values, small keys, sessions and a staged restore.
 */
public final class BulkState {
    public static final long INDEX = 9;

    private static final long NOW_MS = 10;
    private static final long TTL_MS = 1000;
    private static final int LEASE_BYTES = 25;
    private static final int SESSION_BYTES = 34;
    private static final int SMALL_ITEM_BYTES = 128;
    private static final int SMALL_VALUE_BYTES = 75;

    private final long partBytes;
    private final int largeBytes;
    private long digest;

    /** {@code largeBytes} is the size of a large value plus its key. */
    public BulkState(long partBytes, int largeBytes) {
        this.partBytes = partBytes;
        this.largeBytes = largeBytes;
    }

    public long largeKeys() {
        return partBytes / largeBytes;
    }

    public long smallKeys() {
        return partBytes / SMALL_ITEM_BYTES;
    }

    /** Returns a key such as {@code large/100000000}. Keys with one prefix sort by number. */
    public static String key(String prefix, long number) {
        return prefix + "/" + (100_000_000 + number);
    }

    /** Writes the state. Every value ends with {@code mark}. */
    public void writeTo(OutputStream to, char mark) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(to));
        digest = KeyValueStore.hash(1, NOW_MS);
        out.writeByte(StateCodec.WITH_HISTORY);
        longs(out, INDEX, NOW_MS);
        out.writeBoolean(false);
        longs(out, 1);
        leases(out);
        history(out, mark);
        longs(out, largeKeys() + smallKeys());
        for (long i = 0; i < largeKeys(); i++) {
            item(out, key("large", i), large(i, mark), 0);
        }
        byte[] small = filled(SMALL_VALUE_BYTES, 's', mark);
        for (long i = 0; i < smallKeys(); i++) {
            item(out, key("small", i), small, i % 2 == 0 ? 0 : i);
        }
        sessions(out);
        staging(out, mark);
        longs(out, digest, INDEX);
        out.flush();
    }

    /** The first values are those whose text is longest: control characters, and not UTF-8. */
    private byte[] large(long number, char mark) {
        int length = largeBytes - key("large", number).length();
        return filled(length, number == 0 ? 1 : number == 1 ? 0xff : 'v', mark);
    }

    private static byte[] filled(int length, int filler, char mark) {
        byte[] value = new byte[length];
        Arrays.fill(value, (byte) filler);
        value[length - 1] = (byte) mark;
        return value;
    }

    private void leases(DataOutputStream out) throws IOException {
        long count = partBytes / LEASE_BYTES;
        longs(out, 1, NOW_MS, count);
        digest += new LeaseTable(1, NOW_MS).digest();
        for (long id = 1; id <= count; id++) {
            longs(out, id, TTL_MS, TTL_MS);
            out.writeByte(StateCodec.GRANTED_LEASE);
            digest += new LeaseTable.Granted(id, TTL_MS, TTL_MS, false, LeaseTable.NO_OWNER).hash();
        }
    }

    private void history(DataOutputStream out, char mark) throws IOException {
        longs(out, partBytes, 1, largeKeys() / 2);
        digest += Ledger.hash(partBytes, 1);
        for (long i = 0; i < largeKeys() / 2; i++) {
            byte[] key = key(out, key("large", i));
            longs(out, 1);
            out.writeBoolean(true);
            Cell before = cell(out, key, large(i, '-'), 0);
            out.writeBoolean(true);
            digest += Ledger.hash(1, before, cell(out, key, large(i, mark), 0));
        }
    }

    private void item(DataOutputStream out, String key, byte[] value, long lease)
            throws IOException {
        digest += cell(out, key(out, key), value, lease).hash();
    }

    private void sessions(DataOutputStream out) throws IOException {
        long count = partBytes / SESSION_BYTES;
        longs(out, count);
        for (long i = 1; i <= count; i++) {
            byte[] id = ByteBuffer.allocate(16).putLong(i).array();
            out.write(id);
            longs(out, Sessions.LIFETIME_MS, 1);
            out.writeShort(0);
            SessionState session = new SessionState(this, id, Sessions.LIFETIME_MS);
            session.completeBefore(1);
            digest += session.hash();
        }
    }

    private void staging(DataOutputStream out, char mark) throws IOException {
        var begin = new RestoreStep.Begin(new UUID(1, 1), largeKeys(), RestoreStep.MAX_BYTES, 0);
        out.writeBoolean(true);
        longs(out, 1, 1, begin.items(), begin.bytes(), begin.digest(), 1, TTL_MS, largeKeys());
        long bytes = 0;
        long sum = 0;
        byte[] key = {};
        for (long i = 0; i < largeKeys(); i++) {
            key = key(out, key("stage", i));
            byte[] value = large(i, mark);
            value(out, value);
            bytes += RestoreStep.Pair.bytes(key, value);
            sum += Cell.restored(key, value).hash();
        }
        digest += StagedRestore.hash(begin, new StagedRestore.Mark(1, bytes, sum, key, TTL_MS));
    }

    private static byte[] key(DataOutputStream out, String key) throws IOException {
        out.writeUTF(key);
        return key.getBytes(UTF_8);
    }

    private static Cell cell(DataOutputStream out, byte[] key, byte[] value, long lease)
            throws IOException {
        value(out, value);
        longs(out, 1, 1, 1, lease);
        return Cell.of(key, value, 1, 1, 1, lease);
    }

    private static void value(DataOutputStream out, byte[] value) throws IOException {
        out.writeInt(value.length);
        out.write(value);
    }

    private static void longs(DataOutputStream out, long... numbers) throws IOException {
        for (long number : numbers) {
            out.writeLong(number);
        }
    }
}
