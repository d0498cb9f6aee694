package io.raftd.storage;

import io.raftd.storage.file.DataFiles;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A disk in memory whose files may have gigabytes, because zeros at their ends are not stored. */
final class SparseFiles implements DataFiles {
    private record Content(byte[] head, long size) {}

    private final Map<String, Content> files = new TreeMap<>();
    private long capacity;

    /** Resizes the disk so that this much of it is free. */
    void leaveFree(long bytes) {
        capacity += bytes - freeBytes();
    }

    private Content content(String file) throws NoSuchFileException {
        Content content = files.get(file);
        if (content == null) {
            throw new NoSuchFileException(file);
        }
        return content;
    }

    /** Adds bytes after those written so far, and makes the file larger by {@code growth}. */
    void append(String file, byte[] bytes, long growth) throws IOException {
        long size = size(file);
        write(file, content(file).head.length, ByteBuffer.wrap(bytes));
        truncate(file, size + Math.max(growth, bytes.length));
    }

    @Override
    public List<String> list(String directory) {
        return files.keySet().stream()
                .filter(file -> file.startsWith(directory + "/"))
                .map(file -> file.substring(directory.length() + 1))
                .toList();
    }

    @Override
    public long size(String file) throws IOException {
        return content(file).size;
    }

    @Override
    public int read(String file, long position, ByteBuffer into) throws IOException {
        Content content = content(file);
        int length = (int) Math.min(into.remaining(), content.size - position);
        int from = (int) Math.min(position, content.head.length);
        into.put(Arrays.copyOfRange(content.head, from, from + length));
        return length;
    }

    @Override
    public void create(String file) {
        files.put(file, new Content(new byte[0], 0));
    }

    @Override
    public void write(String file, long position, ByteBuffer from) throws IOException {
        Content old = content(file);
        byte[] head = Arrays.copyOf(old.head, (int) position + from.remaining());
        from.get(head, (int) position, from.remaining());
        files.put(file, new Content(head, Math.max(old.size, head.length)));
    }

    @Override
    public void truncate(String file, long size) throws IOException {
        files.put(file, new Content(content(file).head, size));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        files.put(to, content(from));
        delete(from);
    }

    @Override
    public void delete(String file) {
        files.remove(file);
    }

    @Override
    public long freeBytes() {
        return capacity - files.values().stream().mapToLong(Content::size).sum();
    }

    @Override
    public void fsync(String file) {}

    @Override
    public void createDirectory(String directory) {}

    @Override
    public void fsyncDirectory(String directory) {}

    @Override
    public void close() {}
}
