package io.raftd.kv.apply;

import io.raftd.capacity.work.Quota;

import org.jspecify.annotations.Nullable;

/** A computation that can pause when its quota is used up, and continue later. */
@FunctionalInterface
public interface Task<R> {
    /** Returns the result, or null if the task has paused and must be run again. */
    @Nullable
    R run(Quota quota);
}
