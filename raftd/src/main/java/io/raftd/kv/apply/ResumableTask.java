package io.raftd.kv.apply;

import io.raftd.capacity.work.WorkBudget;

import org.jspecify.annotations.Nullable;

/** A computation that can pause when its budget is used up, and continue later. */
@FunctionalInterface
public interface ResumableTask<R> {
    /** Returns the result, or null if the task has paused and must be run again. */
    @Nullable
    R run(WorkBudget budget);
}
