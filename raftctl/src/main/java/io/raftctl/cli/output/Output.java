package io.raftctl.cli.output;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the results of a command to standard output, in the selected format. Text is always UTF-8.
 */
public final class Output {
    private static final int BUFFER_BYTES = 64 << 10;

    private final OutputStream stream;
    private final OutputFormat format;
    private final TextStyle style;
    private boolean indivisible;
    private boolean begun;
    private Runnable beforeWriting = () -> {};
    private @Nullable Consumer<TextPage> observer;

    public Output(OutputStream stream, OutputFormat format, TextStyle style) {
        this.stream = new BufferedOutputStream(stream, BUFFER_BYTES);
        this.format = format;
        this.style = style;
    }

    /** Shows each document's page of text to the observer, after it is printed. */
    public void observe(Consumer<TextPage> observer) {
        this.observer = observer;
    }

    /**
     * Runs the action before each write that a person may see. A listing may reach the screen
     * through a pipe, but {@link #indivisible} output only if the stream is a terminal.
     */
    public void beforeWriting(Runnable action, boolean terminal) {
        beforeWriting = () -> {
            if (terminal || !indivisible) {
                action.run();
            }
        };
    }

    public OutputFormat format() {
        return format;
    }

    /**
     * Declares that the output is of use only as a whole, like a backup. A reader that ends early
     * is then an error.
     */
    public Output indivisible() {
        indivisible = true;
        return this;
    }

    /** Returns whether anything has been written. */
    public boolean hasBegun() {
        return begun;
    }

    /** Prints and flushes one document. */
    public void print(Document document) {
        if (format.isJson()) {
            writeJson(document::json);
        } else {
            TextPage page = new TextPage(style);
            document.text(page);
            write(page.toString());
            if (observer != null) {
                observer.accept(page);
            }
        }
        flush();
    }

    /**
     * Prints {@code line} if the format is text. For JSON, prints an object whose fields are
     * written by {@code members}.
     */
    public void print(String line, Consumer<Json> members) {
        print(Document.line(line, members));
    }

    public <T> Listing<T> listing(Listing.Shape<T> shape) {
        return new Listing<>(this, shape, style);
    }

    /** Writes a JSON object as one line, without flushing. */
    public void writeJson(Consumer<Json> members) {
        Json.object(members, this::write);
        write("\n");
    }

    /**
     * Writes {@code start} and a JSON object without its closing brace. The buffer is never passed
     * on between the two.
     */
    public void writeUnclosedJson(String start, Consumer<Json> members) {
        StringBuilder held = new StringBuilder(start);
        Json.object(members, piece -> {
            held.append(piece);
            int end = held.length()
                    - (held.length() > 0 && held.charAt(held.length() - 1) == '}' ? 1 : 0);
            write(held.substring(0, end));
            held.delete(0, end);
        });
    }

    /** Writes raw bytes without flushing. */
    public void write(byte[] bytes) {
        beforeWriting.run();
        begun |= bytes.length > 0;
        try {
            stream.write(bytes);
        } catch (IOException e) {
            throw new OutputException(e, indivisible);
        }
    }

    /** Writes raw text without flushing. */
    public void write(String text) {
        write(text.getBytes(StandardCharsets.UTF_8));
    }

    public void flush() {
        try {
            stream.flush();
        } catch (IOException e) {
            throw new OutputException(e, indivisible);
        }
    }
}
