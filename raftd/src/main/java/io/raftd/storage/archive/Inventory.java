package io.raftd.storage.archive;

import io.raftd.node.port.Archive;

import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * The files from which a node's past can be replayed, archived or not.
 *
 * @param segments consecutive segments up to the end of the log, oldest first
 * @param snapshots the snapshots from which those segments continue, oldest first
 * @param useless archived files that a gap or damage separates from the log
 */
record Inventory(List<LogFile> segments, List<StateFile> snapshots, List<String> useless) {
    static final Inventory EMPTY = new Inventory(List.of(), List.of(), List.of());

    /** A log segment. The last index of the active segment is Long.MAX_VALUE. */
    record LogFile(String file, long firstIndex, long lastIndex, long bytes, boolean archived) {}

    /** A snapshot, or the empty state at index 0, whose file name is empty. */
    record StateFile(String file, Archive.Base base, int chain, boolean archived) {
        long index() {
            return base.index();
        }

        long timeMs() {
            return base.wallTimeMs();
        }
    }

    /** Returns the segment that has, or is to get, the entry at this index. */
    LogFile segment(long index) throws NoSuchFileException {
        return segments.stream()
                .filter(each -> each.firstIndex <= index && index <= each.lastIndex)
                .findFirst()
                .orElseThrow(() -> new NoSuchFileException("entry " + index));
    }

    /** Returns the newest state from which the entry at this index is replayed. */
    Optional<StateFile> baseOf(long index) {
        return snapshots.stream()
                .filter(state -> state.index() < index)
                .reduce((_, newer) -> newer);
    }

    /** Returns the size of the archived segments that end in {@code (after, upTo]}. */
    long archivedLogBytes(long after, long upTo) {
        return segments.stream()
                .filter(segment -> segment.lastIndex > after && segment.lastIndex <= upTo)
                .filter(LogFile::archived)
                .mapToLong(LogFile::bytes)
                .sum();
    }

    /** Returns the size of a state and of the log after it, archived or not. */
    long replayBytes(StateFile from) {
        return from.base.bytes()
                + segments.stream()
                        .filter(segment -> segment.lastIndex > from.index())
                        .mapToLong(LogFile::bytes)
                        .sum();
    }

    /** Returns the size of the archived files that a replay from these snapshots needs. */
    long archivedBytes(List<StateFile> some) {
        long stateBytes = some.stream()
                .filter(StateFile::archived)
                .mapToLong(state -> state.base.bytes())
                .sum();
        return some.isEmpty()
                ? 0
                : stateBytes + archivedLogBytes(some.getFirst().index(), Long.MAX_VALUE);
    }
}
