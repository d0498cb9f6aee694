package io.raftctl.cli.output;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * A stored value, which is turned into text a piece at a time. The largest value has 16 MiB, and
 * its escaped text would not fit into a small heap.
 */
public final class StoredBytes {
    /** A multiple of 3, so that Base64 pads only the last piece. */
    static final int PIECE_BYTES = 3 << 12;

    /** The length of {@code \xNN}, and of the longest character in UTF-8. */
    private static final int LONGEST_SEQUENCE = 4;

    private final ByteBuffer bytes;

    public StoredBytes(ByteBuffer bytes) {
        this.bytes = bytes.slice();
    }

    /** Returns the start of the value, for a narrow column of a table. */
    public String start() {
        if (!isLong()) {
            return Text.start(shortText());
        }
        String first = Text.printable(piece(0, textEnd(0)), isUtf8());
        String start = Text.start(first);
        return start.equals(first) ? start + "..." : start;
    }

    /** Returns the whole value, as the cell of a table. */
    public Object cell() {
        return isLong() ? this : shortText();
    }

    private boolean isLong() {
        return bytes.limit() > PIECE_BYTES;
    }

    /**
     * An empty value is shown as two quotation marks. The usual {@code -} for an empty cell could
     * be mistaken for a stored dash.
     */
    private String shortText() {
        String text = Text.printable(piece(0, bytes.limit()));
        return switch (text) {
            case "" -> "\"\"";
            case "\"\"" -> "\\x22\\x22";
            default -> text;
        };
    }

    boolean isUtf8() {
        for (int at = 0; at < bytes.limit(); at = textEnd(at)) {
            if (Text.utf8(piece(at, textEnd(at))) == null) {
                return false;
            }
        }
        return true;
    }

    /** Passes on the decoded value, which must be UTF-8. */
    void utf8(Consumer<String> to) {
        forEachPiece(piece -> to.accept(new String(piece, StandardCharsets.UTF_8)));
    }

    /** Passes on the value as {@link Text#printable} shows it. */
    void printable(Consumer<String> to) {
        boolean utf8 = isUtf8();
        forEachPiece(piece -> to.accept(Text.printable(piece, utf8)));
    }

    void base64(Consumer<String> to) {
        for (int at = 0; at < bytes.limit(); at += PIECE_BYTES) {
            int end = Math.min(at + PIECE_BYTES, bytes.limit());
            to.accept(Base64.getEncoder().encodeToString(piece(at, end)));
        }
    }

    private void forEachPiece(Consumer<byte[]> to) {
        for (int at = 0; at < bytes.limit(); at = textEnd(at)) {
            to.accept(piece(at, textEnd(at)));
        }
    }

    /** Returns an end for a piece that divides neither a character nor the text of an escape. */
    private int textEnd(int from) {
        int end = from + PIECE_BYTES;
        if (end >= bytes.limit()) {
            return bytes.limit();
        }
        for (int at = end; at > end - LONGEST_SEQUENCE; at--) {
            byte b = bytes.get(at);
            if (b == '\\' || (b & 0xc0) == 0xc0) {
                return at;
            }
        }
        return end;
    }

    private byte[] piece(int from, int to) {
        byte[] piece = new byte[to - from];
        bytes.get(from, piece);
        return piece;
    }
}
