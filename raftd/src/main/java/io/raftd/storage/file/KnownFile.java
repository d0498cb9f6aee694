package io.raftd.storage.file;

import org.jspecify.annotations.Nullable;

/**
 * Remembers the identity of a file that the node has written or opened under {@code name}. The node
 * can then tell later whether another program has deleted, replaced or truncated that file.
 *
 * @param id what identifies the file apart from its name, such as its inode (see
 *     {@link DataFiles.Stat}). It is null if the file was already gone when this record was
 *     created.
 */
public record KnownFile(String name, @Nullable Object id) {
    public static KnownFile of(String name, DataFiles.@Nullable Stat found) {
        return new KnownFile(name, found == null ? null : found.id());
    }

    /**
     * Returns a message that says what has happened to the file, or null if it is still the same
     * file and has at least {@code bytes} bytes.
     */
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

    /** Returns the message for a file that no longer has the bytes that the node wrote. */
    public String changed() {
        return name + " was truncated or overwritten";
    }
}
