package io.raftd.storage;

import io.raftd.storage.file.DataFiles;
import io.raftd.storage.history.HistoryDirectory;

import java.util.UUID;
import java.util.function.Supplier;

/** Opens a {@link DataDirectory} without loading its snapshot into a state machine. */
public final class DataDirectories {
    private DataDirectories() {}

    public static DataDirectory.Opened open(
            DataFiles files, String node, DataDirectory.Options options, Supplier<UUID> uuids) {
        return DataDirectory.open(files, node, options, uuids, new HistoryDirectory(files), null);
    }
}
