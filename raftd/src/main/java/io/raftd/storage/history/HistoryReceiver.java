package io.raftd.storage.history;

import io.raftd.files.FileProblem;
import io.raftd.storage.file.DataFiles;
import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the history that a leader sends along with a snapshot. The <i>history</i> is a long run of
 * bytes that records the recent changes to the keys, and a <i>position</i> is an offset in that
 * run. The received parts arrive newest first. They are written at positions far beyond the end of
 * this node's own history, which therefore stays usable until the snapshot is installed.
 */
public final class HistoryReceiver {
    /**
     * The least distance in bytes that stays between this node's own history and a received
     * history. The end of the received history is placed about twice this distance after the end of
     * the node's own. During the transfer, the received history grows backwards and the node's own
     * history grows forwards, but both by far less than this distance (256 GiB).
     */
    static final long GAP = 1L << 38;

    private final HistoryDirectory directory;
    private @Nullable Received received;

    /**
     * The positions of the history that has arrived so far for the snapshot at log index
     * {@code index}. Because the newest part comes first, {@code end} is fixed and {@code start}
     * falls with each part.
     */
    private record Received(long index, long start, long end) {}

    HistoryReceiver(HistoryDirectory directory) {
        this.directory = directory;
    }

    /**
     * Stores one part of the history for the snapshot at a log index. The part ends {@code back}
     * bytes before the end of that history, and a {@code back} of 0 starts a new transfer. This
     * implements {@link io.raftd.node.port.SnapshotStore#stageHistory}.
     *
     * <p>Returns false if the sender should stop, for example because the disk has no space, or
     * because the total would exceed {@link HistoryDirectory#TAIL_BYTES}, the most history that is
     * accepted with a snapshot.
     */
    public boolean receive(long index, long back, byte[] bytes) {
        try {
            return storeReceived(index, back, bytes);
        } catch (IOException e) {
            warnOfLoss(e);
            return false;
        }
    }

    private void warnOfLoss(IOException cause) {
        directory.warn(Advice.join(
                "cannot store the history that came with a snapshot: " + FileProblem.reason(cause)
                        + "; no key is affected",
                "check the disk"));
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
        if (!directory.hasSpaceFor(total)) {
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

    /**
     * Fsyncs the history that was received for the snapshot at a log index, and records where it
     * ends, so that the node uses it when it loads that snapshot. A failure only causes a warning.
     */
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

    /**
     * Forgets the received history without deleting its files. The directory calls this when a
     * snapshot is loaded. By then, the received history has either become the node's own or been
     * deleted.
     */
    void forget() {
        received = null;
    }

    void retainFrom(long index) throws IOException {
        if (received != null && received.index < index) {
            dropReceived();
        }
    }
}
