package io.raftd.storage.log;

import io.raftd.node.port.StorageFailure;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.KnownFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notices that another program has deleted, replaced or cut the file of a segment, or that the disk
 * has damaged it.
 *
 * <p>The size does not show a cut in the active segment, because the next write extends the file
 * again and leaves zeros behind. But a cut that loses anything loses the last nonzero bytes of the
 * write before it. So each write leaves a sample of those, which the next check reads back.
 */
final class SegmentWatch {
    private static final int SAMPLE_BYTES = 8;
    private static final int MAX_SAMPLES = 16_384;

    /** After so many failed reads in a row, a file is lost even if a check can read it. */
    private static final int MAX_FAILURES = 3;

    private final FailStopFiles disk;
    private final KnownFile file;
    private final List<Sample> samples = new ArrayList<>();
    private @Nullable Supplier<?> trial;
    private @Nullable String loss;
    private boolean damaged;
    private boolean readError;
    private int failures;

    private record Sample(long position, ByteBuffer bytes) {}

    SegmentWatch(FailStopFiles disk, String name) {
        this(disk, name, name);
    }

    /** Watches a file that has yet to be renamed from {@code presentName}. */
    SegmentWatch(FailStopFiles disk, String name, String presentName) {
        this.disk = disk;
        file = KnownFile.of(name, disk.stat(presentName));
    }

    /** Notes that the bytes of a buffer, from its start to its limit, are now at a position. */
    void written(long position, ByteBuffer bytes) {
        int end = bytes.limit();
        while (end >= Long.BYTES && bytes.getLong(end - Long.BYTES) == 0) {
            end -= Long.BYTES;
        }
        while (end > 0 && bytes.get(end - 1) == 0) {
            end--;
        }
        if (end == 0) {
            return;
        }
        byte[] last = new byte[Math.min(SAMPLE_BYTES, end)];
        bytes.get(end - last.length, last);
        samples.add(new Sample(position + end - last.length, ByteBuffer.wrap(last)));
        if (samples.size() > MAX_SAMPLES) {
            check(0, true);
        }
    }

    /**
     * Checks the file, which must have that many bytes.
     *
     * @param growing whether a write may follow, so that the last sample is still needed
     */
    void check(long bytes, boolean growing) {
        loss = loss == null ? file.loss(disk, bytes) : loss;
        if (loss == null) {
            readBack();
        }
        samples.subList(0, Math.max(0, samples.size() - (growing ? 1 : 0))).clear();
    }

    private void readBack() {
        try {
            if (!samples.stream().allMatch(this::isThere)) {
                loss = file.changed();
            } else if (trial != null) {
                Object unused = trial.get();
            }
        } catch (StorageFailure unreadable) {
            loss = unreadable.advice().problem();
            damaged = true;
            readError = unreadable.kind() != StorageFailure.Kind.CORRUPT;
        }
        trial = null;
    }

    /** Runs a read of the file. If it fails, and again in the next check, the file is lost. */
    <T> T reading(Supplier<T> read) {
        try {
            T found = read.get();
            failures = 0;
            return found;
        } catch (StorageFailure unreadable) {
            trial = ++failures < MAX_FAILURES
                    ? read
                    : () -> {
                        throw unreadable;
                    };
            throw unreadable;
        }
    }

    /** Has the next check try a read. */
    void suspect(Supplier<?> read) {
        trial = read;
    }

    /** Returns whether the file is lost although it is in place, with its whole length. */
    boolean isDamaged() {
        return damaged;
    }

    /** Returns whether the file is lost because a read failed, as opposed to giving wrong bytes. */
    boolean hasReadError() {
        return readError;
    }

    private boolean isThere(Sample sample) {
        ByteBuffer found = ByteBuffer.allocate(sample.bytes.capacity());
        disk.read(file.name(), sample.position, found);
        return found.flip().equals(sample.bytes);
    }

    /** Says what a check has found, or returns null. */
    @Nullable
    String loss() {
        return loss;
    }
}
