package io.raftd.storage.file;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Estimates a limit that statfs does not show, such as a user's quota or the number of inodes. When
 * the file system keeps refusing writes although it reports free space, the size of the directory
 * at that moment counts as its limit. This class is thread-safe, and blocks only while it knows a
 * limit.
 */
final class HiddenQuota {
    private static final long NONE = Long.MAX_VALUE;

    /** With less free space than this, a refusal is no surprise. */
    private static final long NEARLY_FULL = 16 << 20;

    /** Only a write can show that the limit was raised, so an estimate expires. */
    private static final long VALID = Duration.ofHours(1).toNanos();

    private static final long VALID_WHILE_SHORT = Duration.ofSeconds(10).toNanos();

    /** An estimate costs the history, so a shorter shortage does not count. */
    private static final long LASTING = Duration.ofSeconds(2).toNanos();

    /** Refusals with a longer gap belong to different shortages. */
    private static final long GAP = Duration.ofMinutes(1).toNanos();

    private static final long MEASURE_EVERY = Duration.ofSeconds(1).toNanos();

    private final Path root;
    private final LongSupplier clock;
    private long limit = NONE;
    private long used;
    private long refusedSince;
    private long refusedAt;
    private long measureAt;

    /** {@code clock} is monotonic, in ns. */
    HiddenQuota(Path root, LongSupplier clock) {
        this.root = root;
        this.clock = clock;
        refusedAt = clock.getAsLong() - GAP;
    }

    /** Notes a refused write, after which statfs would have shown that much free space. */
    synchronized void refused(long reportedFree) {
        if (reportedFree > NEARLY_FULL) {
            long now = clock.getAsLong();
            refusedSince = limit == NONE && now - refusedAt >= GAP ? now : refusedSince;
            refusedAt = now;
            if (now - refusedSince >= LASTING) {
                measure(now);
                limit = used;
            }
        }
    }

    /** Notes that the node needs more space than it has, and so should try the limit again. */
    synchronized void needsMore() {
        if (clock.getAsLong() - refusedAt > VALID_WHILE_SHORT) {
            limit = NONE;
        }
    }

    synchronized void taken(long bytes) {
        used += bytes;
    }

    synchronized void freed() {
        measureAt = clock.getAsLong();
    }

    /** Returns what is left below the limit, or the largest number if no limit is known. */
    synchronized long freeBytes() {
        if (limit == NONE) {
            return NONE;
        }
        long now = clock.getAsLong();
        if (now - measureAt >= 0) {
            measure(now);
        }
        if (now - refusedAt > VALID) {
            limit = NONE;
            return NONE;
        }
        return Math.max(0, limit - used);
    }

    private void measure(long now) {
        used = size(root.toFile(), 2);
        measureAt = now + MEASURE_EVERY;
    }

    /** What vanishes meanwhile counts as empty. */
    private static long size(File file, int depth) {
        File[] inside = depth == 0 ? null : file.listFiles();
        return inside == null
                ? file.length()
                : Arrays.stream(inside).mapToLong(each -> size(each, depth - 1)).sum();
    }
}
