package io.raftd.read;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.mvcc.KeyCount;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.kv.mvcc.KeyView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a range as one operation of a transaction saw them: the keys of a view, changed by
 * the writes that came before the operation.
 *
 * <p>A transaction writes no key twice. So a key that an earlier operation has put is as in the
 * view after the transaction, and one that an earlier operation has deleted is gone.
 */
public final class KeySource {
    private static final int AHEAD_BYTES = 16 << 10;

    private final Reader reader;
    private final KeyRange range;
    private final KeyView before;
    private final KeyView after;
    private final List<TransactionOp> writes;

    /** Returns the keys at a revision that the reader can show. */
    public static KeySource at(Reader reader, long revision, KeyRange range) {
        KeyView view = reader.view(revision);
        return new KeySource(reader, range, view, view, List.of());
    }

    KeySource(
            Reader reader,
            KeyRange range,
            KeyView before,
            KeyView after,
            List<TransactionOp> writes) {
        this.reader = reader;
        this.range = range;
        this.before = before;
        this.after = after;
        this.writes = writes;
    }

    /** Returns a cursor on a key that {@link #keys} has found. It still has to be resolved. */
    private KeyCursor find(byte[] key) {
        boolean put = writes.stream()
                .anyMatch(op ->
                        op instanceof TransactionOp.Put write && Arrays.equals(write.key(), key));
        KeyCursor cursor = (put ? after : before).cursor(KeyRange.of(key));
        cursor.advance();
        return cursor;
    }

    /** Walks keys that {@link #keys} has found, in any order. */
    public Walk<KeyCursor> lookUp(Walk<byte[]> keys) {
        return new Walk<>() {
            private final ArrayDeque<KeyCursor> found = new ArrayDeque<>(1);
            private long foundBytes;

            @Override
            public @Nullable KeyCursor next(WorkBudget budget) {
                reader.touch();
                budget.spend(WorkBudget.KEY);
                // Old values are cheaper to find many at a time.
                if (found.isEmpty()
                        || !found.element().isResolved()
                                && foundBytes < AHEAD_BYTES
                                && !keys.isDone()) {
                    byte[] key = keys.next(budget);
                    if (key != null) {
                        found.add(find(key));
                        foundBytes += 2L * WorkBudget.KEY + key.length;
                    }
                    if (found.isEmpty() || !found.element().isResolved() && !keys.isDone()) {
                        return null;
                    }
                }
                if (!found.element().resolveBefore(found, budget)) {
                    return null;
                }
                foundBytes -= 2L * WorkBudget.KEY + found.element().keyLength();
                return found.remove();
            }

            @Override
            public boolean isDone() {
                return found.isEmpty() && keys.isDone();
            }
        };
    }

    /** Walks the keys in ascending order. An element is valid until the next step. */
    public Walk<KeyCursor> keys() {
        return new Keys();
    }

    /** Returns a walk whose only element, in its last step, is the number of keys. */
    public Walk<Long> count() {
        KeyCount quick = writes.isEmpty() ? before.count(range) : null;
        Keys keys = quick == null ? new Keys() : null;
        return new Walk<>() {
            private long seen;
            private boolean done;

            @Override
            public @Nullable Long next(WorkBudget budget) {
                if (quick != null) {
                    reader.touch();
                    budget.spend(WorkBudget.KEY);
                    done = !quick.advance(budget);
                    seen = quick.value();
                } else {
                    seen += requireNonNull(keys).next(budget) == null ? 0 : 1;
                    done = keys.isDone();
                }
                return done ? seen : null;
            }

            @Override
            public boolean isDone() {
                return done;
            }
        };
    }

    private final class Keys implements Walk<KeyCursor> {
        private final KeyCursor old = before.cursor(range);
        private final PriorityQueue<byte[]> put = new PriorityQueue<>(1, Arrays::compareUnsigned);
        private final List<KeyRange> deleted = new ArrayList<>();

        /** Whether {@link #old} stands on a key that has not been returned or skipped yet. */
        private boolean pending;

        private boolean exhausted;

        Keys() {
            for (TransactionOp op : writes) {
                if (op instanceof TransactionOp.Delete delete) {
                    deleted.add(delete.keys());
                } else if (op instanceof TransactionOp.Put write && range.contains(write.key())) {
                    put.add(write.key());
                }
            }
        }

        @Override
        public @Nullable KeyCursor next(WorkBudget budget) {
            reader.touch();
            budget.spend(WorkBudget.KEY + (long) deleted.size() * WorkBudget.KEY / 8);
            if (!pending && !exhausted) {
                pending = old.advance();
                exhausted = !pending;
            }
            int order = put.isEmpty()
                    ? 1
                    : pending ? Arrays.compareUnsigned(put.peek(), old.key()) : -1;
            if (order <= 0) {
                KeyCursor written = after.cursor(KeyRange.of(put.element()));
                written.advance();
                if (!written.resolve(budget)) {
                    return null;
                }
                pending &= order < 0;
                put.remove();
                return written.exists() ? written : null;
            }
            if (!old.resolve(budget)) {
                return null;
            }
            boolean found = pending && old.exists() && !isDeleted();
            pending = false;
            return found ? old : null;
        }

        private boolean isDeleted() {
            if (deleted.isEmpty()) {
                return false;
            }
            byte[] key = old.key();
            return deleted.stream().anyMatch(keys -> keys.contains(key));
        }

        @Override
        public boolean isDone() {
            return exhausted && put.isEmpty();
        }
    }
}
