package io.raftd.kv.history;

import io.raftd.files.FileProblem;
import io.raftd.node.port.HistoryFiles;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Reads changes from the files and verifies their checksums. Reads may block, so do not use this
 * class on the event loop.
 */
final class ChangeReader implements ChangeSource {
    /** How many bytes to read at once if the caller wants changes that follow each other. */
    static final int SEQUENTIAL = 128 << 10;

    /** How many bytes to read at once if the caller wants changes that lie far apart. */
    static final int SCATTERED = 1 << 10;

    /** A change up to this size lets the next read grow, since neighbours tend to be alike. */
    private static final int MAX_GUESS = 16 << 10;

    private final HistoryFiles.Input input;
    private final List<List<RecordedChange>> inHeap;
    private final int windowBytes;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowStart;

    /** How long the next change is likely to be at most. */
    private int guess;

    /**
     * Creates a reader of the files.
     *
     * @param inHeap the newest changes, oldest first, split into several lists. {@link #at} looks
     *     these changes up in the lists and not in the files, which may not have them yet.
     * @param windowBytes how many bytes to read at once
     */
    ChangeReader(HistoryFiles.Input input, List<List<RecordedChange>> inHeap, int windowBytes) {
        this.input = input;
        this.inHeap = inHeap;
        this.windowBytes = windowBytes;
    }

    @Override
    public RecordedChange at(long position) throws UnreadableChange {
        int later = Search.first(inHeap, chunk -> chunk.getFirst().position() > position);
        return later > 0
                ? find(inHeap.get(later - 1), position)
                : decode(position, frame(position, false), false);
    }

    static RecordedChange find(List<RecordedChange> changes, long position)
            throws UnreadableChange {
        int i = Search.first(changes, change -> change.position() >= position);
        if (i == changes.size() || changes.get(i).position() != position) {
            throw new UnreadableChange(position, "no record starts at that offset");
        }
        return changes.get(i);
    }

    /**
     * Returns the change that ends at position {@code end}. It is always read from the files, even
     * if {@code inHeap} has it.
     */
    RecordedChange before(long end) throws UnreadableChange {
        int frame = frame(end - Integer.BYTES, true);
        return decode(end - ChangeFormat.length(frame), frame, true);
    }

    private int frame(long position, boolean backwards) throws UnreadableChange {
        int frame = bytes(position, Integer.BYTES, backwards).getInt();
        if (frame == 0) {
            throw UnreadableChange.absent(position);
        }
        if (frame == HistoryFiles.LEFT_OUT) {
            throw UnreadableChange.leftOut(position);
        }
        if (ChangeFormat.length(frame) < 0) {
            throw new UnreadableChange(position, "invalid record length " + frame);
        }
        return frame;
    }

    private RecordedChange decode(long position, int frame, boolean backwards)
            throws UnreadableChange {
        int length = ChangeFormat.length(frame);
        ByteBuffer bytes = bytes(position, length, backwards);
        guess = length > MAX_GUESS ? 0 : length + length / 16;
        if (bytes.getInt(bytes.position()) == 0) {
            // The change's first bytes are zeros, although its last bytes are in the file. That is
            // no sign of damage, so report the change as absent. A leader sends only the newest
            // bytes of its history along with a snapshot, so a history that this node has received
            // may begin in the middle of a change.
            throw UnreadableChange.absent(position);
        }
        RecordedChange change = ChangeFormat.decode(position, bytes, frame);
        if (change == null) {
            throw new UnreadableChange(position, "wrong checksum");
        }
        return change;
    }

    private ByteBuffer bytes(long position, int length, boolean backwards) throws UnreadableChange {
        int size = Math.max(length, Math.max(windowBytes, guess));
        if (backwards && !has(position, length)) {
            fill(position + length - size, size);
        }
        if (!has(position, length)) {
            fill(position, backwards ? length : size);
        }
        if (!has(position, length)) {
            throw UnreadableChange.absent(position);
        }
        return window.position((int) (position - windowStart));
    }

    private boolean has(long position, int length) {
        return position >= windowStart && position + length <= windowStart + window.limit();
    }

    private void fill(long position, int size) throws UnreadableChange {
        windowStart = Math.max(0, position);
        window = size > window.capacity()
                ? ByteBuffer.allocate(size)
                : window.clear().limit(size);
        try {
            input.read(windowStart, window);
        } catch (IOException e) {
            throw new UnreadableChange(position, FileProblem.reason(e));
        } finally {
            window.flip();
        }
    }
}
