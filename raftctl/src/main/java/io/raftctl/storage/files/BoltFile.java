package io.raftctl.storage.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftctl.storage.DamageException;
import io.raftd.files.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a database of bbolt, the format of etcd's backups and of its file {@code member/snap/db}.
 *
 * <p>The file consists of pages. The first two are meta pages, of which the newer names the root of
 * a B+ tree of <i>buckets</i>. Each bucket is a B+ tree of records. A node of a tree takes one page
 * or several in a row, and a small bucket is stored inside its parent's record. Numbers are
 * little-endian. A backup ends with the SHA-256 of all that; nothing else protects the records.
 *
 * <p>No byte is visited twice, so the time is linear in the size of any file. Damage causes a
 * {@link DamageException}. An IOException means that reading has failed.
 */
public final class BoltFile {
    /** How many bytes {@link #startsLike} needs. */
    public static final int START_BYTES = 20;

    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final int SECTOR = 512;
    private static final int MAX_PAGE = 64 << 10;
    private static final int META = 80;

    /** The size of a node's header, of each of its elements, and of a bucket's header. */
    private static final int HEADER = 16;

    private static final int BRANCH = 1;
    private static final int LEAF = 2;
    private static final int MAX_DEPTH = 64;

    /** This is twice the largest value that raftd takes, and fits a small heap. */
    private static final int MAX_RECORD = 16 << 20;

    private final String name;
    private final FileChannel channel;
    private final long size;
    private final List<Meta> metas;
    private final Meta meta;
    private final BitSet visited = new BitSet();
    private final Map<String, Extent> buckets = new HashMap<>();
    private long visitedBytes;

    /** A part of the file. */
    public record Extent(long offset, int length) {}

    /** Receives the records of a bucket, in the order of their keys. */
    @FunctionalInterface
    public interface Visitor {
        void visit(byte[] key, ByteBuffer value, Extent place) throws IOException;
    }

    private record Meta(int pageSize, long root, long pages, long transaction) {}

    /** Reads the meta pages. {@code name} is for messages. */
    public BoltFile(String name, FileChannel channel) throws IOException {
        this.name = name;
        this.channel = channel;
        size = channel.size();
        metas = validMetas();
        if (metas.isEmpty()
                && (size < START_BYTES || !startsLike(read(0, START_BYTES).array()))) {
            throw new DamageException(
                    name
                            + (size == 0
                                    ? " is empty"
                                    : " is not an etcd backup; if it is compressed,"
                                            + " decompress it first"),
                    List.of(),
                    "specify a file from 'etcdctl snapshot save', or etcd's member/snap/db",
                    "for a backup of raftd, use 'raftctl snapshot restore'");
        }
        meta = metas.stream()
                .max(Comparator.comparingLong(Meta::transaction))
                .orElseThrow(() -> damaged(
                        0, size < META ? "the file is truncated" : "neither meta page is valid"));
        if (meta.pages > size / meta.pageSize || size % SECTOR != 0 && !hasChecksum()) {
            throw damaged(size, "the file is truncated, or has extra bytes");
        }
    }

