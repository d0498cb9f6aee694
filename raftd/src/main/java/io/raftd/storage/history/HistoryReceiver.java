package io.raftd.storage.history;

import io.raftd.files.FileProblem;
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

    /** A history that has come with a snapshot, and is not in use yet. It grows downwards. */
    private record Received(long index, long start, long end) {}

    HistoryReceiver(HistoryDirectory directory) {
        this.directory = directory;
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
            received = new Received(index, end, end);
        }
        Received sofar = received;
        long total = back + bytes.length;
        if (sofar == null || sofar.index != index || total > HistoryDirectory.TAIL_BYTES) {
            return false;
        }
        if (!directory.hasRoomFor(total)) {
            return false;
        }
        try {
            directory.store(sofar.end - total, ByteBuffer.wrap(bytes));
        } catch (DataFiles.NoSpaceException full) {
            if (back == 0) {
                throw full;
            }
            return false;
        }
        if (total / directory.fileBytes > back / directory.fileBytes) {
            directory.flushLater(sofar.end - directory.startOfFile(total));
        }
        received = new Received(index, sofar.end - total, sofar.end);
        return true;
    }

    /** Makes what was received for the snapshot at an index durable, as its history. */
    public void markReceived(long index) {
        try {
            if (received != null && received.index == index) {
                directory.mark(index, received.start, received.end);
            }
        } catch (IOException e) {
            warnOfLoss(e);
        }
    }

    private void dropReceived() throws IOException {
        Received unused = received;
        if (unused != null) {
            directory.deleteBetween(unused.end - GAP, Long.MAX_VALUE);
            received = null;
        }
    }

    /** Forgets the received history, which is now either in use or deleted. */
    void forget() {
        received = null;
    }

    void retainFrom(long index) throws IOException {
        if (received != null && received.index < index) {
            dropReceived();
        }
    }
}
