package io.raftctl.cli.output;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Thrown when a write to standard output fails. */
public final class OutputException extends UncheckedIOException {

    private final boolean indivisible;

    OutputException(IOException cause, boolean indivisible) {
        super(
                (indivisible ? "the output is incomplete: " : "")
                        + "cannot write to standard output: " + cause.getMessage(),
                cause);
        this.indivisible = indivisible;
    }

    public String text() {
        return String.valueOf(getMessage());
    }

    /**
     * Returns whether the reader has seen enough of a listing and closed the pipe, as {@code head}
     * does. The JVM exposes no error code, so this method checks the operating system's message.
     * The launcher script ensures that the message is in English.
     */
    public boolean isHarmless() {
        return !indivisible && text().contains("Broken pipe");
    }
}
