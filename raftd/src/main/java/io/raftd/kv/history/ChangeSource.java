package io.raftd.kv.history;

/**
 * Looks up a change by its position, which is its byte offset in the history. The change may lack
 * its old value, if the files store that only in the key's previous change.
 * {@link RecordedChange#completed} then fetches it.
 */
@FunctionalInterface
interface ChangeSource {
    RecordedChange at(long position) throws UnreadableChange;
}
