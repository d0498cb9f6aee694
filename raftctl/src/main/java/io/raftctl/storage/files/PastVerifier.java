package io.raftctl.storage.files;

import io.raftctl.cli.CodedException;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.entries.ArchiveSource;
import io.raftctl.storage.entries.NodeLog;
import io.raftd.files.ByteMeters;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.raft.model.Entry;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.text.Step;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Verifies what a {@link Replay} would read besides a node's live log: the snapshots and the
 * archived entries. A running node may prune its archive meanwhile, which is no damage.
 */
public final class PastVerifier {
    private final ArchiveSource source;
    private final ByteMeters progress;

    /** The checksum that the entry after each snapshot must continue, by the snapshot's index. */
    private final Map<Long, Integer> chains = new HashMap<>();

    private PastVerifier(ArchiveSource source, ByteMeters progress) {
        this.source = source;
        this.progress = progress;
    }

    /** Verifies all snapshots of a running node, and its entries before {@code logStart}. */
    public static void verify(ArchiveSource source, long logStart, ByteMeters progress) {
        new PastVerifier(source, progress).verify(logStart, snapshot -> true);
    }

    /** Verifies the archive of a stopped node, whose other files {@code checked} describes. */
    public static void verify(Path directory, StoppedNode.Contents checked, ByteMeters progress) {
        String node = checked.node();
        if (node == null || checked.segments().isEmpty() || !DirectoryLog.hasArchive(directory)) {
            return;
        }
        List<String> stored = checked.snapshots().stream()
                .map(StoppedNode.SnapshotEntry::file)
                .toList();
        try (DirectoryLog log =
                DirectoryLog.open(directory, progress, DirectoryLog.Scope.ARCHIVE)) {
            log.assumeIntact(node, checked.lastIndex());
            new PastVerifier(log, progress)
                    .verify(
                            checked.segments().getFirst().firstIndex(),
                            snapshot -> !stored.contains(file(snapshot)));
        }
    }

    private void verify(long logStart, Predicate<SnapshotInfo> wanted) {
        ArchiveListed retained = source.retained();
        List<SnapshotInfo> bases = retained.getBasesList();
        for (SnapshotInfo base : bases) {
            if (base.getIndex() > 0 && wanted.test(base)) {
                verify(base, base.equals(bases.getLast()));
            }
        }
        // The first entry of the live log is read too, because it must continue the archive.
        long last = Math.min(logStart, retained.getLastIndex());
        if (retained.getFirstIndex() < logStart) {
            verifyEntries(retained.getFirstIndex(), last);
        }
    }

    private void verify(SnapshotInfo base, boolean newest) {
        LongConsumer meter = progress.begin(
                "Verifying the snapshot at index " + base.getIndex(), base.getBytes());
        long[] done = {0};
        try {
            int chain = SnapshotPages.open(source, base, bytes -> {
                        meter.accept(bytes - done[0]);
                        done[0] = bytes;
                    })
                    .end()
                    .point()
                    .chain();
            chains.put(base.getIndex(), chain);
        } catch (DamagedSnapshotException e) {
            String file = newest ? file(base) : ArchivedFiles.snapshot(file(base));
            throw new DamageException(
                    "the snapshot of " + source.node() + " at index " + base.getIndex()
                            + " is damaged",
                    List.of(file + ": offset " + e.offset() + ": " + e.reason()),
                    newest
                            ? List.of(Step.of("replace it with a new snapshot:")
                                    .command("snapshot", "take", source.node()))
                            : deleteIt());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (CodedException e) {
            if (e.code() != ErrorCode.NOT_FOUND
                    || source.retained().getBasesList().contains(base)) {
                throw e;
            }
        }
    }

    private void verifyEntries(long first, long last) {
        LongConsumer meter = progress.begin("Verifying the archive", ByteMeters.UNKNOWN);
        Entry before = null;
        for (long next = first; next <= last; ) {
            List<Entry> page = page(next);
            for (Entry entry : page) {
                Integer chain = chains.get(entry.index() - 1);
                if (chain != null && entry.previousCrc() != chain
                        || before != null && entry.previousCrc() != before.crc()) {
                    throw damagedArchive("entry " + entry.index()
                            + " does not match the checksum of the archived file that precedes it");
                }
                before = entry;
                meter.accept(entry.length());
            }
            before = page.isEmpty() ? null : before;
            next = before == null ? source.firstIndex() : before.index() + 1;
        }
    }

    /** Returns no entries if the node has pruned the first. */
    private List<Entry> page(long from) {
        try {
            return source.entries(from, NodeLog.PAGE_BYTES);
        } catch (CodedException e) {
            if (e.code() == ErrorCode.NOT_FOUND && source.firstIndex() > from) {
                return List.of();
            }
            if (e.code() != ErrorCode.CORRUPT) {
                throw e;
            }
            // A stopped node's error names the file in its details, a running one's in its message.
            throw damagedArchive(
                    e.details().isEmpty()
                            ? String.valueOf(e.getMessage())
                            : e.details().getFirst());
        }
    }

    private DamageException damagedArchive(String cause) {
        return new DamageException(
                "the archive of " + source.node() + " is damaged", List.of(cause), deleteIt());
    }

    private List<Step> deleteIt() {
        return List.of(
                Step.of("delete the damaged file from the node's data directory, and check the"
                        + " disk"),
                Step.of("then check how far back each node can still recover data:")
                        .command("snapshot", "list"));
    }

    private static String file(SnapshotInfo snapshot) {
        return SnapshotHeader.file(snapshot.getIndex(), snapshot.getTerm());
    }
}
