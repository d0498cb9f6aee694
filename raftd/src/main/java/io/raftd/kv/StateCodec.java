package io.raftd.kv;

import io.raftd.kv.apply.Restores.Restored;
import io.raftd.kv.apply.StagedRestore;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.CompareFailed;
import io.raftd.kv.command.CommandResult.NotRestored;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.history.HistorySnapshot;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.KeyTable;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.TreeCursor;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a whole {@link KeyValueStore} as the content of a snapshot. Equal states produce equal
 * bytes on every machine. Old snapshots must stay readable, so a format change needs a new version.
 * Numbers are big-endian. Sizes in parentheses are in bytes.
 *
 * <pre>
 *   state    = [5] version(1) applied index(8) cluster time in ms(8)
 *              restored                             from version 2 on
 *              revision(8)                          relative to the last restore
 *              length(4) accounts imported at(8)    after a 5; see AccountsFormat
 *              leases history                       from version 3 on
 *              count(8) item*                       in order of keys, unsigned
 *              count(8) session*                    in order of ids, unsigned
 *              staging                              from version 2 on
 *              digest(8)                            KeyValueStore.digest
 *              applied index(8)                     repeated, because the digest omits it
 *   item     = length(2) key cell
 *   cell     = length(4) value
 *              create revision(8) mod revision(8) version(8)        revisions are relative
 *              lease id(8)                          from version 3 on
 *   leases   = term(8) clock in ms(8)
 *              count(8) (id(8) ttl in ms(8) deadline in ms(8) kind)*            by unsigned id
 *   kind     = 0 | 1 | 2 length(2) owner            granted, implicit, owned (feature level 3)
 *   history  = limit(8) oldest revision(8) count(8) change*                 in version 3
 *            | oldest revision(8) first changed revision(8)         in version 4
 *   change   = length(2) key revision(8) (0 | 1 cell) (0 | 1 cell)  before, after
 *   session  = id(16) expiry in ms(8) first incomplete(8)
 *              count(2) answer*                     in order of sequences
 *   answer   = sequence(8) result
 *   result   = 1 revision(8) existed(1) value(8)                      written
 *            | 2 create revision(8) mod revision(8) version(8)        compare failed
 *            | 3                                                      overflow
 *            | 4                                                      not a number
 *            | 5 | 6 | 7 | 8 | 9                                      rejected restore step
 *            | 10 revision(8) failed comparison(8) deleted(8)         transaction
 *            | (11 + position of the cause) revision(8)               declined
 *   restored = 0 | 1 id(16) revision before the restore(8)
 *   staging  = 0 | 1 id(16) items(8) bytes(8) digest(8)               the announced totals
 *                    next batch(8) expiry in ms(8)
 *                    count(8) (length(2) key length(4) value)*        in order of keys, unsigned
 *            | 2 the same up to the expiry, revision(8)               an import, after a 5
 *                count(8) (id(8) ttl in ms(8))* count(8) item*
 * </pre>
 *
 * The writer uses the oldest version that can hold the state. It uses version 4 once the history
 * has been trimmed (feature level 4), and version 3 if the store keeps leases and a history of
 * changes, which is the case from feature level 2 on. Otherwise it uses version 2 if a restore has
 * been committed or is in progress, and version 1 in all other cases. A restore replaces the
 * store's items with items that a client uploads. A state with users, roles or an import (feature
 * level 4) has a 5 before its version.
 *
 * <p>Writing and parsing are streamed, so their memory use does not depend on the size of the
 * state. {@link StateReader} validates all input.
 */
public final class StateCodec {
    static final byte PLAIN = 1;
    static final byte WITH_RESTORES = 2;
    static final byte WITH_HISTORY = 3;
    static final byte TRIMMED = 4;
    static final byte EXTENDED = 5;

    static final byte STAGED_IMPORT = 2;
    static final byte GRANTED_LEASE = 0;
    static final byte IMPLICIT_LEASE = 1;
    static final byte OWNED_LEASE = 2;

    static final byte WRITTEN = 1;
    static final byte COMPARE_FAILED = 2;
    static final byte OVERFLOW = 3;
    static final byte NOT_A_NUMBER = 4;
    static final byte NO_STAGING = 5;
    static final byte OUT_OF_SEQUENCE = 6;
    static final byte OUT_OF_ORDER = 7;
    static final byte TOO_LARGE = 8;
    static final byte INCOMPLETE = 9;
    static final byte EXECUTED = 10;
    static final byte FIRST_DECLINED = 11;

