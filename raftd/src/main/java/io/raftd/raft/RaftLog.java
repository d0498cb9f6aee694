package io.raftd.raft;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.LogSummary.TermStart;
import io.raftd.raft.model.LogTail;
import io.raftd.raft.model.SnapshotPoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The consensus core's in-memory view of the log. It knows the term of every entry, but holds only
 * the newest entries, called the tail. Older entries must be fetched from disk.
 *
 * <p>An entry is first appended, then submitted to the disk, and finally reported durable. It stays
 * in the tail at least until it is durable. The invariants are:
 *
 * <pre>
 *   firstIndex - 1 <= durable <= submitted <= lastIndex
 *   tailFirst <= durable + 1
 * </pre>
 */
final class RaftLog {
    /** The first index of each term in the log, in ascending order. */
    private final List<TermStart> terms;

    private final List<Entry> tail = new ArrayList<>();
    private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();

    /** The size in bytes above which {@link #trim} shrinks the tail. */
    private final int tailCap;

    private long firstIndex;
    /** The term of the entry at {@code firstIndex - 1}. */
    private long previousTerm;

    /**
     * Samples of {@link #appendedBytes}, used by {@link #bytesFrom}. A sample is taken about every
     * {@code tailCap / 4} bytes.
     */
    private final List<SizeSample> samples = new ArrayList<>();

    /** The total size of all entries appended since the process started. */
    private long appendedBytes;

    /** The index of the first entry in the tail. */
    private long tailFirst;

    private long tailBytes;
    private long lastIndex;
    private int lastCrc;
    private long lastClusterTimeMs;

    /** The index of the last entry handed to the disk. */
    private long submitted;

    /** The index up to which the disk is known to hold exactly this log's entries. */
    private long durable;

    private long unsubmittedBytes;
    private long inFlightBytes;

    /**
     * A pending write that makes the log durable up to {@code last}. Truncating the log lowers
     * {@code last}, because new entries will reuse the truncated indexes. Those entries are not
     * part of this write, so its completion must not mark them as durable.
     */
    private record InFlight(long write, long last, long bytes) {}

    private record SizeSample(long index, long appendedBytes) {}

    RaftLog(LogSummary stored, int tailCap) {
        this.firstIndex = stored.firstIndex();
        this.previousTerm = stored.previousTerm();
        this.lastIndex = stored.lastIndex();
        this.lastCrc = stored.lastCrc();
        this.lastClusterTimeMs = stored.lastClusterTimeMs();
        this.terms = new ArrayList<>(stored.terms());
        this.tailCap = tailCap;
        this.tailFirst = lastIndex + 1;
        this.submitted = lastIndex;
        this.durable = lastIndex;
    }

    long firstIndex() {
        return firstIndex;
    }

    long lastIndex() {
        return lastIndex;
    }

    long lastTerm() {
        return term(lastIndex);
    }

    int lastCrc() {
        return lastCrc;
    }

    /** Returns the checksum of the entry at {@code index}, or null if that requires a disk read. */
    @Nullable
    Integer crc(long index) {
        if (index == lastIndex) {
            return lastCrc;
        }
        if (index < tailFirst - 1 || index > lastIndex) {
            return null;
        }
        return index < tailFirst
                ? tail.getFirst().previousCrc()
                : tail.get((int) (index - tailFirst)).crc();
    }

    long lastClusterTimeMs() {
        return lastClusterTimeMs;
    }

    long durable() {
        return durable;
    }

    /** Returns the term at {@code index}, which must be in [firstIndex - 1, lastIndex]. */
    long term(long index) {
        if (index < firstIndex - 1 || index > lastIndex) {
            throw new IllegalStateException("the log knows the terms of indexes " + (firstIndex - 1)
                    + " to " + lastIndex + ", but not of index " + index);
        }
        int run = run(index);
        return run < 0 ? previousTerm : terms.get(run).term();
    }

