package io.raftctl.output;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Thrown when a write to standard output fails. */
public final class OutputException extends UncheckedIOException {

    OutputException(IOException cause) {
        super("cannot write to standard output: " + cause.getMessage(), cause);
    }

    public String text() {
        return String.valueOf(getMessage());
    }

    /**
     * Returns whether the reader closed the pipe, as {@code head} does. The JVM exposes no error
     * code, so this method checks the operating system's message. The launcher script ensures that
     * the message is in English.
     */
    public boolean isClosedPipe() {
        return text().contains("Broken pipe");
    }
}
