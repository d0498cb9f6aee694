package io.raftd.storage.history;

import io.raftd.node.port.HistoryFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an <i>excerpt</i>: a file with selected pieces of the <i>history</i>, the long run of bytes
 * that records the recent changes to keys. All pieces lie before the position (byte offset in the
 * history) {@code end}.
 *
 * <p>Only raftd 1.2.0 wrote excerpts. A stored change may leave out the value that it has
 * overwritten, and refer to the key's previous change for it. When a node of that release had a
 * full disk, it deleted its oldest history, and kept in an excerpt just the changes to which later
 * changes referred. In the format, the numbers in parentheses are sizes in bytes:
 *
 * <pre>
 *   excerpt = count(4) entry... bytes
 *   entry   = position(8) offset(4) length(4)      by falling position
 * </pre>
 *
 * <p>Each entry gives a piece's position in the history, and its offset and length in this file.
 * The entries are sorted with the highest position first. The file has no checksum, because each
 * change has one.
 */
record ExcerptFile(long end) {
    static final ExcerptFile NONE = new ExcerptFile(0);

    private static final int ENTRY_BYTES = 16;
    private static final Pattern NAME = Pattern.compile("(\\d{1,18})\\.excerpt(\\.tmp)?");

    private record Piece(long position, int offset, int length) {}

    private String name() {
        return DirectoryLayout.HISTORY + "/" + end + ".excerpt";
    }

    /**
     * Returns the newest excerpt whose {@code end} lies between the positions {@code from} and
     * {@code to} (both included), or {@link #NONE} if there is none. Temporary files, which were
     * never completed, do not count.
     */
    static ExcerptFile last(DataFiles files, long from, long to) throws IOException {
        long end = names(files).stream()
                .filter(name -> name.group(2) == null)
                .mapToLong(name -> Long.parseLong(name.group(1)))
                .filter(position -> position >= from && position <= to)
                .reduce(0, Math::max);
        return new ExcerptFile(end);
    }

    static void delete(DataFiles files, LongPredicate byEnd) throws IOException {
        for (Matcher name : names(files)) {
            if (byEnd.test(Long.parseLong(name.group(1)))) {
                files.delete(DirectoryLayout.HISTORY + "/" + name.group());
            }
        }
    }

    private static List<Matcher> names(DataFiles files) throws IOException {
        return files.list(DirectoryLayout.HISTORY).stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .toList();
    }

    /**
     * Reads the bytes of the history from {@code position} on into a buffer, until the buffer is
     * full or the excerpt's {@code end} is reached. Returns the number of bytes read, and does not
     * advance the buffer's own position.
     */
    int read(DataFiles files, long position, ByteBuffer into) throws IOException {
        int length = (int) Math.min(into.remaining(), end - position);
        fill(files, position, into.slice(into.position(), length));
        return length;
    }

    /**
     * Returns the position in the history of the excerpt's oldest piece. The excerpt must have at
     * least one piece.
     */
    long start(DataFiles files) throws IOException {
        return piece(files, count(files) - 1).position;
    }

    /**
     * Fills the whole buffer with the history from a position on. Bytes that no piece covers are
     * set to the pattern {@link HistoryFiles#LEFT_OUT}, by which a reader recognizes that they were
     * dropped on purpose and are not damaged.
     */
    private void fill(DataFiles files, long position, ByteBuffer into) throws IOException {
        int beyond = 0;
        for (int high = count(files); beyond < high; ) {
            int middle = (beyond + high) >>> 1;
            Piece piece = piece(files, middle);
            if (piece.position + piece.length > position) {
                beyond = middle + 1;
            } else {
                high = middle;
            }
        }
        for (int i = 0; i < into.limit(); i++) {
            into.put(i, (byte) HistoryFiles.LEFT_OUT);
        }
        while (--beyond >= 0) {
            Piece piece = piece(files, beyond);
            long from = Math.max(position, piece.position);
            long to = Math.min(position + into.limit(), piece.position + piece.length);
            if (from >= to) {
                return;
            }
            files.read(
                    name(),
                    piece.offset + from - piece.position,
                    into.slice((int) (from - position), (int) (to - from)));
        }
    }

    private int count(DataFiles files) throws IOException {
        return Math.max(1, bytes(files, 0, Integer.BYTES).getInt());
    }

    private Piece piece(DataFiles files, int number) throws IOException {
        ByteBuffer entry = bytes(files, Integer.BYTES + (long) number * ENTRY_BYTES, ENTRY_BYTES);
        Piece piece = new Piece(entry.getLong(), entry.getInt(), entry.getInt());
        if (piece.position < 0 || piece.offset <= 0 || piece.length <= 0) {
            throw new IOException("an old history file is damaged");
        }
        return piece;
    }

    private ByteBuffer bytes(DataFiles files, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        files.read(name(), offset, bytes);
        return bytes.clear();
    }
}
