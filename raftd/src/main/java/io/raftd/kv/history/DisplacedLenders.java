package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Holds the lenders for which the disk has lost the room, until their borrowers have gone too. One
 * thread copies and deletes, and any may read.
 */
final class DisplacedLenders {
    private final HistorySpace space;
    private final HeapFiles copies = new HeapFiles(true);
    private long copied;

    DisplacedLenders(HistorySpace space) {
        this.space = space;
    }

    /**
     * Keeps the bytes from {@code start} to {@code end}, so that their files can go. After a
     * failure, the next call skips them, because the disk needs the room.
     */
    void keep(long start, long end) throws IOException {
        copies.deleteBefore(start);
        long from = Math.max(start, copied);
        if (from >= end) {
            return;
        }
        copied = end;
        try (HistoryFiles.Input files = space.files().open()) {
            for (long at = from; at < end; at += space.chunkBytes()) {
                ByteBuffer bytes =
                        ByteBuffer.allocate((int) Math.min(space.chunkBytes(), end - at));
                files.read(at, bytes);
                copies.write(at, bytes.flip());
            }
        }
    }

    void clear() {
        copies.rewind(HistoryFiles.NO_SNAPSHOT);
    }

    /** Opens the files, together with the bytes that have left them. */
    HistoryFiles.Input open() {
        HistoryFiles.Input files = space.files().open();
        return new HistoryFiles.Input() {
            @Override
            public void read(long position, ByteBuffer into) throws IOException {
                long offset = position - into.position();
                // Bytes are copied before they are deleted, so this order misses none.
                int inFiles;
                do {
                    files.read(offset + into.position(), into);
                    inFiles = into.position();
                    copies.read(offset + inFiles, into);
                } while (into.position() > inFiles && into.hasRemaining());
            }

            @Override
            public void close() throws IOException {
                files.close();
            }
        };
    }
}
