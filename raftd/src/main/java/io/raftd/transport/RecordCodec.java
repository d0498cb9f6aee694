package io.raftd.transport;

import io.raftd.raft.model.Entry;

/** Decodes and verifies the log entries in the body of a frame. */
final class RecordCodec {
    private RecordCodec() {}

    /**
     * Returns the entry that starts at {@code offset}. The entry shares the bytes of {@code body}.
     *
     * @throws IllegalArgumentException if no valid entry starts there
     */
    static Entry at(byte[] body, int offset) {
        String defect = Entry.defect(body, offset, body.length - offset);
        if (defect != null) {
            throw new IllegalArgumentException(
                    "entry at byte " + offset + " of the body: " + defect);
        }
        return Entry.view(body, offset);
    }
}
