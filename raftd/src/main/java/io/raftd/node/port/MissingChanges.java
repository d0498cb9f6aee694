package io.raftd.node.port;

import java.io.IOException;
import java.io.Serial;

/**
 * Thrown if a snapshot must contain changes that the history has lost. Only later entries can cure
 * that, by moving the start of the history past them.
 */
public final class MissingChanges extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    public MissingChanges(String message, IOException cause) {
        super(message, cause);
    }
}
