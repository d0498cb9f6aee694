package io.raftd.kv.history;

import io.raftd.node.port.Excerpt;
import io.raftd.node.port.HistoryFiles;
import io.raftd.node.port.HistorySieve;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds lenders in bytes that arrive backwards. It holds no more of those than a change can span.
 */
public final class LenderSieve implements HistorySieve {
    private final Loans loans;
    private final Excerpt excerpt;
    private final HeapFiles window = new HeapFiles(true);
    private long start;

    private LenderSieve(Loans loans, Excerpt excerpt, long start) {
        this.loans = loans;
        this.excerpt = excerpt;
        this.start = start;
    }

    public static Factory of(HistorySpace space) {
        return (arrived, start, end, allowance) ->
                open(new Loans(space, allowance), arrived, start, end);
    }

    private static @Nullable HistorySieve open(
            Loans loans, HistoryFiles.Input arrived, long start, long end) throws IOException {
        ChangeReader reader = new ChangeReader(arrived, List.of(), ChangeReader.SEQUENTIAL);
        long first = end;
        try {
            while (!loans.isFull()) {
                RecordedChange change = reader.before(first);
                loans.add(change, 0);
                first = change.position();
            }
        } catch (UnreadableChange e) {
            // The first change may have arrived only in part, even within its frame.
            if (!e.isLeftOut() && e.position >= start) {
                throw e;
            }
        }
        LenderSieve sieve = new LenderSieve(loans, loans.excerptBefore(first), start);
        ByteBuffer oldest =
                ByteBuffer.allocate((int) Math.min(ChangeFormat.MAX_BYTES, end - start));
        arrived.read(start, oldest);
        sieve.window.write(start, oldest.flip());
        return sieve.copyFrom(arrived) ? sieve : null;
    }

    @Override
    public boolean prepend(byte[] bytes) throws IOException {
        window.deleteAfter(start + ChangeFormat.MAX_BYTES);
        start -= bytes.length;
        window.write(start, ByteBuffer.wrap(bytes));
        return copyFrom(window);
    }

    private boolean copyFrom(HistoryFiles.Input input) {
        return loans.copyReadable(
                new ChangeReader(input, List.of(), ChangeReader.SCATTERED), start, excerpt);
    }

    @Override
    public Excerpt excerpt() {
        return excerpt;
    }
}
