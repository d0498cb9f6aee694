package io.raftd.kv.history;

/**
 * Looks up a change by its position. If the change has a back-reference, it lacks its old value
 * until {@link RecordedChange#completed} fetches it.
 */
@FunctionalInterface
interface ChangeSource {
    RecordedChange at(long position) throws UnreadableChange;
}
