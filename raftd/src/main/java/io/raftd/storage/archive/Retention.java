package io.raftd.storage.archive;

import io.raftd.node.port.Archive;
import io.raftd.storage.archive.Inventory.StateFile;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Decides which archived files stay.
 *
 * @param time how far back the archive should reach; zero for no archive
 * @param maxBytes the size limit of the archive, or 0 for one that suits the state and the disk
 */
public record Retention(Duration time, long maxBytes) {
    public static final Retention NONE = new Retention(Duration.ZERO, 0);

    /**
     * One old snapshot would do, but then the whole reach would go with it. So the archive keeps
     * about this many per time and per size limit, and shrinks by one such step at a time.
     */
    private static final int STEPS = 4;

    /** Without a configured limit: the space for the log, beside a snapshot for each step. */
    private static final long LOG_BYTES = 8L << 30;

    /**
     * What to do with the files.
     *
     * @param expired the archived files to delete. No prefix of the list leaves a gap.
     * @param shortened whether the retention is below the time because files had to go for space,
     *     now or earlier
     */
    record Plan(List<String> expired, boolean shortened, Archive.Usage usage) {}

    /**
     * The node's situation.
     *
     * @param spareBytes the most that the disk can spare for the archive
     * @param shareBytes the most that it takes without a configured limit
     * @param pinned the indexes of the states that stay, with their log, while the disk allows
     * @param shortened what the previous plan said
     */
    record Conditions(
            long nowMs, long spareBytes, long shareBytes, Set<Long> pinned, boolean shortened) {}

    public boolean isOn() {
        return !time.isZero();
    }

    Plan plan(Inventory files, Conditions now) {
        List<StateFile> all = files.snapshots();
        long newestBytes = all.isEmpty() ? 0 : all.getLast().base().bytes();
        long spare = isOn() ? now.spareBytes : 0;
        long space = Math.min(limit(newestBytes, now.shareBytes), spare);

        List<StateFile> kept = spaced(files, space);
        while (kept.size() > 1 && now.nowMs - kept.get(1).timeMs() >= time.toMillis()) {
            kept.remove(0);
        }
        boolean cut = fit(files, kept, space);
        StateFile oldest = kept.isEmpty() ? null : kept.get(0);
        long retentionMs = oldest == null ? 0 : Math.max(0, now.nowMs - oldest.timeMs());
        boolean shortened = (cut || now.shortened) && retentionMs < time.toMillis();
        boolean tooLarge =
                isOn() && oldest != null && newestBytes > 0 && files.replayBytes(oldest) > space;

        List<StateFile> withPinned = all.stream()
                .filter(state -> kept.contains(state) || now.pinned.contains(state.index()))
                .toList();
        List<StateFile> staying = files.archivedBytes(withPinned) <= spare ? withPinned : kept;
        return new Plan(
                expired(files, staying),
                shortened,
                new Archive.Usage(
                        oldest == null ? 0 : oldest.index(),
                        retentionMs,
                        time.toMillis(),
                        files.archivedBytes(staying),
                        space,
                        space == spare || maxBytes == 0 && space == now.shareBytes,
                        shortened || tooLarge,
                        false));
    }

    private long limit(long snapshotBytes, long share) {
        return maxBytes > 0 ? maxBytes : Math.min(STEPS * snapshotBytes + LOG_BYTES, share);
    }

    /** Returns the snapshots without the archived ones that follow another too closely. */
    private List<StateFile> spaced(Inventory files, long space) {
        List<StateFile> spaced = new ArrayList<>();
        StateFile last = null;
        for (StateFile next : files.snapshots()) {
            if (last == null
                    || !next.archived()
                    || next.timeMs() - last.timeMs() >= time.toMillis() / STEPS
                    || files.archivedLogBytes(last.index(), next.index()) >= space / STEPS) {
                spaced.add(next);
                last = next;
            }
        }
        return spaced;
    }

    /** Removes snapshots until the rest fits, and returns whether that has cost retention. */
    private static boolean fit(Inventory files, List<StateFile> kept, long space) {
        boolean cut = false;
        while (files.archivedBytes(kept) > space) {
            int next = firstToGo(files, kept, space);
            kept.remove(next);
            cut |= next == 0;
        }
        return cut;
    }

    /**
     * An intermediate snapshot adds no retention, so it goes before the oldest. The newest goes
     * first, which lets the others grow old enough to take over. But one that is smaller than the
     * log before it stays as a step, since dropping it would soon cost the whole retention for
     * little space.
     */
    private static int firstToGo(Inventory files, List<StateFile> kept, long space) {
        if (files.archivedBytes(kept.subList(0, 1)) <= space) {
            for (int i = kept.size() - 1; i > 0; i--) {
                StateFile state = kept.get(i);
                long logBytes = files.archivedLogBytes(kept.get(i - 1).index(), state.index());
                if (state.archived() && state.base().bytes() > logBytes) {
                    return i;
                }
            }
        }
        return 0;
    }

    private static List<String> expired(Inventory files, List<StateFile> kept) {
        long oldest = kept.isEmpty() ? Long.MAX_VALUE : kept.getFirst().index();
        List<String> expired = new ArrayList<>(files.useless());
        files.snapshots().stream()
                .filter(state -> state.archived() && !kept.contains(state))
                .forEach(state -> expired.add(state.file()));
        files.segments().stream()
                .filter(segment -> segment.archived() && segment.lastIndex() <= oldest)
                .forEach(segment -> expired.add(segment.file()));
        return expired;
    }
}
