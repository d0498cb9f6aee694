package io.raftd.files;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/** Shows how far the passes over large files or many keys have come. */
public interface ByteMeters {
    /** The total of a pass whose length is not known in advance. */
    long UNKNOWN = 0;

    /** Shows nothing. */
    ByteMeters NONE = (_, _) -> bytes -> {};

    /** Begins a pass. The result takes the size of each part that is done. */
    LongConsumer begin(String activity, long totalBytes);

    /** Begins a pass that consists of reading the returned stream. */
    default InputStream reading(String name, long totalBytes, InputStream source) {
        LongConsumer meter = begin("Reading " + name, totalBytes);
        return new FilterInputStream(source) {
            @Override
            public int read() throws IOException {
                int next = in.read();
                meter.accept(next < 0 ? 0 : 1);
                return next;
            }

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                int count = in.read(to, offset, length);
                meter.accept(Math.max(0, count));
                return count;
            }
        };
    }
}
