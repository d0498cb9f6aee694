package io.raftd.storage.archive;

import io.raftd.storage.archive.Inventory.StateFile;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which archived files stay.
 *
 * @param time how far back the archive should reach; zero for no archive
 * @param maxBytes the size limit of the archive
 */
public record Retention(Duration time, long maxBytes) {
    public static final Retention NONE = new Retention(Duration.ZERO, 0);

    /** The archive leaves this much of the disk free, plus room for two more snapshots. */
    static final long RESERVE = 512L << 20;

    /**
     * One old snapshot would do, but then the whole reach would go with it. So the archive keeps
     * about this many per time and per size limit, and shrinks by one such step at a time.
     */
    private static final int STEPS = 4;

    public boolean isOn() {
        return !time.isZero();
    }

    /** Returns the archived files to delete. No prefix of the list leaves a gap. */
    List<String> expired(Inventory files, long nowMs, long freeBytes) {
        List<StateFile> all = files.snapshots();
        List<StateFile> kept = spaced(files);
        long newestBytes = all.isEmpty() ? 0 : all.get(all.size() - 1).base().bytes();
        long spare = freeBytes + files.archivedBytes(all) - RESERVE - 2 * newestBytes;
        long room = isOn() ? Math.max(0, Math.min(maxBytes, spare)) : 0;
        while (kept.size() > 1
                && (nowMs - kept.get(1).timeMs() >= time.toMillis()
                        || files.archivedBytes(kept) > room)) {
            kept.remove(0);
        }
        if (files.archivedBytes(kept) > room) {
            kept.clear();
        }
        long oldest = kept.isEmpty() ? Long.MAX_VALUE : kept.get(0).index();
        List<String> expired = new ArrayList<>(files.useless());
        all.stream()
                .filter(state -> state.archived() && !kept.contains(state))
                .forEach(state -> expired.add(state.file()));
        files.segments().stream()
                .filter(segment -> segment.archivedBytes() > 0 && segment.lastIndex() <= oldest)
                .forEach(segment -> expired.add(segment.file()));
        return expired;
    }

    /** Returns the snapshots without the archived ones that follow another too closely. */
    private List<StateFile> spaced(Inventory files) {
        List<StateFile> spaced = new ArrayList<>();
        StateFile last = null;
        for (StateFile next : files.snapshots()) {
            if (last == null
                    || !next.archived()
                    || next.timeMs() - last.timeMs() >= time.toMillis() / STEPS
                    || files.archivedLogBytes(last.index(), next.index()) >= maxBytes / STEPS) {
                spaced.add(next);
                last = next;
            }
        }
        return spaced;
    }
}
