package io.raftd.kv;

import io.raftd.kv.CommandResult.CompareFailed;
import io.raftd.kv.CommandResult.NotRestored;
import io.raftd.kv.CommandResult.Rejected;
import io.raftd.kv.CommandResult.Written;
import io.raftd.kv.Items.Cell;
import io.raftd.kv.Items.Restored;
import io.raftd.kv.Items.Sums;
import io.raftd.kv.RestoreStep.Begin;
import io.raftd.kv.RestoreStep.Pair;
import io.raftd.kv.StagedRestore.Mark;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a whole {@link KeyValueStore} as the content of a snapshot. Equal states produce equal
 * bytes on every machine. Old snapshots must stay readable, so a format change needs a new version.
 * Numbers are big-endian. Sizes in parentheses are in bytes.
 *
 * <pre>
 *   state    = version(1) applied index(8) cluster time in ms(8)
 *              restored                             in version 2 only
 *              revision(8)                          relative to the last restore
 *              count(8) item*                       in order of keys, unsigned
 *              count(8) session*                    in order of ids, unsigned
 *              staging                              in version 2 only
 *              digest(8)                            KeyValueStore.digest
 *              applied index(8)                     repeated, because the digest omits it
 *   item     = length(2) key length(4) value
 *              create revision(8) mod revision(8) version(8)        revisions are relative
 *   session  = id(16) expiry in ms(8) first incomplete(8)
 *              count(2) answer*                     in order of sequences
 *   answer   = sequence(8) result
 *   result   = 1 revision(8) existed(1) value(8)                      written
 *            | 2 create revision(8) mod revision(8) version(8)        compare failed
 *            | 3                                                      overflow
 *            | 4                                                      not a number
 *            | 5 | 6 | 7 | 8 | 9                                      rejected restore step
 *   restored = 0 | 1 id(16) revision before the restore(8)
 *   staging  = 0 | 1 id(16) items(8) bytes(8) digest(8)               the announced totals
 *                    next batch(8) expiry in ms(8)
 *                    count(8) (length(2) key length(4) value)*        in order of keys, unsigned
 * </pre>
 *
 * Version 2 is written if the store has a committed or staged restore, and version 1 otherwise.
 *
 * <p>Writing and parsing are streamed, so their memory use does not depend on the size of the
 * state. {@link StateReader} validates all input.
 */
public final class StateCodec {
    static final byte PLAIN = 1;
    static final byte WITH_RESTORES = 2;
    static final byte WRITTEN = 1;
    static final byte COMPARE_FAILED = 2;
    static final byte OVERFLOW = 3;
    static final byte NOT_A_NUMBER = 4;
    static final byte NO_STAGING = 5;
    static final byte OUT_OF_SEQUENCE = 6;
    static final byte OUT_OF_ORDER = 7;
    static final byte TOO_LARGE = 8;
    static final byte INCOMPLETE = 9;

    private static final int BUFFER_BYTES = 64 << 10;

    private StateCodec() {}

