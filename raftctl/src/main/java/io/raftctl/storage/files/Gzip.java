package io.raftctl.storage.files;

import io.raftctl.storage.DamageException;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads backups that may be compressed with gzip. A file's content decides, and not its name. */
public final class Gzip {
    /** The ending of a compressed file's name. */
    public static final String ENDING = ".gz";

    public static final int BUFFER_BYTES = 64 << 10;

    private Gzip() {}

    /**
     * Returns the uncompressed bytes of a stream, which need not be compressed at all. Reading them
     * throws a {@link DamageException} if the compressed data is damaged or cut off.
     */
    public static InputStream unpacked(String name, InputStream source) throws IOException {
        PushbackInputStream in = new PushbackInputStream(source, 2);
        byte[] start = in.readNBytes(2);
        in.unread(start);
        if (start.length < 2
                || (start[0] & 0xff | (start[1] & 0xff) << 8) != GZIPInputStream.GZIP_MAGIC) {
            return in;
        }
        try {
            return new Unpacked(name, new GZIPInputStream(in, BUFFER_BYTES));
        } catch (ZipException | EOFException e) {
            throw damaged(name, e);
        }
    }

    private static DamageException damaged(String name, IOException e) {
        return new DamageException(
                name + " is damaged",
                List.of("gzip: "
                        + (e instanceof EOFException ? "the data is truncated" : e.getMessage())),
                SnapshotFile.ANOTHER_COPY);
    }

    private static final class Unpacked extends FilterInputStream {
        private final String name;

        Unpacked(String name, GZIPInputStream in) {
            super(in);
            this.name = name;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            try {
                return in.read(to, offset, length);
            } catch (ZipException | EOFException e) {
                throw damaged(name, e);
            }
        }
    }
}
