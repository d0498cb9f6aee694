package io.raftd.files;

import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import io.raftd.text.StrictText;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads a text file that a person may have saved with any editor. The file may be UTF-8 or UTF-16,
 * with or without a byte-order mark. Lines may end with LF, CRLF or CR.
 *
 * <p>A line in any other encoding causes an {@link InvalidInputException}. The reader does not
 * guess a code page, because a wrong guess would silently change a path or a value.
 */
public final class TextFile implements Closeable {
    /** The limit for a file that is read whole, such as a configuration or a certificate. */
    private static final int MAX_FILE_BYTES = 1 << 20;

    /** A line has space for the largest value, escaped as JSON and again in Base64. */
    private static final int MAX_LINE_BYTES = 64 << 20;

    private static final String BYTE_ORDER_MARK = "\ufeff";

    private final Input in;
    private final String name;
    private Charset charset = StandardCharsets.UTF_8;
    private int lineNumber;
    private String lineEnd = "";

    /** Lets the reader take a run of bytes straight from the buffer. */
    private static final class Input extends BufferedInputStream {
        Input(InputStream in) {
            super(in);
        }

        /** Copies the buffered bytes that precede the next CR or LF. */
        void copyRun(ByteArrayOutputStream to) {
            byte[] buffer = buf;
            int end = pos;
            while (end < count && buffer[end] != '\n' && buffer[end] != '\r') {
                end++;
            }
            to.write(buffer, pos, end - pos);
            pos = end;
        }
    }

    /** Reads from a stream. Error messages call the stream {@code name}. */
    public TextFile(InputStream in, String name) {
        this.in = new Input(in);
        this.name = name;
    }

    public static TextFile open(Path file) throws IOException {
        return new TextFile(Files.newInputStream(file), file.toString());
    }

    /** Returns the content of a file, with LF at the end of every line. */
    public static String read(Path file) throws IOException {
        try (TextFile text = open(file)) {
            return text.readAll();
        }
    }

    /** Returns the remaining lines, with LF at the end of every line. The limit is 1 MiB. */
    public String readAll() throws IOException {
        return readAll(MAX_FILE_BYTES);
    }

    /** Works like {@link #readAll()}, with another limit. */
    public String readAll(int maxBytes) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String line = readLine(maxBytes); line != null; line = readLine(maxBytes)) {
            checkSize(text.append(line).append('\n').length(), maxBytes);
        }
        return text.toString();
    }

    /** Returns the next line without its line end, or null at the end of the file. */
    public @Nullable String readLine() throws IOException {
        return readLine(MAX_LINE_BYTES);
    }

    private @Nullable String readLine(int maxBytes) throws IOException {
        if (lineNumber == 0) {
            detectCharset();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int unit;
        while ((unit = readUnit(bytes)) >= 0 && unit != '\n' && unit != '\r') {
            if (charset.equals(StandardCharsets.UTF_8)) {
                in.copyRun(bytes);
            }
            checkSize(bytes.size(), maxBytes);
        }
        if (bytes.size() == 0) {
            return null;
        }
        lineNumber++;
        lineEnd = unit < 0 ? "" : unit == '\n' ? "\n" : skipLineFeed() ? "\r\n" : "\r";
        String line = decode(bytes.toByteArray());
        int start = lineNumber == 1 && line.startsWith(BYTE_ORDER_MARK) ? 1 : 0;
        return line.substring(start, line.length() - (unit < 0 ? 0 : 1));
    }

    /** Returns the number of the line that was read last. The first line is 1. */
    public int lineNumber() {
        return lineNumber;
    }

    /**
     * Returns the line end (LF, CRLF or CR) of the line that was read last. Returns an empty string
     * if that line had no line end.
     */
    public String lineEnd() {
        return lineEnd;
    }

    /**
     * Returns a stream of the bytes that have not been read yet. {@link #readLine} will not see the
     * bytes that the caller reads from that stream.
     */
    public InputStream remainder() {
        return in;
    }

    /** Recognizes UTF-16 by its byte-order mark, or by the zero byte in an ASCII character. */
    private void detectCharset() throws IOException {
        in.mark(2);
        int first = in.read();
        int second = first < 0 ? -1 : in.read();
        in.reset();
        if (first == 0 && second == 0) {
            throw new InvalidInputException(
                    name + " is not a text file: it starts with NUL bytes",
                    "check that this is the right file");
        }
        if (first == 0xff && second == 0xfe || first > 0 && second == 0) {
            charset = StandardCharsets.UTF_16LE;
        } else if (first == 0xfe && second == 0xff || first == 0 && second > 0) {
            charset = StandardCharsets.UTF_16BE;
        }
    }

    /** Copies one code unit and returns its value. Returns -1 at the end of the file. */
    private int readUnit(ByteArrayOutputStream copy) throws IOException {
        int unit = 0;
        for (int left = charset.equals(StandardCharsets.UTF_8) ? 1 : 2; left > 0; left--) {
            int b = in.read();
            if (b < 0) {
                return -1;
            }
            copy.write(b);
            unit = unit << 8 | b;
        }
        return charset.equals(StandardCharsets.UTF_16LE)
                ? Character.reverseBytes((char) unit)
                : unit;
    }

    private boolean skipLineFeed() throws IOException {
        in.mark(2);
        boolean found = readUnit(new ByteArrayOutputStream()) == '\n';
        if (!found) {
            in.reset();
        }
        return found;
    }

    private String decode(byte[] line) {
        String text = StrictText.decode(line, charset);
        if (text == null) {
            throw new InvalidInputException(
                    name + ":" + lineNumber + ": the line is not valid " + charset + " text",
                    "save the file as UTF-8");
        }
        return text;
    }

    private void checkSize(int size, int maxBytes) {
        if (size > maxBytes) {
            throw new InvalidInputException(
                    name + " is larger than " + Phrases.size(maxBytes),
                    "check that this is the right file");
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
