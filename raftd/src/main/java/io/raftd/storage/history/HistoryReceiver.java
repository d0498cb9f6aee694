package io.raftd.storage.history;

import io.raftd.files.FileProblem;
import io.raftd.node.port.Excerpt;
import io.raftd.node.port.HistoryFiles;
import io.raftd.node.port.HistorySieve;
import io.raftd.storage.file.DataFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Stores the history that arrives with a snapshot, beside the node's own. */
public final class HistoryReceiver {
    /** A received history lies between one and two such distances behind the node's own. */
    static final long GAP = 1L << 38;

    private final HistoryDirectory directory;
    private @Nullable Received received;
    private HistorySieve.Factory sieves = (arrived, start, end, allowance) -> null;

    /** A received excerpt that had no room beside the node's old history. */
    private @Nullable Excerpt unsaved;

    /**
     * A history that has come with a snapshot, and is not in use yet. It grows downwards, and into
     * a sieve once the disk is full.
     */
    private record Received(
            long index, long start, long end, @Nullable HistorySieve sieve) {
        @Nullable
        Excerpt lenders() {
            return sieve == null || sieve.excerpt().pieces() == 0 ? null : sieve.excerpt();
        }
    }

    HistoryReceiver(HistoryDirectory directory) {
        this.directory = directory;
    }

    /** Lets a disk with little room still receive the lenders of a history. */
    public void siftWith(HistorySieve.Factory factory) {
        sieves = factory;
    }

    /** See {@link SnapshotStore#stageHistory}. A leader of 1.1.0 offers more than the tail. */
    public boolean receive(long index, long back, byte[] bytes) {
        try {
            return storeReceived(index, back, bytes);
        } catch (IOException e) {
            warnOfLoss(e);
            return false;
        }
    }

    private void warnOfLoss(IOException cause) {
        directory.warn("cannot store the history that came with a snapshot: "
                + FileProblem.reason(cause) + "; no key is affected; next: check the disk");
    }

    private boolean storeReceived(long index, long back, byte[] bytes) throws IOException {
        if (back == 0) {
            dropReceived();
            long end = directory.startOfFile(directory.written() + 2 * GAP);
            received = new Received(index, end, end, null);
        }
        Received sofar = received;
        long total = back + bytes.length;
        if (sofar == null || sofar.index != index || total > HistoryDirectory.TAIL_BYTES) {
            return false;
        }
        if (sofar.sieve != null || !directory.hasRoomFor(total)) {
            return sift(sofar, bytes);
        }
        try {
            directory.store(sofar.end - total, ByteBuffer.wrap(bytes));
        } catch (DataFiles.NoSpaceException full) {
            if (back == 0) {
                throw full;
            }
            return sift(sofar, bytes);
        }
        if (total / directory.fileBytes > back / directory.fileBytes) {
            directory.flushLater(sofar.end - directory.startOfFile(total));
        }
        received = new Received(index, sofar.end - total, sofar.end, null);
        return true;
    }

    /** Keeps only the lenders of the next bytes. Returns whether earlier ones have more. */
    private boolean sift(Received sofar, byte[] bytes) throws IOException {
        HistorySieve sieve = sofar.sieve;
        if (sieve == null) {
            try (HistoryFiles.Input arrived = directory.open()) {
                sieve = sieves.open(
                        arrived, sofar.start, sofar.end, directory.share().allowance());
            }
        }
        if (sieve == null) {
            return false;
        }
        received = new Received(sofar.index, sofar.start, sofar.end, sieve);
        return sieve.prepend(bytes);
    }

    /** Makes what was received for the snapshot at an index durable, as its history. */
    public void markReceived(long index) {
        try {
            if (received != null && received.index == index) {
                directory.mark(index, received.start, received.end);
                saveIfItFits(received);
            }
        } catch (IOException e) {
            warnOfLoss(e);
        }
    }

    private void saveIfItFits(Received history) throws IOException {
        Excerpt lenders = history.lenders();
        try {
            if (lenders != null) {
                directory.save(lenders, history.end - GAP);
            }
        } catch (DataFiles.NoSpaceException full) {
            unsaved = lenders;
        }
    }

    private void dropReceived() throws IOException {
        Received unused = received;
        if (unused != null) {
            directory.deleteBetween(unused.end - GAP, Long.MAX_VALUE);
            received = null;
            unsaved = null;
        }
    }

    /** Takes note that only the history with this end is left. */
    void rewoundTo(long end) {
        Excerpt lenders = received != null && received.end == end ? unsaved : null;
        received = null;
        unsaved = null;
        try {
            if (lenders != null) {
                directory.replaceBy(lenders);
            }
        } catch (IOException e) {
            warnOfLoss(e);
        }
    }

    void retainFrom(long index) throws IOException {
        if (received != null && received.index < index) {
            dropReceived();
        }
    }
}
