package io.raftd.read;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import java.util.Arrays;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sorts a walk in bounded memory. Each round walks all elements, and keeps the smallest ones that
 * have not been returned yet. With memory for a fixed share of the store, the number of rounds is
 * bounded too.
 */
public final class SortedWalk implements Walk<SortedWalk.Entry> {
    /** The heap size of an entry without its arrays. */
    public static final int ENTRY_BYTES = 128;

    private final Supplier<Walk<Entry>> unsorted;
    private final Comparator<Entry> order;
    private final long maxBytes;
    private final TreeSet<Entry> batch;
    private long wanted;
    private long bytes;

    /** The round under way, or null while its batch is being returned. */
    private @Nullable Walk<Entry> round;

    private @Nullable Entry returned;

    /** The smallest entry that this round had to leave out, or null. */
    private @Nullable Entry leftOut;

    /** An element. It sorts by its number, then by its value. Equal ones ascend by key. */
    @SuppressWarnings("ArrayRecordComponent") // entries are compared only by the walk's order
    public record Entry(long number, byte[] value, byte[] key) {
        long bytes() {
            return (long) ENTRY_BYTES + value.length + key.length;
        }
    }

    /**
     * Creates a walk over the first {@code wanted} elements.
     *
     * @param unsorted starts a walk over all elements, whose keys must differ
     */
    public SortedWalk(
            Supplier<Walk<Entry>> unsorted, boolean descending, long wanted, long maxBytes) {
        Comparator<Entry> ascending = Comparator.comparingLong(Entry::number)
                .thenComparing(Entry::value, Arrays::compareUnsigned);
        this.unsorted = unsorted;
        this.wanted = wanted;
        this.maxBytes = maxBytes;
        order = (descending ? ascending.reversed() : ascending)
                .thenComparing(Entry::key, Arrays::compareUnsigned);
        batch = new TreeSet<>(order);
        round = unsorted.get();
    }

    @Override
    public @Nullable Entry next(WorkBudget budget) {
        budget.spend(WorkBudget.KEY);
        if (round != null) {
            Entry entry = round.isDone() ? null : round.next(budget);
            if (entry != null) {
                budget.spend(entry.value.length);
                offer(entry, budget);
            }
            round = round.isDone() ? null : round;
            return null;
        }
        Entry first = batch.pollFirst();
        if (first == null) {
            leftOut = null;
            round = unsorted.get();
        } else {
            returned = first;
            bytes -= first.bytes();
            wanted--;
        }
        return first;
    }

    private void offer(Entry entry, WorkBudget budget) {
        if (returned != null && order.compare(entry, returned) <= 0
                || leftOut != null && order.compare(entry, leftOut) >= 0) {
            return;
        }
        budget.spend(2L * WorkBudget.KEY);
        batch.add(entry);
        bytes += entry.bytes();
        while (batch.size() > wanted || bytes > maxBytes && batch.size() > 1) {
            leftOut = requireNonNull(batch.pollLast());
            bytes -= leftOut.bytes();
        }
    }

    @Override
    public boolean isDone() {
        return wanted == 0 || round == null && batch.isEmpty() && leftOut == null;
    }
}