    /** Returns whether a file that starts with these bytes is of this format. */
    public static boolean startsLike(byte[] start) {
        return start.length >= START_BYTES
                && ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).getInt(HEADER) == MAGIC;
    }

    /** Returns a reader that can visit the buckets once more. */
    public BoltFile reopened() throws IOException {
        return new BoltFile(name, channel);
    }

    public long size() {
        return size;
    }

    public boolean hasChecksum() {
        return size % SECTOR == Sha256.BYTES;
    }

    /** Returns whether a meta page is damaged. If it was the newer, the last commit is lost. */
    public boolean lacksMetaPage() {
        return metas.size() < 2;
    }

    /** Returns how much of the file {@link #forEach} has read. */
    public long visitedBytes() {
        return visitedBytes;
    }

    /** Returns whether somebody has written to the database since it was opened. */
    public boolean hasChanged() throws IOException {
        return !validMetas().equals(metas);
    }

    /** Verifies the checksum of a backup, and reports the number of bytes read so far. */
    public void verify(LongConsumer progress) throws IOException {
        long end = size - Sha256.BYTES;
        Sha256 sha = new Sha256();
        for (long at = 0; at < end; at += MAX_PAGE) {
            int length = (int) Math.min(MAX_PAGE, end - at);
            sha.update(read(at, length).array(), 0, length);
            progress.accept(at + length);
        }
        if (!Arrays.equals(sha.soFar(), read(end, Sha256.BYTES).array())) {
            throw damaged(end, "the checksum does not match");
        }
    }

    /**
     * Returns the valid meta pages. A crash may spoil either, and bbolt then uses the other.
     * Without the first one, the page size is unknown, so each possible size is tried.
     */
    private List<Meta> validMetas() throws IOException {
        Meta first = meta(0);
        if (first != null) {
            Meta second = meta(first.pageSize);
            return second == null ? List.of(first) : List.of(first, second);
        }
        for (int pageSize = SECTOR; pageSize <= MAX_PAGE; pageSize *= 2) {
            Meta second = meta(pageSize);
            if (second != null && second.pageSize == pageSize) {
                return List.of(second);
            }
        }
        return List.of();
    }

    private @Nullable Meta meta(long at) throws IOException {
        if (at + META > size) {
            return null;
        }
        ByteBuffer page = read(at, META);
        long fnv1a = 0xcbf29ce484222325L;
        for (int i = HEADER; i < META - Long.BYTES; i++) {
            fnv1a = (fnv1a ^ Byte.toUnsignedInt(page.get(i))) * 0x100000001b3L;
        }
        Meta found =
                new Meta(page.getInt(24), page.getLong(32), page.getLong(56), page.getLong(64));
        if (fnv1a != page.getLong(META - Long.BYTES)
                || found.pageSize < SECTOR
                || found.pageSize > MAX_PAGE
                || found.pages < 0
                || found.pages > Integer.MAX_VALUE) {
            return null;
        }
        if (page.getInt(20) != VERSION) {
            throw damaged(at, "unsupported format version " + page.getInt(20));
        }
        return found;
    }

    /** Visits the records of a bucket, which must exist. Each bucket can be read once. */
    public void forEach(String bucket, Visitor visitor) throws IOException {
        if (buckets.isEmpty()) {
            new Walk((key, value, place) -> buckets.put(new String(key, ISO_8859_1), place))
                    .page(meta.root, 0, 0);
        }
        Extent place = buckets.get(bucket);
        if (place == null || place.length < HEADER) {
            throw damaged(meta.root * meta.pageSize, "the bucket '" + bucket + "' is missing");
        }
        ByteBuffer record = read(place);
        long root = record.getLong(0);
        Walk walk = new Walk(visitor);
        if (root != 0) {
            walk.page(root, place.offset, 0);
        } else {
            int length = place.length - HEADER;
            walk.node(new Node(place.offset + HEADER, length, slice(record, HEADER, length)), 0);
        }
    }

    /** A node of a tree, of which the start is in memory. */
    private final class Node {
        final long offset;
        final long length;
        final ByteBuffer start;

        Node(long offset, long length, ByteBuffer start) {
            this.offset = offset;
            this.length = length;
            this.start = start;
        }

        ByteBuffer part(long from, long bytes) throws IOException {
            if (from + bytes > length) {
                throw damaged(offset, "a record extends beyond its page");
            }
            if (bytes > MAX_RECORD) {
                throw damaged(
                        offset + from, "a record is too large for raftd: " + bytes + " bytes");
            }
            return from + bytes <= start.limit()
                    ? slice(start, (int) from, (int) bytes)
                    : read(offset + from, (int) bytes);
        }
    }

    /** One traversal of a tree. */
    private final class Walk {
        private final Visitor visitor;
        private byte[] lastKey = {};

        Walk(Visitor visitor) {
            this.visitor = visitor;
        }

        void page(long id, long parent, int depth) throws IOException {
            if (id < 2 || id >= meta.pages || depth > MAX_DEPTH) {
                throw damaged(parent, "page " + id + " is not a valid B+tree page");
            }
            long offset = id * meta.pageSize;
            ByteBuffer start = read(offset, meta.pageSize);
            long end = id + 1 + Integer.toUnsignedLong(start.getInt(12));
            if (start.getLong(0) != id || end > meta.pages) {
                throw damaged(offset, "the header of page " + id + " is not valid");
            }
            if (!visited.get((int) id, (int) end).isEmpty()) {
                throw damaged(offset, "page " + id + " is used twice");
            }
            visited.set((int) id, (int) end);
            long length = (end - id) * meta.pageSize;
            visitedBytes += length;
            node(new Node(offset, length, start), depth);
        }

        /** The keys and values of a node follow its elements, in their order and without gaps. */
        void node(Node node, int depth) throws IOException {
            ByteBuffer header = node.part(0, HEADER);
            int type = header.getShort(8);
            int count = Short.toUnsignedInt(header.getShort(10));
            if (type != LEAF && type != BRANCH || count == 0 && (depth > 0 || type == BRANCH)) {
                throw damaged(node.offset, "the page is neither a branch nor a leaf");
            }
            ByteBuffer elements = node.part(HEADER, (long) count * HEADER);
            long next = (long) HEADER + elements.limit();
            for (int at = 0; at < elements.limit(); at += HEADER) {
                int fields = type == LEAF ? at + Integer.BYTES : at;
                if (HEADER + at + Integer.toUnsignedLong(elements.getInt(fields)) != next) {
                    throw damaged(node.offset + HEADER + at, "a record is at the wrong offset");
                }
                long keyBytes = Integer.toUnsignedLong(elements.getInt(fields + 4));
                if (type == LEAF) {
                    long valueBytes = Integer.toUnsignedLong(elements.getInt(fields + 8));
                    visit(node.part(next, keyBytes + valueBytes), node.offset + next, keyBytes);
                    next += valueBytes;
                } else {
                    page(elements.getLong(fields + 8), node.offset, depth + 1);
                }
                next += keyBytes;
            }
        }

        private void visit(ByteBuffer record, long offset, long keyBytes) throws IOException {
            byte[] key = new byte[(int) keyBytes];
            record.get(key);
            if (Arrays.compareUnsigned(lastKey, key) >= 0) {
                throw damaged(offset, "the records are out of order");
            }
            lastKey = key;
            visitor.visit(key, record.slice(), new Extent(offset + keyBytes, record.remaining()));
        }
    }

    private static ByteBuffer slice(ByteBuffer buffer, int from, int length) {
        return buffer.slice(from, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    public ByteBuffer read(Extent place) throws IOException {
        return read(place.offset, place.length);
    }

    private ByteBuffer read(long offset, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, offset + buffer.position()) < 0) {
                throw damaged(channel.size(), "the file is truncated");
            }
        }
        return buffer.flip();
    }

    public DamageException damaged(long offset, String reason) {
        return new DamageException(
                name + " is damaged",
                List.of("offset " + offset + ": " + reason),
                "copy the file again, or use another backup");
    }
}
