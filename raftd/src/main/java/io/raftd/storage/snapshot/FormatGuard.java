package io.raftd.storage.snapshot;

import io.raftd.storage.file.FailStopFiles;

/** Keeps older releases from opening a directory whose data they would misread. */
public interface FormatGuard {
    /** Durably raises the directory's format to at least this feature level. */
    void admit(FailStopFiles disk, int level);
}