    /**
     * Writes the store, which must not change meanwhile. Flushes the stream but does not close it.
     */
    static void write(KeyValueStore store, OutputStream to) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(to, BUFFER_BYTES));
        Items items = store.items();
        Sessions sessions = store.sessions();
        boolean plain = items.restored() == null && items.staging() == null;
        out.writeByte(plain ? PLAIN : WITH_RESTORES);
        out.writeLong(store.appliedIndex());
        out.writeLong(store.clusterTimeMs());
        if (!plain) {
            write(items.restored(), out);
        }
        out.writeLong(items.revisionSinceRestore());
        out.writeLong(items.cells().size());
        items.cells().forEach((key, cell) -> {
            write(key, cell, out);
            return true;
        });
        out.writeLong(sessions.byId().size());
        sessions.byId().forEach((id, session) -> {
            write(session, out);
            return true;
        });
        if (!plain) {
            write(items.staging(), out);
        }
        out.writeLong(store.digest());
        out.writeLong(store.appliedIndex());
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
        out.writeBoolean(staging != null);
        if (staging == null) {
            return;
        }
        write(staging.begin().id(), out);
        out.writeLong(staging.begin().items());
        out.writeLong(staging.begin().bytes());
        out.writeLong(staging.begin().digest());
        out.writeLong(staging.mark().next());
        out.writeLong(staging.mark().expiresMs());
        out.writeLong(staging.cells().size());
        staging.cells().forEach((key, cell) -> {
            write(key, cell.value(), out);
            return true;
        });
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

    private static void write(byte[] key, Cell cell, DataOutputStream out) throws IOException {
        write(key, cell.value(), out);
        out.writeLong(cell.createRevision());
        out.writeLong(cell.modRevision());
        out.writeLong(cell.version());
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
        if (answer instanceof Written w) {
            out.writeByte(WRITTEN);
            out.writeLong(w.revision());
            out.writeBoolean(w.existed());
            out.writeLong(w.value());
        } else if (answer instanceof CompareFailed f) {
            out.writeByte(COMPARE_FAILED);
            out.writeLong(f.createRevision());
            out.writeLong(f.modRevision());
            out.writeLong(f.version());
        } else {
            out.writeByte(code(answer));
        }
    }

    /** Returns the code of a result that has no fields. */
    static byte code(CommandResult answer) {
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

    /**
     * Reads a store.
     *
     * @throws IOException unless the stream holds exactly one valid state. The message gives the
     *     offset and the problem.
     */
    static KeyValueStore read(InputStream in) throws IOException {
        Loader loader = new Loader();
        StateSummary read = new StateReader(in, loader).read();
        Restored restored = loader.restored;
        return new KeyValueStore(
                new Items(
                        loader.cells.build(),
                        read.revision() - (restored == null ? 0 : restored.before()),
                        loader.sums(),
                        restored,
                        loader.staging()),
                loader.sessions,
                read.appliedIndex(),
                read.clusterTimeMs());
    }

    /** Validates a state and returns its summary, without loading it into memory. */
    public static StateSummary summarize(InputStream in) throws IOException {
        return summarize(in, (key, value) -> {});
    }

    /**
     * Receives the items of a state in key order. The items arrive while validation is still
     * running, so they can be trusted only after it succeeds.
     */
    @FunctionalInterface
    public interface ItemVisitor {
        /** Receives one item. The visitor may keep the arrays but must not modify them. */
        void item(byte[] key, byte[] value) throws IOException;
    }

    /** Works like {@link #summarize(InputStream)}, and also passes each item to the visitor. */
    public static StateSummary summarize(InputStream in, ItemVisitor visitor) throws IOException {
        return new StateReader(in, new VisitorSink(visitor)).read();
    }

    /** Passes items to a visitor and discards everything else. */
    private record VisitorSink(ItemVisitor visitor) implements StateReader.Sink {
        @Override
        public void restored(Restored restored) {}

        @Override
        public void item(byte[] key, Cell cell) throws IOException {
            visitor.item(key, cell.value());
        }

        @Override
        public void session(SessionState session) {}

        @Override
        public void staged(byte[] key, Cell cell) {}

        @Override
        public void staging(Begin begin, Mark mark) {}
    }

    /** Collects the parts from which a store is built. */
    private static final class Loader implements StateReader.Sink {
        private final OrderedMap.Builder<Cell> cells = new OrderedMap.Builder<>();
        private final Sessions sessions = new Sessions();
        private final OrderedMap.Builder<Cell> staged = new OrderedMap.Builder<>();
        private long itemsDigest;
        private long itemsBytes;
        private @Nullable Restored restored;
        private @Nullable Begin begin;
        private @Nullable Mark mark;

        @Override
        public void restored(Restored last) {
            restored = last;
        }

        @Override
        public void item(byte[] key, Cell cell) {
            cells.add(key, cell);
            itemsDigest += cell.hash();
            itemsBytes += Pair.bytes(key, cell.value());
        }

        @Override
        public void session(SessionState session) {
            sessions.add(session);
        }

        @Override
        public void staged(byte[] key, Cell cell) {
            staged.add(key, cell);
        }

        @Override
        public void staging(Begin announced, Mark reached) {
            begin = announced;
            mark = reached;
        }

        Sums sums() {
            return new Sums(itemsDigest, itemsBytes);
        }

        @Nullable
        StagedRestore staging() {
            return begin == null || mark == null
                    ? null
                    : new StagedRestore(begin, staged.build(), mark);
        }
    }
}
