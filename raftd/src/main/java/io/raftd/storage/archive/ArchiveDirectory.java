package io.raftd.storage.archive;

import io.raftd.node.port.Archive;
import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.storage.archive.Inventory.LogFile;
import io.raftd.storage.archive.Inventory.StateFile;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.file.DamagedFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskSurvey;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.SegmentReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Implements {@link Archive} on the data directory of a running or stopped node. */
public final class ArchiveDirectory implements Archive {
    /** How often a call starts over because a file has moved into the archive meanwhile. */
    private static final int ATTEMPTS = 3;

    /** How much one call of {@link #clockRuns} reads. A slow disk must manage that in time. */
    private static final int SCAN_BYTES = 8 << 20;

    private static final int SCAN_PAGE_BYTES = 1 << 20;

    /** Limits the memory for a clock that is set all the time. Clients read the rest themselves. */
    private static final int MAX_RUNS = 1000;

    private final DataFiles directory;
    private final Retention retention;
    private final DiskSurvey survey;
    private final BooleanSupplier lacksSpace;
    private final SegmentReader segments = new SegmentReader();
    private final InventoryReader inventories = new InventoryReader(segments);

    /** Committed entries never change, so each is read only once for these runs. */
    private final ClockRuns runs = new ClockRuns();

    /**
     * The listing that the last page was read with. A listing takes longer the more files there
     * are, so one for each page would make a whole read quadratic.
     */
    private Inventory listed = Inventory.EMPTY;

    /** An index that was committed before {@link #listed} was made. */
    private long listedCommit;

    private long nextToScan;
    private final Pins pins = new Pins();
    private final AtomicReference<String> unreadableSegment = new AtomicReference<>("");
    private boolean shortened;
    private volatile @Nullable Usage usage;

    /** Uses the directory of a stopped node, which the caller keeps open. */
    public ArchiveDirectory(DataFiles directory) {
        this(directory, Retention.NONE, new DiskSurvey(), () -> false);
    }

    /**
     * Uses a directory that the caller keeps open.
     *
     * @param lacksSpace says whether the node has just failed to write for want of space
     */
    public ArchiveDirectory(
            DataFiles directory,
            Retention retention,
            DiskSurvey survey,
            BooleanSupplier lacksSpace) {
        this.survey = survey;
        this.directory = directory;
        this.retention = retention;
        this.lacksSpace = lacksSpace;
    }

    @Override
    public Retained retained(long committed) throws IOException {
        return with((files, found) -> {
            List<StateFile> states = found.snapshots();
            if (states.isEmpty()) {
                return new Retained(List.of(), committed + 1, committed);
            }
            StateFile newest = states.getLast();
            long lastIndex = Math.max(committed, newest.index());
            return leadsTo(newest, files, found)
                    ? new Retained(
                            states.stream().map(StateFile::base).toList(),
                            found.segments().getFirst().firstIndex(),
                            lastIndex)
                    : new Retained(List.of(newest.base()), newest.index() + 1, lastIndex);
        });
    }

