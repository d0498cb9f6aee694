package io.raftd.sim.files;

/** The file operations at which an error or a crash can be injected. */
public enum Operation {
    READ,
    CREATE,
    WRITE,
    FSYNC,
    TRUNCATE,
    RENAME,
    DELETE,
    CREATE_DIRECTORY,
    FSYNC_DIRECTORY;

    public boolean isFsync() {
        return this == FSYNC || this == FSYNC_DIRECTORY;
    }
}
