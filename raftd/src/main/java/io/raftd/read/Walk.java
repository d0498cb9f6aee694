package io.raftd.read;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A pass over some elements, in steps that are all short. */
public interface Walk<T> {
    /**
     * Takes one step, and charges it to the budget. Returns null if it has found no element. The
     * walk must not be done.
     */
    @Nullable
    T next(WorkBudget budget);

    boolean isDone();

    /** Returns a walk over the results of a function, without those that are null. */
    default <R> Walk<R> map(Function<T, @Nullable R> function) {

        return new Walk<>() {
            @Override
            public @Nullable R next(WorkBudget budget) {
                T element = Walk.this.next(budget);
                return element == null ? null : function.apply(element);
            }

            @Override
            public boolean isDone() {
                return Walk.this.isDone();
            }
        };
    }

    /** Returns a walk over at most this many elements. */
    default Walk<T> limit(long count) {
        return new Walk<>() {
            private long left = count;

            @Override
            public @Nullable T next(WorkBudget budget) {
                T element = Walk.this.next(budget);
                left -= element == null ? 0 : 1;
                return element;
            }

            @Override
            public boolean isDone() {
                return left == 0 || Walk.this.isDone();
            }
        };
    }

    /** Returns a walk from {@code first} on, which ends when {@code successor} returns null. */
    static <T> Walk<T> iterate(@Nullable T first, Function<T, @Nullable T> successor) {
        return new Walk<>() {
            private @Nullable T next = first;

            @Override
            public T next(WorkBudget budget) {
                T element = requireNonNull(next);
                budget.spend(2L * WorkBudget.KEY);
                next = successor.apply(element);
                return element;
            }

            @Override
            public boolean isDone() {
                return next == null;
            }
        };
    }
}
