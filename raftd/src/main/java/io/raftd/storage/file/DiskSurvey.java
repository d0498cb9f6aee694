package io.raftd.storage.file;

import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.DiskPlans;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Measures a data directory, and keeps its {@link DiskPlans} up to date. This class is thread-safe.
 * Only the methods that take the directory block.
 */
public final class DiskSurvey {
    private final AtomicBoolean outdated = new AtomicBoolean(true);
    private volatile DiskPlans plans = DiskPlans.UNMEASURED;
    private volatile long stateBytes;
    private volatile long incomingBytes;
    private volatile boolean supplied;
    private volatile DiskCapacity capacity = DiskCapacity.UNKNOWN;

    /** The most space that the snapshots' file system has had since the start. */
    private long mostSpace;

    /** The sizes of the files that no longer grow, of which there can be thousands. */
    private volatile Map<String, Long> complete = Map.of();

    public DiskPlans plans() {
        return plans;
    }

    /** Returns the plan for the log's file system. */
    public DiskPlan plan() {
        return plans.log();
    }

    /** Returns how large a state the disk can hold. A passing shortage does not lower that. */
    public DiskCapacity capacity() {
        return capacity;
    }

    /** Notes the size that a snapshot of the node's state would have. */
    public void expectOwn(long bytes) {
        stateBytes = bytes;
    }

    /** Notes the size of a snapshot that the leader is sending, or 0 for none. */
    public void expectIncoming(long bytes) {
        incomingBytes = bytes;
        if (bytes > 0) {
            supplied = true;
        }
    }

    /** Notes that the node stores new entries. */
    public void expectEntries() {
        supplied = true;
    }

    /** Returns whether a leader has sent entries or a snapshot since the start. */
    public boolean isSupplied() {
        return supplied;
    }

    /** Notes the free space of the log's file system. */
    public void observe(long freeBytes) {
        observe(plans.log(), freeBytes);
    }

    /** Returns whether the free space differs enough from a plan's to call for a new one. */
    private boolean observe(DiskPlan last, long freeBytes) {
        // Without a reserve, not every write must cause a survey.
        long step = (last.reserve() > 0 ? last.reserve() : last.freeBytes()) / 8;
        boolean differs = Math.abs(freeBytes - last.freeBytes()) > step;
        if (differs) {
            outdated.set(true);
        }
        return differs;
    }

    /** Returns whether the free space has called for a new plan since the last call. */
    public boolean wasOutdated() {
        return outdated.getAndSet(false);
    }

    /** Returns the plans, which are made again if the free space has changed much. */
    public DiskPlans refresh(DataFiles directory) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            DiskPlans last = plans;
            boolean differs = observe(last.log(), files.freeBytes(DirectoryLayout.LOG))
                    || observe(last.history(), files.freeBytes(DirectoryLayout.HISTORY))
                    || observe(last.archive(), files.freeBytes(ArchivedFiles.DIRECTORY));
            return differs ? measure(directory) : last;
        }
    }

    /**
     * Makes new plans. A file that is archived or deleted meanwhile may count twice, because
     * missing it would make the space look too small, and so cost files.
     */
    public DiskPlans measure(DataFiles directory) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            Pass pass = new Pass(files);
            DiskPlans made = new DiskPlans(
                    pass.plan(DirectoryLayout.LOG),
                    pass.plan(DirectoryLayout.SNAPSHOTS),
                    pass.plan(DirectoryLayout.HISTORY),
                    pass.plan(ArchivedFiles.DIRECTORY));
            DiskPlan tightest = made.tightest();
            if (tightest.freeBytes() <= tightest.neededBytes() + tightest.spareBytes()) {
                files.needsMoreSpace();
            }
            updateCapacity(made.snapshots(), files.totalBytes(DirectoryLayout.SNAPSHOTS));
            complete = pass.found;
            plans = made;
            return made;
        }
    }

    /** A single plan may count a file twice, so more space counts only if two plans show it. */
    private synchronized void updateCapacity(DiskPlan plan, long totalBytes) {
        mostSpace = Math.max(mostSpace, Math.min(plan.space(), plans.snapshots().space()));
        // Some network file systems report no size.
        long size =
                totalBytes < Math.max(1, plan.freeBytes()) ? DiskCapacity.UNLIMITED : totalBytes;
        capacity = new DiskCapacity(
                DiskPlan.largestState(size), DiskPlan.largestState(Math.min(size, mostSpace)));
    }

    /** One look at all files. What is gone or inaccessible is no space that the node could use. */
    private final class Pass {
        private final DataFiles files;
        private final Map<String, Long> found = new HashMap<>();
        private final Map<String, DiskPlan> planned = new HashMap<>();

        Pass(DataFiles files) {
            this.files = files;
        }

        /** Returns the plan for the file system of a folder. */
        DiskPlan plan(String folder) throws IOException {
            for (Map.Entry<String, DiskPlan> other : planned.entrySet()) {
                if (files.sharesSpace(folder, other.getKey())) {
                    return other.getValue();
                }
            }
            DiskPlan.Usage used = usage(folder);
            boolean hasSnapshots = files.sharesSpace(folder, DirectoryLayout.SNAPSHOTS);
            DiskPlan made = new DiskPlan(
                    Math.max(0, files.freeBytes(folder)),
                    used,
                    hasSnapshots ? Math.max(stateBytes, incomingBytes) : 0);
            planned.put(folder, made);
            return made;
        }

        private DiskPlan.Usage usage(String beside) throws IOException {
            long newest = 0;
            long older = 0;
            long unfinished = 0;
            for (String name : list(DirectoryLayout.SNAPSHOTS, beside)) {
                long bytes = size(DirectoryLayout.SNAPSHOTS, name);
                if (name.endsWith(".snap")) {
                    older += newest;
                    newest = bytes;
                } else if (name.endsWith(".tmp") || name.endsWith(".part")) {
                    unfinished += bytes;
                }
            }
            return new DiskPlan.Usage(
                    total(DirectoryLayout.LOG, beside),
                    newest,
                    unfinished,
                    older + total(DirectoryLayout.DAMAGED, beside),
                    total(DirectoryLayout.HISTORY, beside),
                    total(ArchivedFiles.DIRECTORY, beside));
        }

        private long total(String directory, String beside) throws IOException {
            long bytes = 0;
            for (String name : list(directory, beside)) {
                bytes += size(directory, name);
            }
            return bytes;
        }

        /** Lists a directory, unless it is on another file system than {@code beside}. */
        private List<String> list(String directory, String beside) throws IOException {
            try {
                List<String> names = files.list(directory);
                return names.isEmpty() || files.sharesSpace(directory, beside) ? names : List.of();
            } catch (FileSystemException inaccessible) {
                return List.of();
            }
        }

        private long size(String directory, String name) throws IOException {
            String file = directory + "/" + name;
            Long known = complete.get(file);
            try {
                long bytes = known == null ? files.size(file) : known;
                if (directory.equals(ArchivedFiles.DIRECTORY)
                        || name.endsWith(".history") && bytes == DiskPlan.HISTORY_FILE_BYTES) {
                    found.put(file, bytes);
                }
                return bytes;
            } catch (FileSystemException inaccessible) {
                return 0;
            }
        }
    }
}
