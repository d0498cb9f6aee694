package io.raftd.kv.history;

/**
 * Looks up a change by its position, which is its byte offset in the history. The returned change
 * may lack its old value, because the files may store that value only once, as the new value of the
 * key's previous change. {@link RecordedChange#completed} then fetches it.
 */
@FunctionalInterface
interface ChangeSource {
    RecordedChange at(long position) throws UnreadableChange;
}
