package io.raftctl.lab.bench;

import io.raftd.protocol.wire.Got;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the outcomes of a benchmark's writes, and verifies each read against those outcomes.
 *
 * <p>Every write increments a counter in the cluster, called the revision, and the acknowledgement
 * reports the new revision. Even when several writes to a key overlap, the highest revision
 * therefore identifies the last write.
 *
 * <p>To limit memory use, the ledger tracks an evenly spaced sample of at most
 * {@value #MAX_TRACKED} keys.
 */
final class WriteLedger {
    static final int MAX_TRACKED = 100_000;

    /** The result of checking a read. */
    enum Verdict {
        /**
         * The value comes from the last acknowledged write or from a write with an unknown outcome.
         */
        RIGHT,
        /** Another benchmark run has overwritten the value. */
        OVERWRITTEN,
        /**
         * The key is missing, the value is stale, or none of the recorded writes explains the
         * value.
         */
        WRONG
    }

    private final ValueGenerator values;
    private final int stride;
    private final long[] revisions;
    private final long[] writes;
    private final Map<Integer, List<Long>> doubtful = new HashMap<>();
    private final BitSet uncertain = new BitSet();
    private int doubts;
    private long wrong;
    private @Nullable String firstProblem;

    WriteLedger(int keys, ValueGenerator values) {
        this.values = values;
        this.stride = (keys + MAX_TRACKED - 1) / MAX_TRACKED;
        int tracked = (keys + stride - 1) / stride;
        this.revisions = new long[tracked];
        this.writes = new long[tracked];
    }

    /** Returns whether only some of the keys are tracked. */
    boolean isSample() {
        return stride > 1;
    }

    private boolean isTracked(int key) {
        return key % stride == 0;
    }

    /** Records that a write took effect at this revision. */
    void acknowledged(int key, long write, long revision) {
        if (isTracked(key) && revision > revisions[key / stride]) {
            revisions[key / stride] = revision;
            writes[key / stride] = write;
        }
    }

    /** Records a write with an unknown outcome. It may take effect at any time, or never. */
    void doubtful(int key, long write) {
        if (!isTracked(key)) {
            return;
        }
        if (doubts < MAX_TRACKED) {
            doubts++;
            doubtful.computeIfAbsent(key, k -> new ArrayList<>()).add(write);
        } else {
            uncertain.set(key / stride);
        }
    }

    /** Returns the revision of the key's last acknowledged write, or 0 if none is recorded. */
    long revision(int key) {
        return isTracked(key) ? revisions[key / stride] : 0;
    }

    /** Visits each tracked key that has an acknowledged write, in order. */
    void each(IntConsumer visitor) {
        for (int i = 0; i < revisions.length; i++) {
            if (revisions[i] > 0) {
                visitor.accept(i * stride);
            }
        }
    }

    /**
     * Checks a linearizable read while the benchmark is still writing. The read may return a
     * revision that is not yet acknowledged, because a pending write may have taken effect.
     *
     * @param floor the key's acknowledged revision when the read started
     * @param got the read's result, or null if the key was missing
     */
    Verdict during(int key, long floor, @Nullable Got got, byte[] value) {
        long revision = got == null ? 0 : got.getModRevision();
        Verdict old = notBefore(key, floor, got);
        return old == Verdict.RIGHT && revision > 0 && revision == revision(key)
                ? exactly(key, value)
                : old;
    }

    private Verdict notBefore(int key, long floor, @Nullable Got got) {
        long revision = got == null ? 0 : got.getModRevision();
        if (revision < floor) {
            return wrong(
                    key,
                    (got == null ? "is missing" : "was read at revision " + revision)
                            + ", but a write was acknowledged at revision " + floor);
        }
        return Verdict.RIGHT;
    }

    private Verdict exactly(int key, byte[] value) {
        return values.isOf(writes[key / stride], value)
                ? Verdict.RIGHT
                : wrong(key, "does not have the value written at revision " + revision(key));
    }

    /** Checks a linearizable read of a tracked key after all writes have completed. */
    Verdict after(int key, @Nullable Got got, byte[] value) {
        long last = revision(key);
        long revision = got == null ? 0 : got.getModRevision();
        if (revision <= last) {
            Verdict old = notBefore(key, last, got);
            return old == Verdict.RIGHT && revision > 0 ? exactly(key, value) : old;
        }
        if (uncertain.get(key / stride)) {
            return Verdict.RIGHT;
        }
        for (long write : doubtful.getOrDefault(key, List.of())) {
            if (values.isOf(write, value)) {
                return Verdict.RIGHT;
            }
        }
        return values.isForeign(value)
                ? Verdict.OVERWRITTEN
                : wrong(
                        key,
                        "was modified at revision " + revision
                                + ", but not by any acknowledged write");
    }

    private Verdict wrong(int key, String what) {
        wrong++;
        if (firstProblem == null) {
            firstProblem = KeyPicker.key(key).toStringUtf8() + " " + what;
        }
        return Verdict.WRONG;
    }

    long wrongReads() {
        return wrong;
    }

    /** Returns a description of the first wrong read, or null. */
    @Nullable
    String firstProblem() {
        return firstProblem;
    }
}
