package io.raftd.kv.history;

/**
 * Looks up a change (a put or deletion of one key) by its position, which is its byte offset in the
 * history of all changes. The returned change may lack the value that the key had before, because
 * the files need not repeat a value that the key's previous change has written. Call
 * {@link RecordedChange#completed} to fetch that value.
 */
@FunctionalInterface
interface ChangeSource {
    RecordedChange at(long position) throws UnreadableChange;
}
