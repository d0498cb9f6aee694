package io.raftd.storage.history;

import io.raftd.node.port.Excerpt;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskRoom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file of an {@link Excerpt}, which is named after its end.
 *
 * @param unsaved the excerpt while the disk has no room for it
 */
record ExcerptFile(long end, @Nullable Excerpt unsaved) {
    static final ExcerptFile NONE = new ExcerptFile(0, null);

    private static final String TEMPORARY = ".tmp";
    private static final Pattern NAME = Pattern.compile("(\\d{1,18})\\.excerpt(\\.tmp)?");

    private String name() {
        return DirectoryLayout.HISTORY + "/" + end + ".excerpt";
    }

    /**
     * Returns the last complete excerpt that ends within a range of positions, or {@link #NONE}.
     */
    static ExcerptFile last(DataFiles files, long from, long to) throws IOException {
        long end = names(files).stream()
                .filter(name -> name.group(2) == null)
                .mapToLong(name -> Long.parseLong(name.group(1)))
                .filter(position -> position >= from && position <= to)
                .reduce(0, Math::max);
        return new ExcerptFile(end, null);
    }

    static void delete(DataFiles files, LongPredicate byEnd) throws IOException {
        for (Matcher name : names(files)) {
            if (byEnd.test(Long.parseLong(name.group(1)))) {
                files.delete(DirectoryLayout.HISTORY + "/" + name.group());
            }
        }
    }

    private static List<Matcher> names(DataFiles files) throws IOException {
        return files.list(DirectoryLayout.HISTORY).stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .toList();
    }

    /** Makes an excerpt durable, or leaves nothing of it. */
    static void save(DataFiles files, DiskRoom room, Excerpt excerpt) throws IOException {
        String file = new ExcerptFile(excerpt.end(), null).name();
        String temporary = file + TEMPORARY;
        ByteBuffer bytes = excerpt.encoded();
        files.createDirectory(DirectoryLayout.HISTORY);
        files.create(temporary);
        try {
            for (int at = 0; at < bytes.limit(); at += HistoryDirectory.STEP) {
                int length = Math.min(HistoryDirectory.STEP, bytes.limit() - at);
                room.append(files, temporary, at, bytes.slice(at, length));
            }
            files.fsync(temporary);
        } catch (IOException e) {
            files.delete(temporary);
            throw e;
        }
        files.rename(temporary, file);
        files.fsyncDirectory(DirectoryLayout.HISTORY);
    }

    /** Fills a buffer up to the excerpt's end, and returns the number of bytes. */
    int read(DataFiles files, long position, ByteBuffer into) throws IOException {
        int length = (int) Math.min(into.remaining(), end - position);
        Excerpt.read(source(files), position, into.slice(into.position(), length));
        return length;
    }

    long bytes(DataFiles files) throws IOException {
        return end == 0 || unsaved != null ? 0 : files.size(name());
    }

    long start(DataFiles files) throws IOException {
        return Excerpt.start(source(files));
    }

    private Excerpt.Source source(DataFiles files) {
        String file = name();
        return unsaved != null
                ? unsaved.source()
                : (offset, into) -> files.read(file, offset, into);
    }
}
