package io.raftd.storage.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** An output stream that writes a file from its start, passing an explicit offset to each write. */
public final class FileOutput extends OutputStream {
    private final Sink sink;
    private long position;

    /** Writes all of the bytes. */
    public interface Sink {
        void write(long position, ByteBuffer bytes) throws IOException;
    }

    public FileOutput(Sink sink) {
        this.sink = sink;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] b, int from, int length) throws IOException {
        sink.write(position, ByteBuffer.wrap(b, from, length));
        position += length;
    }
}
