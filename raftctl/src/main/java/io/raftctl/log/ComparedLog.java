package io.raftctl.log;

import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.files.DirectoryLog;
import io.raftctl.storage.files.StoppedNode.Contents;
import io.raftctl.storage.files.StoppedNode.SnapshotMetadata;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.protocol.wire.LogStatsResult;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A node's log as {@link LogComparison} reads it. The log holds the entries from {@code firstIndex}
 * to {@code lastIndex}. It is empty if {@code lastIndex == firstIndex - 1}.
 *
 * @param commitIndex the node's commit index, or a lower bound if the exact value is unknown
 */
record ComparedLog(
        String name,
        long firstIndex,
        long lastIndex,
        long commitIndex,
        LongFunction<Fingerprint> fingerprints) {
    /**
     * Distinguishes the entries that different logs hold at the same index.
     *
     * @param crc a checksum over this entry and all earlier entries. Two logs with the same
     *     checksum at an index are therefore equal up to that index.
     */
    record Fingerprint(long term, int crc) {}

    /** Fetches the range of indexes now, and each entry when it is first needed. */
    static ComparedLog of(RunningLog log) {
        LogStatsResult stats = log.stats();
        Map<Long, Fingerprint> fetched = new HashMap<>();
        return new ComparedLog(
                log.node(),
                stats.getFirstIndex(),
                stats.getLastIndex(),
                stats.getCommitIndex(),
                index -> fetched.computeIfAbsent(index, _ -> {
                    LogEntry entry = log.entry(index);
                    return new Fingerprint(entry.term(), entry.crc());
                }));
    }

    /** Reads the whole directory. An entry counts as committed only if a snapshot covers it. */
    static ComparedLog of(DirectoryLog log, Path directory) {
        LongStream.Builder allTerms = LongStream.builder();
        IntStream.Builder allCrcs = IntStream.builder();
        log.read(
                1,
                Long.MAX_VALUE,
                new LogDecoder(null),
                entry -> {
                    allTerms.add(entry.term());
                    allCrcs.add(entry.crc());
                },
                _ -> {});
        long[] terms = allTerms.build().toArray();
        int[] crcs = allCrcs.build().toArray();
        Contents contents = log.contents();
        long first = Math.max(1, contents.firstIndex());
        return new ComparedLog(
                contents.node() == null ? directory.toString() : contents.node() + " (stopped)",
                first,
                first + terms.length - 1,
                contents.snapshots().stream()
                        .flatMap(snapshot -> Stream.ofNullable(snapshot.metadata()))
                        .mapToLong(SnapshotMetadata::index)
                        .max()
                        .orElse(0),
                index -> {
                    int i = Math.toIntExact(index - first);
                    return new Fingerprint(terms[i], crcs[i]);
                });
    }

    /** Returns the fingerprint of an entry, which must be in the log. */
    Fingerprint at(long index) {
        return fingerprints.apply(index);
    }
}
