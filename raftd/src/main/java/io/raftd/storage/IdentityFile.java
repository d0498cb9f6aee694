package io.raftd.storage;

import java.util.function.UnaryOperator;

/**
 * The identity of an open directory. Two threads change it, that of the log and that of snapshots,
 * each through files of its own.
 */
final class IdentityFile {
    private Identity identity;

    /** {@code stored}: what the file says. */
    IdentityFile(Identity stored) {
        identity = stored;
    }

    synchronized Identity get() {
        return identity;
    }

    /** Durable on return. */
    synchronized void change(FailStopFiles disk, UnaryOperator<Identity> change) {
        Identity next = change.apply(identity);
        if (!next.equals(identity)) {
            DataDirectory.replaceIdentity(disk, next);
            identity = next;
        }
    }

    /**
     * Called before anything of a feature level is written, so that no release that can't read it
     * ever opens the directory. A crash after this leaves a directory that only says more than it
     * has to.
     */
    synchronized void admit(FailStopFiles disk, int level) {
        change(disk, old -> old.format() < level ? old.ofFormat(level) : old);
    }
}
