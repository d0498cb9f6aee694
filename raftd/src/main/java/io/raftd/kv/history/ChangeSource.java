package io.raftd.kv.history;

/** Finds changes by their position. They may still have to be {@link RecordedChange#completed}. */
@FunctionalInterface
interface ChangeSource {
    RecordedChange at(long position) throws UnreadableChange;
}
