package io.raftd.kv.history;

/** Finds changes by their position. */
@FunctionalInterface
interface ChangeSource {
    RecordedChange at(long position) throws UnreadableChange;
}
