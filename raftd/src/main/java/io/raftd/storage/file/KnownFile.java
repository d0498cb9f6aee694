package io.raftd.storage.file;

import org.jspecify.annotations.Nullable;

/**
 * A file as the node wrote or opened it, so that it can tell what another program has done to it
 * since.
 *
 * @param id see {@link DataFiles.Stat}; null if the file was gone at once
 */
public record KnownFile(String name, @Nullable Object id) {
    public static KnownFile of(String name, DataFiles.@Nullable Stat found) {
        return new KnownFile(name, found == null ? null : found.id());
    }

    /** Says what has happened to the file, or returns null if it is there with that many bytes. */
    public @Nullable String loss(FailStopFiles disk, long bytes) {
        DataFiles.Stat found = disk.stat(name);
        if (found == null) {
            return name + " was deleted";
        }
        if (!found.id().equals(id)) {
            return name + " was replaced";
        }
        return found.size() < bytes ? changed() : null;
    }

    /** Says that the file no longer has the bytes that the node wrote. */
    public String changed() {
        return name + " was cut or overwritten";
    }
}