    /** Returns the position in {@link #terms} that covers {@code index}, or -1 if none does. */
    private int run(long index) {
        int low = 0;
        int high = terms.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (terms.get(middle).index() <= index) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /** Returns whether the log has an entry with this index and term. */
    boolean holds(long index, long term) {
        return index >= firstIndex - 1 && index <= lastIndex && term(index) == term;
    }

    /**
     * Searches backwards from {@code index} for an entry whose term is at most {@code term}, and
     * returns that entry's index. If another log has {@code term} at {@code index}, the two logs
     * cannot match beyond the returned index.
     */
    long newestOfTermAtMost(long index, long term) {
        long i = Math.min(index, lastIndex);
        while (i >= firstIndex && term(i) > term) {
            i = terms.get(run(i)).index() - 1;
        }
        return i;
    }

    /**
     * Returns whether another log is at least as up to date as this one (Raft dissertation 3.6.1).
     */
    boolean isUpToDate(long otherLastIndex, long otherLastTerm) {
        long mine = lastTerm();
        return otherLastTerm > mine || otherLastTerm == mine && otherLastIndex >= lastIndex;
    }

    void append(Entry e) {
        if (e.index() != lastIndex + 1) {
            throw new IllegalStateException(
                    "entry " + e + " does not follow lastIndex " + lastIndex);
        }
        if (e.previousCrc() != lastCrc) {
            throw new IllegalStateException(
                    "entry %s expects the previous CRC %08x, but the log's last CRC is %08x"
                            .formatted(e, e.previousCrc(), lastCrc));
        }
        if (e.term() < lastTerm()) {
            throw new IllegalStateException(
                    "the term of entry " + e + " is lower than the log's last term " + lastTerm());
        }
        if (terms.isEmpty() || e.term() > lastTerm()) {
            terms.add(new TermStart(e.index(), e.term()));
        }
        tail.add(e);
        tailBytes += e.length();
        unsubmittedBytes += e.length();
        if (samples.isEmpty() || appendedBytes - samples.getLast().appendedBytes >= tailCap / 4) {
            samples.add(new SizeSample(e.index(), appendedBytes));
        }
        appendedBytes += e.length();
        lastIndex = e.index();
        lastCrc = e.crc();
        lastClusterTimeMs = e.clusterTimeMs();
    }

    /** Removes all entries from the index of {@code next} onwards, then appends {@code next}. */
    void replaceFrom(Entry next) {
        long keep = next.index() - 1;
        while (!terms.isEmpty() && terms.getLast().index() > keep) {
            terms.removeLast();
        }
        samples.removeIf(r -> r.index > keep);
        if (tailFirst > keep + 1) {
            tailFirst = keep + 1;
        }
        List<Entry> cut = tail.subList((int) (keep + 1 - tailFirst), tail.size());
        for (Entry e : cut) {
            tailBytes -= e.length();
            unsubmittedBytes -= e.index() > submitted ? e.length() : 0;
        }
        cut.clear();
        lastIndex = keep;
        lastCrc = next.previousCrc();
        submitted = Math.min(submitted, keep);
        durable = Math.min(durable, keep);
        List<InFlight> lowered = new ArrayList<>(inFlight);
        inFlight.clear();
        lowered.forEach(w -> inFlight.add(new InFlight(w.write, Math.min(w.last, keep), w.bytes)));
        append(next);
    }

    /**
     * Drops the entries before {@code first}. They must be durable, applied and covered by a
     * snapshot.
     */
    void compact(long first) {
        if (first <= firstIndex) {
            return;
        }
        if (first > durable + 1) {
            throw new IllegalStateException("cannot drop the entries before index " + first
                    + ", because the log is durable only up to index " + durable);
        }
        previousTerm = term(first - 1);
        while (samples.size() > 1 && samples.get(1).index <= first) {
            samples.remove(0);
        }
        int run = run(first);
        if (run >= 0 && first <= lastIndex) {
            terms.set(run, new TermStart(first, terms.get(run).term()));
            terms.subList(0, run).clear();
        } else {
            terms.clear();
        }
        firstIndex = first;
        int drop = Math.clamp(first - tailFirst, 0, tail.size());
        for (Entry e : tail.subList(0, drop)) {
            tailBytes -= e.length();
        }
        tail.subList(0, drop).clear();
        tailFirst = Math.max(tailFirst, first);
    }

    /**
     * Discards all entries and restarts the log after a durable snapshot. Pending writes no longer
     * advance the durable index.
     */
    void reset(SnapshotPoint snapshot) {
        terms.clear();
        samples.clear();
        tail.clear();
        tailBytes = 0;
        unsubmittedBytes = 0;
        previousTerm = snapshot.term();
        firstIndex = snapshot.index() + 1;
        tailFirst = firstIndex;
        lastIndex = snapshot.index();
        lastCrc = snapshot.chain();
        lastClusterTimeMs = snapshot.clusterTimeMs();
        submitted = lastIndex;
        durable = lastIndex;
        List<InFlight> outdated = new ArrayList<>(inFlight);
        inFlight.clear();
        outdated.forEach(w -> inFlight.add(new InFlight(w.write, 0, w.bytes)));
    }

    boolean hasUnsubmitted() {
        return submitted < lastIndex;
    }

    /** Returns the unsubmitted entries and assigns them to the write with the given id. */
    List<Entry> submit(long write) {
        List<Entry> entries =
                List.copyOf(tail.subList((int) (submitted + 1 - tailFirst), tail.size()));
        submitted = lastIndex;
        inFlight.add(new InFlight(write, lastIndex, unsubmittedBytes));
        inFlightBytes += unsubmittedBytes;
        unsubmittedBytes = 0;
        return entries;
    }

    /** Returns the size of the entries that are not yet durable. */
    long undurableBytes() {
        return unsubmittedBytes + inFlightBytes;
    }

    /**
     * Estimates the size of the entries from {@code index} onwards. Ignores entries that were
     * appended before this process started. The estimate may be too high by a quarter of
     * {@link #tailCap}.
     */
    long bytesFrom(long index) {
        long before = samples.isEmpty() ? appendedBytes : samples.getFirst().appendedBytes;
        for (SizeSample r : samples) {
            before = r.index <= index ? r.appendedBytes : before;
        }
        return index > lastIndex ? 0 : appendedBytes - before;
    }

    LogTail durableTail() {
        return new LogTail(
                tailFirst,
                term(tailFirst - 1),
                Objects.requireNonNull(crc(tailFirst - 1)),
                List.copyOf(tail.subList(0, (int) (durable + 1 - tailFirst))));
    }

    /** Returns the size of the entries in memory. */
    long tailBytes() {
        return tailBytes;
    }

    /** Records that all writes up to the given id are durable. */
    void persisted(long write) {
        while (!inFlight.isEmpty() && inFlight.element().write <= write) {
            InFlight done = inFlight.remove();
            durable = Math.max(durable, done.last);
            inFlightBytes -= done.bytes;
        }
    }

    /**
     * Returns as many entries in [from, to] as fit in {@code maxBytes}. The first entry is included
     * whatever its size. Returns an empty list if the first entry is no longer in memory.
     */
    List<Entry> inMemory(long from, long to, int maxBytes) {
        if (from < tailFirst) {
            return List.of();
        }
        int start = (int) (from - tailFirst);
        int limit = (int) (to + 1 - tailFirst);
        int end = start;
        long bytes = 0;
        while (end < limit && (end == start || bytes + tail.get(end).length() <= maxBytes)) {
            bytes += tail.get(end).length();
            end++;
        }
        return List.copyOf(tail.subList(start, end));
    }

    /**
     * If the tail exceeds {@link #tailCap}, shrinks the tail to half that limit. Only durable
     * entries are evicted, and those that wait to be applied only above {@code maxBytes}.
     *
     * @param released the index of the last entry handed out to be applied
     */
    void trim(long released, long maxBytes) {
        if (tailBytes <= tailCap) {
            return;
        }
        int drop = 0;
        while (tailFirst + drop <= durable
                && tailBytes > (tailFirst + drop <= released ? tailCap / 2 : maxBytes)) {
            tailBytes -= tail.get(drop).length();
            drop++;
        }
        if (drop > 0) {
            tail.subList(0, drop).clear();
            tailFirst += drop;
        }
    }
}