    /**
     * Returns whether the log holds the snapshot's last entry. If not, a snapshot from the leader
     * may be about to replace the log, whose last entries were then never committed.
     */
    private boolean leadsTo(StateFile state, DataFiles files, Inventory found) throws IOException {
        if (state.index() == 0) {
            return true;
        }
        if (found.segments().isEmpty()
                || found.segments().getFirst().firstIndex() > state.index()) {
            return false;
        }
        try {
            return read(files, found, state.index(), state.index(), 0)
                            .getFirst()
                            .crc()
                    == state.chain();
        } catch (StorageFailure e) {
            if (e.kind() != StorageFailure.Kind.CORRUPT) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public byte[] snapshot(long index, long offset, int maxBytes) throws IOException {
        return withPage(true, 0, (files, found) -> {
            StateFile state = found.snapshots().stream()
                    .filter(each -> each.index() == index && index > 0)
                    .findFirst()
                    .orElseThrow(() -> new NoSuchFileException("the snapshot at index " + index));
            pins.readState(index, offset);
            ByteBuffer bytes = ByteBuffer.allocate(maxBytes);
            return Arrays.copyOf(
                    bytes.array(), new FailStopFiles(files).read(state.file(), offset, bytes));
        });
    }

    @Override
    public List<Entry> entries(long from, long to, int maxBytes) throws IOException {
        // A segment with uncommitted entries may have been cut short or extended since.
        boolean settled = listed.segments().stream()
                .anyMatch(each -> from <= each.lastIndex() && each.lastIndex() <= listedCommit);
        return withPage(settled, to, (files, found) -> {
            found.baseOf(from).ifPresent(base -> pins.readLog(base.index(), from));
            return read(files, found, from, to, maxBytes);
        });
    }

    private List<Entry> read(DataFiles files, Inventory found, long from, long to, int maxBytes)
            throws NoSuchFileException {
        if (from > to) {
            throw new NoSuchFileException("entry " + from);
        }
        LogFile segment = found.segment(from);
        try {
            return segments.read(
                    files, segment.file(), from, Math.min(to, segment.lastIndex()), maxBytes);
        } catch (StorageFailure unreadable) {
            if (!hasMoved(unreadable)) {
                unreadableSegment.set(segment.file());
            }
            throw unreadable;
        }
    }

    /** Returns a segment that has failed a read since the last call, or "". Safe for any thread. */
    public String takeUnreadableSegment() {
        return unreadableSegment.getAndSet("");
    }

    @Override
    public List<ClockRun> clockRuns(Retained retained) throws IOException {
        runs.dropBefore(retained.firstIndex());
        nextToScan = Math.max(nextToScan, retained.firstIndex());
        return with((files, found) -> {
            for (long bytes = 0; bytes < SCAN_BYTES && canScan(retained); ) {
                bytes += scanPage(files, found, retained.lastIndex());
            }
            return runs.toList();
        });
    }

    private boolean canScan(Retained retained) {
        return nextToScan <= retained.lastIndex() && runs.toList().size() < MAX_RUNS;
    }

    /** Returns how many bytes it has read. */
    private long scanPage(DataFiles files, Inventory found, long lastIndex) throws IOException {
        try {
            List<Entry> page = read(files, found, nextToScan, lastIndex, SCAN_PAGE_BYTES);
            page.forEach(runs::add);
            nextToScan = runs.lastIndex() + 1;
            return page.stream().mapToLong(Entry::length).sum();
        } catch (StorageFailure e) {
            LogFile damaged = found.segment(nextToScan);
            if (e.kind() != StorageFailure.Kind.CORRUPT || !damaged.archived()) {
                throw e;
            }
            // Damage in the archive must not keep anybody from searching the entries after it.
            nextToScan = damaged.lastIndex() + 1;
            runs.dropBefore(nextToScan);
            return 0;
        }
    }

    @Override
    public void prune(long wallTimeMs) throws IOException {
        DiskPlan disk = survey.measure(directory).archive();
        // A failed write overrules the plan, because a quota does not show in the free space.
        long spare = lacksSpace.getAsBoolean() ? 0 : disk.archiveLimit();
        Set<Long> pinned = pins.at(wallTimeMs);
        listed = Inventory.EMPTY;
        try {
            usage = with((files, found) -> {
                Retention.Plan plan = retention.plan(
                        found,
                        new Retention.Conditions(
                                wallTimeMs, spare, disk.archiveShare(), pinned, shortened));
                shortened = plan.shortened();
                delete(files, plan.expired());
                if (survey.isSupplied()
                        && (!disk.keepsSuperseded() || disk.freeBytes() < disk.neededBytes())) {
                    // A leader has every committed entry, and catching up may need the space.
                    DamagedFiles.drop(files);
                }
                if (!disk.keepsSuperseded()) {
                    DamagedFiles.clear(files);
                }
                return plan.usage().withMountedApart(isMountedApart(files));
            });
        } catch (IOException | StorageFailure e) {
            usage = null;
            // An unreadable file must not let the archive fill the disk.
            try (DataFiles files = directory.forAnotherThread()) {
                if (disk.used().archive() > spare) {
                    delete(
                            files,
                            files.list(ArchivedFiles.DIRECTORY).stream()
                                    .map(name -> ArchivedFiles.DIRECTORY + "/" + name)
                                    .toList());
                }
            }
            throw e;
        }
        survey.refresh(directory);
    }

    /** Reads the table of mounts only until the answer is no. */
    private boolean isMountedApart(DataFiles files) throws IOException {
        Usage last = usage;
        return retention.isOn()
                && (last == null || last.mountedApart())
                && (files.isMountedApart(DirectoryLayout.LOG, ArchivedFiles.DIRECTORY)
                        || files.isMountedApart(
                                DirectoryLayout.SNAPSHOTS, ArchivedFiles.DIRECTORY));
    }

    @Override
    public @Nullable Usage usage() {
        return usage;
    }

    private static void delete(DataFiles files, List<String> some) throws IOException {
        for (String file : some) {
            files.delete(file);
        }
    }

    private interface Work<T> {
        T run(DataFiles files, Inventory found) throws IOException;
    }

    /**
     * Reads a page of one file. It lists the files only if the last listing does not lead to it.
     *
     * @param unchanging whether that file is as it was in the last listing, if it is still there
     * @param committed an index that is committed
     */
    private <T> T withPage(boolean unchanging, long committed, Work<T> work) throws IOException {
        if (unchanging) {
            try (DataFiles files = directory.forAnotherThread()) {
                return work.run(files, listed);
            } catch (NoSuchFileException | StorageFailure e) {
                if (!hasMoved(e)) {
                    throw e;
                }
            }
        }
        return with((files, found) -> {
            listed = found;
            listedCommit = committed;
            return work.run(files, found);
        });
    }

    /** Closes every file afterwards, because an open file keeps its space even when deleted. */
    private <T> T with(Work<T> work) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (DataFiles files = directory.forAnotherThread()) {
                return work.run(files, inventories.read(files));
            } catch (NoSuchFileException | StorageFailure e) {
                if (!hasMoved(e) || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static boolean hasMoved(Exception e) {
        return e instanceof NoSuchFileException || e.getCause() instanceof NoSuchFileException;
    }
}
