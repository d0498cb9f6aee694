package io.raftd.storage;

import java.util.function.UnaryOperator;

/**
 * Holds the {@link Identity} of an open data directory and serializes updates to its file. Both the
 * log thread and the snapshot thread update it, each through its own {@link FailStopFiles}.
 */
final class IdentityFile {
    private Identity identity;

    IdentityFile(Identity stored) {
        identity = stored;
    }

    synchronized Identity get() {
        return identity;
    }

    /** Applies a change to the identity and stores the result durably. */
    synchronized void change(FailStopFiles disk, UnaryOperator<Identity> change) {
        Identity next = change.apply(identity);
        if (!next.equals(identity)) {
            DataDirectory.replaceIdentity(disk, next);
            identity = next;
        }
    }

    /**
     * Raises the directory's format number to at least {@code level}. Call this before writing data
     * that needs this feature level. An older release then refuses the directory instead of
     * misreading the data. A crash before the data is written only leaves the number too high.
     */
    synchronized void admit(FailStopFiles disk, int level) {
        change(disk, old -> old.format() < level ? old.ofFormat(level) : old);
    }
}
