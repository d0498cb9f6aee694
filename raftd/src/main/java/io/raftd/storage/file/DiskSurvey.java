package io.raftd.storage.file;

import io.raftd.node.port.DiskPlan;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Measures a data directory, and keeps its {@link DiskPlan} up to date. This class is thread-safe.
 * Only the methods that take the directory block.
 */
public final class DiskSurvey {
    private final AtomicBoolean outdated = new AtomicBoolean(true);
    private volatile DiskPlan plan = DiskPlan.UNMEASURED;
    private volatile long stateBytes;
    private volatile long incomingBytes;

    /** The sizes of the files that no longer grow, of which there can be thousands. */
    private volatile Map<String, Long> complete = Map.of();

    public DiskPlan plan() {
        return plan;
    }

    /** Notes the size that a snapshot of the node's state would have. */
    public void expectOwn(long bytes) {
        stateBytes = bytes;
    }

    /** Notes the size of a snapshot that the leader is sending, or 0 for none. */
    public void expectIncoming(long bytes) {
        incomingBytes = bytes;
    }

    /** Notes the free space, and returns whether it differs enough to call for a new plan. */
    public boolean observe(long freeBytes) {
        DiskPlan last = plan;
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

    /** Returns the plan, which is made anew if the free space has changed much. */
    public DiskPlan refresh(DataFiles directory) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            return observe(files.freeBytes()) ? measure(directory) : plan;
        }
    }

    /**
     * Makes a new plan. A file that is archived or deleted meanwhile may count twice, because
     * missing it would make the room look too small, and so cost files.
     */
    public DiskPlan measure(DataFiles directory) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            Pass pass = new Pass(files);
            DiskPlan.Usage used = pass.usage();
            DiskPlan made = new DiskPlan(
                    Math.max(0, files.freeBytes()), used, Math.max(stateBytes, incomingBytes));
            if (made.freeBytes() <= made.neededBytes() + made.spareBytes()) {
                files.needsMoreSpace();
            }
            complete = pass.found;
            plan = made;
            return made;
        }
    }

    /** One look at all files. What is gone or inaccessible is no room that the node could use. */
    private final class Pass {
        private final DataFiles files;
        private final Map<String, Long> found = new HashMap<>();

        Pass(DataFiles files) {
            this.files = files;
        }

        DiskPlan.Usage usage() throws IOException {
            long newest = 0;
            long older = 0;
            long unfinished = 0;
            for (String name : list(DirectoryLayout.SNAPSHOTS)) {
                long bytes = size(DirectoryLayout.SNAPSHOTS, name);
                if (name.endsWith(".snap")) {
                    older += newest;
                    newest = bytes;
                } else if (name.endsWith(".tmp") || name.endsWith(".part")) {
                    unfinished += bytes;
                }
            }
            return new DiskPlan.Usage(
                    total(DirectoryLayout.LOG),
                    newest,
                    unfinished,
                    older + total(DirectoryLayout.DAMAGED),
                    total(DirectoryLayout.HISTORY),
                    total(ArchivedFiles.DIRECTORY));
        }

        private long total(String directory) throws IOException {
            long bytes = 0;
            for (String name : list(directory)) {
                bytes += size(directory, name);
            }
            return bytes;
        }

        private List<String> list(String directory) throws IOException {
            try {
                return files.list(directory);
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
