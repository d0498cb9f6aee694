package io.raftd.storage.history;

import io.raftd.node.port.HistoryFiles;
import io.raftd.raft.model.Entry;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * Cuts the tail of a snapshot's history into parts, newest first, for a {@link HistoryReceiver}.
 *
 * <p>A part from the files holds whole changes. An excerpt may replace the files between any two
 * parts, and its copy of a change would not fit to the half that was sent before.
 */
public final class HistorySender {
    private static final byte[] NOTHING = {};

    private final HistoryDirectory directory;
    private IntUnaryOperator changeLength = lastBytes -> -1;

    HistorySender(HistoryDirectory directory) {
        this.directory = directory;
    }

    /** Sets what gives the length of a change from its last four bytes, or -1 for damaged ones. */
    public void cutWith(IntUnaryOperator length) {
        changeLength = length;
    }

    /** See {@link SnapshotStore#readHistory}. */
    public byte[] send(long index, long back, int maxBytes) throws IOException {
        long whole = directory.excerptEnd();
        long end = directory.endOf(index) - back;
        long left = Math.min(end, directory.tailBytes(index) - back);
        int wanted = Math.min(HistoryDirectory.STEP, maxBytes);
        byte[] part = end <= whole
                ? bytesBefore(end, Math.min(left, wanted))
                : changesBefore(end, Math.min(left, end - whole), wanted);
        return directory.excerptEnd() == whole ? part : send(index, back, maxBytes);
    }

    /** Reads the changes that fit into {@code wanted} bytes, or one that is longer. */
    private byte[] changesBefore(long end, long left, int wanted) throws IOException {
        // A part begins in the file before only if a change does, because that file may be gone.
        long inFile = end - directory.startOfFile(end - 1);
        byte[] bytes =
                bytesBefore(end, Math.min(left, Math.max(Integer.BYTES, Math.min(wanted, inFile))));
        int start = bytes.length;
        while (start >= Integer.BYTES) {
            int length =
                    changeLength.applyAsInt(ByteBuffer.wrap(bytes).getInt(start - Integer.BYTES));
            if (length < 0 || length > Entry.MAX_BYTES) {
                return bytes;
            } else if (length <= start) {
                start -= length;
            } else if (start == bytes.length) {
                return bytesBefore(end, Math.min(left, length));
            } else {
                break;
            }
        }
        return Arrays.copyOfRange(bytes, start, bytes.length);
    }

    /** Reads all of these bytes, or none. */
    private byte[] bytesBefore(long end, long length) throws IOException {
        if (length <= 0) {
            return NOTHING;
        }
        ByteBuffer bytes = ByteBuffer.allocate((int) length);
        try (HistoryFiles.Input input = directory.open()) {
            input.read(end - length, bytes);
        }
        return bytes.hasRemaining() ? NOTHING : bytes.array();
    }
}
