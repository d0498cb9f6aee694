package io.raftctl.backup.snapshot;

import io.raftctl.cli.output.Output;
import io.raftctl.storage.files.Gzip;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the bytes of a backup, compressed if that is wanted. Nothing is written before the
 * first byte, and a compressed stream gets its end only from {@link #finish}. So a failed backup in
 * a pipe is either empty, or is no valid gzip file.
 */
final class BackupStream extends OutputStream {
    private final OutputStream target;
    private final boolean compress;
    private @Nullable FastGzip packer;

    BackupStream(OutputStream target, boolean compress) {
        this.target = target;
        this.compress = compress;
    }

    static BackupStream to(Output output, boolean compress) {
        return new BackupStream(
                new OutputStream() {
                    @Override
                    public void write(int b) {
                        output.write(new byte[] {(byte) b});
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) {
                        output.write(
                                length == bytes.length
                                        ? bytes
                                        : Arrays.copyOfRange(bytes, offset, offset + length));
                    }

                    @Override
                    public void flush() {
                        output.flush();
                    }
                },
                compress);
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b});
    }

    @Override
    public void write(byte[] bytes) {
        write(bytes, 0, bytes.length);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        try {
            if (compress && packer == null) {
                packer = new FastGzip(target);
            }
            (packer == null ? target : packer).write(bytes, offset, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends a complete backup. The target stays open. */
    void finish() {
        try {
            if (packer != null) {
                packer.finish();
            }
            target.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how many bytes a finished backup of this size has taken. */
    long stored(long bytes) {
        return packer == null ? bytes : packer.written();
    }

    /** Frees the compressor's memory, and writes nothing. */
    @Override
    public void close() {
        if (packer != null) {
            packer.release();
        }
    }

    /** Compresses at the lowest level, so that a large backup does not take much longer. */
    private static final class FastGzip extends GZIPOutputStream {
        /** The header and the trailer of gzip. */
        private static final int FRAME_BYTES = 18;

        FastGzip(OutputStream target) throws IOException {
            super(target, Gzip.BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }

        long written() {
            return def.getBytesWritten() + FRAME_BYTES;
        }

        void release() {
            def.end();
        }
    }
}