    private static final int BUFFER_BYTES = 64 << 10;

    /** The size of an item without its key and value, from version 3 on. */
    private static final int ITEM_BYTES = Short.BYTES + Integer.BYTES + 4 * Long.BYTES;

    private StateCodec() {}

    /** Returns the serialized size of a table's items. */
    static long itemBytes(KeyTable table) {
        return itemBytes(table.size(), table.bytes());
    }

    /** Returns the same for so many keys, which take this much of the heap. */
    public static long itemBytes(long keys, long heapBytes) {
        return heapBytes + keys * (ITEM_BYTES - Pair.OVERHEAD);
    }

    /** Writes the store. Flushes the stream but does not close it. */
    static void write(StoreSnapshot store, OutputStream to) throws IOException {
        KeySpace keys = store.keys;
        write(store, to, out -> {
            out.writeLong(keys.table().size());
            for (TreeCursor at = keys.table().tree().cursor(); at.isValid(); at.next()) {
                write(at.key(), at.cell().unpack(), store.history.isStarted(), out);
            }
        });
    }

    /** Writes a part of the state. */
    interface Section {
        void writeTo(DataOutputStream out) throws IOException;
    }

    /** Writes the store, but lets {@code cells} write the number of items and the items. */
    static void write(StoreSnapshot store, OutputStream to, Section cells) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(to, BUFFER_BYTES));
        KeySpace keys = store.keys;

        Sessions sessions = store.sessions;
        boolean plain =
                !store.history.isStarted() && store.restored == null && store.staging == null;
        byte withHistory = store.history.isSelfContained() ? WITH_HISTORY : TRIMMED;
        boolean extended = keys.accounts().revision() > 0
                || store.importedAt > 0
                || store.staging != null && store.staging.begin().isImport();
        if (extended) {
            out.writeByte(EXTENDED);
        }
        out.writeByte(plain ? PLAIN : store.history.isStarted() ? withHistory : WITH_RESTORES);
        out.writeLong(keys.index());
        out.writeLong(keys.nowMs());
        if (!plain) {
            write(store.restored, out);
        }
        out.writeLong(keys.revision() - keys.base());
        if (extended) {
            out.writeInt(keys.accounts().encoded().length);
            out.write(keys.accounts().encoded());
            out.writeLong(store.importedAt);
        }
        if (store.history.isStarted()) {
            write(keys.leases(), out);
            write(store.history, out);
        }
        cells.writeTo(out);
        out.writeLong(sessions.byId().size());
        sessions.byId().forEach((_, session) -> {
            write(session, out);
            return true;
        });
        if (!plain) {
            write(store.staging, out);
        }
        out.writeLong(store.digest);
        out.writeLong(keys.index());
        out.flush();
    }

    private static void write(@Nullable Restored restored, DataOutputStream out)
            throws IOException {
        out.writeBoolean(restored != null);
        if (restored != null) {
            write(restored.id(), out);
            out.writeLong(restored.before());
        }
    }

    private static void write(@Nullable StagedRestore staging, DataOutputStream out)
            throws IOException {
        if (staging == null) {
            out.writeByte(0);
            return;
        }
        boolean imports = staging.begin().isImport();
        out.writeByte(imports ? STAGED_IMPORT : 1);
        write(staging.begin().id(), out);
        out.writeLong(staging.begin().items());
        out.writeLong(staging.begin().bytes());
        out.writeLong(staging.begin().digest());
        out.writeLong(staging.mark().next());
        out.writeLong(staging.mark().expiresMs());
        if (imports) {
            out.writeLong(staging.begin().revision());
            out.writeLong(staging.leases().byId().size());
            staging.leases().byId().forEach((_, lease) -> {
                out.writeLong(lease.id());
                out.writeLong(lease.ttlMs());
                return true;
            });
        }
        out.writeLong(staging.table().size());
        for (TreeCursor at = staging.table().tree().cursor(); at.isValid(); at.next()) {
            if (imports) {
                write(at.key(), at.cell().unpack(), true, out);
            } else {
                write(at.key(), at.cell().unpack().value().bytes(), out);
            }
        }
    }

    private static void write(UUID id, DataOutputStream out) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    private static void write(byte[] key, byte[] value, DataOutputStream out) throws IOException {
        out.writeShort(key.length);
        out.write(key);
        out.writeInt(value.length);
        out.write(value);
    }

    static void write(byte[] key, Cell cell, boolean withLease, DataOutputStream out)
            throws IOException {
        out.writeShort(key.length);
        out.write(key);
        write(cell, withLease, out);
    }

    private static void write(Cell cell, boolean withLease, DataOutputStream out)
            throws IOException {
        out.writeInt(cell.value().length());
        cell.value().writeTo(out);
        out.writeLong(cell.createRevision());
        out.writeLong(cell.modRevision());
        out.writeLong(cell.version());
        if (withLease) {
            out.writeLong(cell.lease());
        }
    }

    private static void write(@Nullable Cell cell, DataOutputStream out) throws IOException {
        out.writeBoolean(cell != null);
        if (cell != null) {
            write(cell, true, out);
        }
    }

    private static void write(LeaseTable leases, DataOutputStream out) throws IOException {
        out.writeLong(leases.term());
        out.writeLong(leases.clockMs());
        out.writeLong(leases.byId().size());
        leases.byId().forEach((_, lease) -> {
            out.writeLong(lease.id());
            out.writeLong(lease.ttlMs());
            out.writeLong(lease.deadlineMs());
            if (lease.owner().length == 0) {
                out.writeByte(lease.implicit() ? IMPLICIT_LEASE : GRANTED_LEASE);
            } else {
                out.writeByte(OWNED_LEASE);
                out.writeShort(lease.owner().length);
                out.write(lease.owner());
            }
            return true;
        });
    }

    private static void write(HistorySnapshot history, DataOutputStream out) throws IOException {
        if (!history.isSelfContained()) {
            out.writeLong(history.oldest());
            out.writeLong(history.firstChanged());
            return;
        }
        out.writeLong(history.limit());
        out.writeLong(history.oldest());
        out.writeLong(history.changes());
        history.forEach(change -> {
            out.writeShort(change.key().length);
            out.write(change.key());
            out.writeLong(change.revision());
            write(change.before(), out);
            write(change.after(), out);
        });
    }

    private static void write(SessionState session, DataOutputStream out) throws IOException {
        out.write(session.id());
        out.writeLong(session.expiresMs());
        out.writeLong(session.firstIncomplete());
        out.writeShort(session.kept());
        for (int i = 0; i < session.span(); i++) {
            long sequence = session.firstIncomplete() + i;
            CommandResult answer = session.answer(sequence);
            if (answer != null) {
                out.writeLong(sequence);
                write(answer, out);
            }
        }
    }

    private static void write(CommandResult answer, DataOutputStream out) throws IOException {
        switch (answer) {
            case Written w -> {
                out.writeByte(WRITTEN);
                out.writeLong(w.revision());
                out.writeBoolean(w.existed());
                out.writeLong(w.value());
            }
            case CompareFailed f -> {
                out.writeByte(COMPARE_FAILED);
                out.writeLong(f.createRevision());
                out.writeLong(f.modRevision());
                out.writeLong(f.version());
            }
            case CommandResult.Executed e -> {
                out.writeByte(EXECUTED);
                out.writeLong(e.revision());
                out.writeLong(e.failed());
                out.writeLong(e.deleted());
            }
            case Declined d -> {
                out.writeByte(code(d));
                out.writeLong(d.revision());
            }
            default -> out.writeByte(code(answer));
        }
    }

    /** Returns the code of a result that reports a rejection. */
    @SuppressWarnings("EnumOrdinal") // the enum documents that its order is fixed
    static byte code(CommandResult answer) {
        if (answer instanceof Declined declined) {
            return (byte) (FIRST_DECLINED + declined.cause().ordinal());
        }
        if (answer instanceof NotRestored refused) {
            return switch (refused) {
                case NO_STAGING -> NO_STAGING;
                case OUT_OF_SEQUENCE -> OUT_OF_SEQUENCE;
                case OUT_OF_ORDER -> OUT_OF_ORDER;
                case TOO_LARGE -> TOO_LARGE;
                case INCOMPLETE -> INCOMPLETE;
            };
        }
        return answer == Rejected.OVERFLOW ? OVERFLOW : NOT_A_NUMBER;
    }
}
