package io.raftd.assembly;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.files.FileProblem;
import io.raftd.storage.file.DataFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small text file in the data directory. A node can do without it, so a failed write only warns.
 */
record HiddenFile(DataFiles directory, String name) {
    private static final Logger log = LoggerFactory.getLogger(HiddenFile.class);
    private static final int MAX_BYTES = 1 << 20;

    /** Returns null if there is no such file. */
    @Nullable
    String read() throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            if (files.stat(name) == null) {
                return null;
            }
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(MAX_BYTES, files.size(name)));
            return new String(bytes.array(), 0, files.read(name, 0, bytes), UTF_8);
        }
    }

    /** Replaces the file durably, so that a crash leaves the old text or the new one. */
    void replace(String text) {
        String temporary = name + ".tmp";
        try (DataFiles files = directory.forAnotherThread()) {
            files.create(temporary);
            files.write(temporary, 0, ByteBuffer.wrap(text.getBytes(UTF_8)));
            files.fsync(temporary);
            files.rename(temporary, name);
            files.fsyncDirectory("");
        } catch (IOException e) {
            log.warn("cannot write {} in the data directory: {}", name, FileProblem.reason(e));
        }
    }
}
