package io.raftd.node.port;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Some pieces of a history, which stand in for all its bytes before a position.
 *
 * <pre>
 *   excerpt = count(4) entry... bytes
 *   entry   = position(8) offset(4) length(4)      by falling position
 * </pre>
 *
 * It has no checksum, because a history's user checks all that it reads.
 */
public final class Excerpt {
    /** What any four bytes between the pieces read as. */
    public static final int LEFT_OUT = 0xeeeeeeee;

    private static final int ENTRY_BYTES = 16;

    private final long end;
    private final ByteBuffer encoded;

    /** Where an encoded excerpt is. */
    public interface Source {
        /** Reads until {@code into} is full or the excerpt ends. */
        void read(long offset, ByteBuffer into) throws IOException;
    }

    private record Piece(long position, int offset, int length) {}

    /** Creates an empty excerpt of the bytes before {@code end}. */
    public Excerpt(long end, int maxPieces, int maxBytes) {
        this.end = end;
        int table = (int) entry(maxPieces);
        encoded = ByteBuffer.allocate(table + maxBytes).position(table);
    }

    private static long entry(int piece) {
        return Integer.BYTES + (long) piece * ENTRY_BYTES;
    }

    public long end() {
        return end;
    }

    public int pieces() {
        return encoded.getInt(0);
    }

    /** Adds a piece that lies before all others. {@code content} appends its bytes to a buffer. */
    public void prepend(long position, Consumer<ByteBuffer> content) {
        int offset = encoded.position();
        content.accept(encoded);
        encoded.slice((int) entry(pieces()), ENTRY_BYTES)
                .putLong(position)
                .putInt(offset)
                .putInt(encoded.position() - offset);
        encoded.putInt(0, pieces() + 1);
    }

    public ByteBuffer encoded() {
        return encoded.slice(0, encoded.position());
    }

    public Source source() {
        return (offset, into) -> into.put(encoded.array(), (int) offset, into.remaining());
    }

    /** Returns the position of the first piece, of which there must be one. */
    public static long start(Source excerpt) throws IOException {
        return piece(excerpt, count(excerpt) - 1).position;
    }

    /** Fills the whole of a buffer with the history from a position on. */
    public static void read(Source excerpt, long position, ByteBuffer into) throws IOException {
        int beyond = 0;
        for (int high = count(excerpt); beyond < high; ) {
            int middle = (beyond + high) >>> 1;
            Piece piece = piece(excerpt, middle);
            if (piece.position + piece.length > position) {
                beyond = middle + 1;
            } else {
                high = middle;
            }
        }
        for (int i = 0; i < into.limit(); i++) {
            into.put(i, (byte) LEFT_OUT);
        }
        while (--beyond >= 0) {
            Piece piece = piece(excerpt, beyond);
            long from = Math.max(position, piece.position);
            long to = Math.min(position + into.limit(), piece.position + piece.length);
            if (from >= to) {
                return;
            }
            excerpt.read(
                    piece.offset + from - piece.position,
                    into.slice((int) (from - position), (int) (to - from)));
        }
    }

    private static int count(Source excerpt) throws IOException {
        return Math.max(1, bytes(excerpt, 0, Integer.BYTES).getInt());
    }

    private static Piece piece(Source excerpt, int number) throws IOException {
        ByteBuffer entry = bytes(excerpt, entry(number), ENTRY_BYTES);
        Piece piece = new Piece(entry.getLong(), entry.getInt(), entry.getInt());
        if (piece.position < 0 || piece.offset <= 0 || piece.length <= 0) {
            throw new IOException("its excerpt is damaged");
        }
        return piece;
    }

    private static ByteBuffer bytes(Source excerpt, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        excerpt.read(offset, bytes);
        return bytes.clear();
    }
}
