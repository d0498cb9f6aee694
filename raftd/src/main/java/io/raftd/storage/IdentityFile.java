package io.raftd.storage;

import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.snapshot.FormatGuard;

import java.util.function.UnaryOperator;

/**
 * Holds the {@link Identity} of an open data directory and stores changes in the identity file.
 * That file says which node and cluster the directory belongs to. This class lets only one thread
 * at a time update the file. Both the log thread and the snapshot thread make updates. Each thread
 * passes its own {@link FailStopFiles}.
 */
public final class IdentityFile implements FormatGuard {
    private Identity identity;

    public IdentityFile(Identity stored) {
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
     * that requires this feature level (version of the data format). An older release then refuses
     * to open the directory instead of misreading the data. If the node crashes before writing the
     * data, the number is merely higher than necessary.
     */
    @Override
    public synchronized void admit(FailStopFiles disk, int level) {
        change(disk, old -> old.format() < level ? old.ofFormat(level) : old);
    }
}
