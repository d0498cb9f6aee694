package io.raftd.kv.mvcc;

import io.raftd.capacity.work.WorkBudget;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys of a range at one revision. The count at the newest revision is known at once.
 * For an old revision it is corrected, in short steps, for the keys created or deleted since.
 */
public final class KeyCount {
    private final @Nullable KeyCursor changed;
    private LongUnaryOperator finisher = LongUnaryOperator.identity();
    private long value;
    private boolean resolving;
    private boolean done;

    /** {@code changed} must visit at least the keys that were created or deleted since. */
    KeyCount(long newest, @Nullable KeyCursor changed) {
        this.value = newest;
        this.changed = changed;
    }

    /** Has the final value passed through a function, and returns this count. */
    KeyCount andThen(LongUnaryOperator function) {
        finisher = finisher.andThen(function);
        return this;
    }

    /** Takes one step, as a cursor does. Returns false once {@link #value} is final. */
    public boolean advance(WorkBudget budget) {
        if (done) {
            return false;
        }
        if (changed == null || !resolving && !changed.advance()) {
            value = finisher.applyAsLong(value);
            done = true;
            return false;
        }
        boolean existed = changed.isKnownToHaveExisted();
        resolving = !existed && !changed.resolve(budget);
        if (!resolving) {
            value += (existed || changed.exists() ? 1 : 0) - (changed.existsNow() ? 1 : 0);
        }
        return true;
    }

    public long value() {
        return value;
    }
}
