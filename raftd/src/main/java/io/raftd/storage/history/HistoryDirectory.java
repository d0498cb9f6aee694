package io.raftd.storage.history;

import static io.raftd.storage.history.HistoryReceiver.GAP;

import io.raftd.files.FileProblem;
import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.HistoryFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FileInput;
import io.raftd.storage.file.FileOutput;
import io.raftd.storage.file.SpaceReservations;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores the <i>history</i>, the record of recent changes to the keys. This class treats it as one
 * long run of bytes, which it cuts into files of equal length. A <i>position</i> is an offset in
 * that run. Each snapshot leaves a <i>mark</i>, a file that records where the history ended when
 * the snapshot was taken. The directory has three kinds of files:
 *
 * <pre>
 *   00000000000016777216.history    the bytes from that position on
 *   17012345.excerpt                what release 1.2.0 has left of the bytes before 17012345
 *   70030-20971877.mark             the history of the snapshot at 70030 ends at 20971877;
 *                                   the file is empty, or holds the index of that history
 * </pre>
 *
 * <p>An <i>index</i> is a summary of the history that spares a starting node a scan of the files.
 * An <i>excerpt</i> has selected pieces of the oldest history: a node of release 1.2.0 deleted the
 * rest when its disk was full.
 *
 * <p>Each call opens the files that it needs and closes them again, so that the disk space of a
 * deleted file is never held by an open handle.
 */
public final class HistoryDirectory implements HistoryFiles {
    /**
     * How many bytes of its newest history a leader sends at most along with a snapshot. More would
     * delay the follower's catch-up.
     *
     * <p>The follower may be able to offer its clients only the newest 64 MiB of these bytes. The
     * reason is that a stored change may leave out the value that it has overwritten, and refer to
     * a change up to 32 MiB earlier for it. A change in the oldest 32 MiB may thus refer to bytes
     * that were not sent.
     */
    public static final int TAIL_BYTES = 96 << 20;

    private static final String DIRECTORY = DirectoryLayout.HISTORY;
    private static final Pattern FILE = Pattern.compile("0([0-7]\\d{18})\\.history");
    private static final Pattern MARK = Pattern.compile("(\\d{1,18})-(\\d{1,18})\\.mark");

    /**
     * The most bytes to read or write in one call. The JDK copies each read and write through a
     * direct buffer of the same size, and keeps that buffer, so larger calls would waste memory.
     */
    private static final int STEP = 256 << 10;

    private final DataFiles directory;
    final int fileBytes;
    private final HistoryReceiver receiver = new HistoryReceiver(this);
    private Consumer<String> warnings = problem -> {
        throw new IllegalStateException(problem);
    };
    private Executor flusher = _ -> {};
    private SpaceReservations reservations = new SpaceReservations(0);

    /**
     * The position at which this node's own history ends. A history that is being received with a
     * snapshot does not count.
     */
    private volatile long written;

    private volatile long deleted;
    private volatile long indexBytes;
    private volatile ExcerptFile excerpt = ExcerptFile.NONE;
    private long durable;

    private record Mark(long index, long end) {
        String file() {
            return DIRECTORY + "/" + index + "-" + end + ".mark";
        }
    }

    public HistoryDirectory(DataFiles directory) {
        this(directory, DiskPlan.HISTORY_FILE_BYTES);
    }

    /**
     * Uses files of {@code fileBytes} each instead of the usual 8 MiB, so that a short simulation
     * fills many of them.
     */
    public HistoryDirectory(DataFiles directory, int fileBytes) {
        this.directory = directory;
        this.fileBytes = fileBytes;
    }

    /**
     * Sets the listener for warnings, and returns this directory. A warning reports a failure that
     * is not thrown to a caller, such as a failed fsync in the background or a failed deletion of
     * old files. A node can go on without its history, so such a failure must not make a snapshot
     * fail.
     */
    public HistoryDirectory warning(Consumer<String> listener) {
        warnings = listener;
        return this;
    }

    /**
     * Sets a background thread that fsyncs each history file as soon as it is full, and returns
     * this directory. Without such a thread, the next snapshot would fsync all new files in one
     * burst, and hold up the fsyncs of the Raft log.
     */
    public HistoryDirectory flushingOn(Executor thread) {
        flusher = thread;
        return this;
    }

    void flushLater(long start) {
        flusher.execute(() -> {
            try (DataFiles files = directory.forAnotherThread()) {
                fsyncUnlessDeleted(files, start);
            } catch (IOException e) {
                warnings.accept("cannot fsync " + file(start) + ": " + FileProblem.reason(e));
            }
        });
    }

    public HistoryReceiver receiver() {
        return receiver;
    }

    void warn(String problem) {
        warnings.accept(problem);
    }

    long written() {
        return written;
    }

    /**
     * Gives the Raft log priority over the history for disk space. {@code log} is the object with
     * which the Raft log keeps track of the free space. All writes of the history then go through
     * that object, which refuses a write if it would take space that the Raft log needs. Call this
     * before the first write.
     */
    public void yieldTo(SpaceReservations log) {
        reservations = log;
    }

    long startOfFile(long position) {
        return position - position % fileBytes;
    }

    private String file(long position) {
        String start = Long.toString(startOfFile(position));
        return DIRECTORY + "/" + "0".repeat(20 - start.length()) + start + ".history";
    }

    private static <T> List<T> list(DataFiles files, Pattern names, Function<Matcher, T> parser)
            throws IOException {
        return files.list(DIRECTORY).stream()
                .map(names::matcher)
                .filter(Matcher::matches)
                .map(parser)
                .toList();
    }

    private List<Long> starts(DataFiles files) throws IOException {
        return list(files, FILE, name -> Long.parseLong(name.group(1))).stream()
                .filter(start -> start % fileBytes == 0)
                .toList();
    }

    private static List<Mark> marks(DataFiles files) throws IOException {
        return list(
                files,
                MARK,
                name -> new Mark(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))));
    }

    /**
     * Returns the position at which the history ended at the snapshot with this log index, or 0 if
     * that snapshot has no mark.
     */
    private long endOf(long index) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            return endOf(files, index);
        }
    }

    private static long endOf(DataFiles files, long index) throws IOException {
        return marks(files).stream()
                .filter(mark -> mark.index == index)
                .mapToLong(Mark::end)
                .max()
                .orElse(0);
    }

    /**
     * Returns the part of a buffer that the next read or write at a position can handle: at most
     * {@link #STEP} bytes, and none beyond the end of that position's file.
     */
    private ByteBuffer step(long position, ByteBuffer bytes) {
        int inFile = (int) (fileBytes - position % fileBytes);
        return bytes.slice(bytes.position(), Math.min(Math.min(STEP, inFile), bytes.remaining()));
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
        written = position + bytes.remaining();
        store(position, bytes);
        for (long start = startOfFile(position); start < startOfFile(written); start += fileBytes) {
            flushLater(start);
        }
    }

    void store(long position, ByteBuffer bytes) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            for (long at = position; bytes.hasRemaining(); ) {
                ByteBuffer part = step(at, bytes);
                try {
                    reservations.append(files, file(at), at % fileBytes, part);
                } catch (NoSuchFileException first) {
                    files.createDirectory(DIRECTORY);
                    files.create(file(at));
                    reservations.append(files, file(at), at % fileBytes, part);
                }
                bytes.position(bytes.position() + part.limit());
                at += part.limit();
            }
        }
    }

    @Override
    public void deleteBefore(long position) throws IOException {
        long first = startOfFile(position);
        if (first > deleted) {
            deleteFiles(start -> start < first);
            deleted = first;
        }
        if (excerpt.end() > 0 && position >= excerpt.end()) {
            excerpt = ExcerptFile.NONE;
            deleteExcerpts(end -> end <= position);
        }
    }

    void deleteBetween(long from, long to) throws IOException {
        deleteFiles(start -> start >= from && start < startOfFile(to));
        deleteExcerpts(end -> end >= from && end < to);
    }

    private void deleteExcerpts(LongPredicate byEnd) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            ExcerptFile.delete(files, byEnd);
        }
    }

    private void deleteFiles(LongPredicate byStart) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            for (long start : starts(files)) {
                if (byStart.test(start)) {
                    files.delete(file(start));
                }
            }
        }
    }

    private void deleteMarks(LongPredicate byIndex) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            for (Mark mark : marks(files)) {
                if (byIndex.test(mark.index)) {
                    files.delete(mark.file());
                }
            }
        }
    }

    @Override
    public void mark(long index, long end) throws IOException {
        mark(index, durable, end);
        durable = end;
    }

    void mark(long index, long from, long end) throws IOException {
        deleteMarks(marked -> marked == index);
        try (DataFiles files = directory.forAnotherThread()) {
            for (long start : starts(files)) {
                if (start >= startOfFile(from) && start < end) {
                    fsyncUnlessDeleted(files, start);
                }
            }
            files.createDirectory(DIRECTORY);
            files.create(new Mark(index, end).file());
            files.fsyncDirectory(DIRECTORY);
            files.fsyncDirectory("");
        }
    }

    @Override
    public void writeIndex(long snapshot, Content index) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            String file = new Mark(snapshot, endOf(files, snapshot)).file();
            try {
                index.writeTo(
                        new FileOutput((at, bytes) -> reservations.append(files, file, at, bytes)));
                files.fsync(file);
                indexBytes = files.size(file);
            } catch (IOException e) {
                files.truncate(file, 0);
                throw e;
            }
        }
    }

    @Override
    public InputStream readIndex(long snapshot) throws IOException {
        long end = endOf(snapshot);
        String file = new Mark(snapshot, end).file();
        return end == 0
                ? InputStream.nullInputStream()
                : new FileInput((position, into) -> {
                    try (DataFiles files = directory.forAnotherThread()) {
                        return files.read(file, position, into);
                    }
                });
    }

    private void fsyncUnlessDeleted(DataFiles files, long start) throws IOException {
        try {
            files.fsync(file(start));
        } catch (NoSuchFileException e) {
            if (starts(files).contains(start)) {
                throw e;
            }
        }
    }

    /**
     * Cuts the history back to the mark of the snapshot at log index {@code index}, and returns the
     * range of positions that remains. If that snapshot has no mark, the whole history is deleted.
     *
     * <p>The file that contains the mark's position is not truncated. Its bytes after that position
     * stay until the node applies the Raft log again and so overwrites them. Nothing reads them
     * meanwhile.
     */
    @Override
    public Extent rewind(long index) throws IOException {
        deleted = 0;
        excerpt = ExcerptFile.NONE;
        durable = 0;
        try (DataFiles files = directory.forAnotherThread()) {
            long end = endOf(files, index);
            deleteMarks(marked -> marked != index);
            // Delete the files after the mark, and also those more than GAP bytes before it. A
            // history that a leader sends with a snapshot is stored more than GAP bytes after the
            // end of this node's own history. If the mark belongs to such a received history, the
            // files that far back hold the node's previous history. If they stayed, they would look
            // like the start of the received history, followed by a hole.
            deleteFiles(start -> start >= end || start < end - GAP);
            excerpt = ExcerptFile.last(files, end - GAP, end);
            deleteExcerpts(other -> other != excerpt.end());
            deleteBetween(0, excerpt.end());
            receiver.forget();
            written = end;
            durable = end;
            indexBytes = end == 0 ? 0 : files.size(new Mark(index, end).file());
            List<Long> left = starts(files);
            long first = left.isEmpty() ? end : left.getFirst();
            long bytes = 0;
            for (long start : left) {
                bytes += Math.min(files.size(file(start)), end - start);
            }
            return new Extent(
                    Math.max(first, excerpt.end()),
                    Math.min(end, first + fileBytes),
                    end,
                    bytes == end - first);
        }
    }

    @Override
    public Share share() throws IOException {
        DiskPlan plan = reservations.survey().refresh(directory).history();
        return new Share(
                usable(plan.historyLimit()),
                usable(Math.max(0, plan.historyCapacity() - indexBytes)));
    }

    /**
     * Returns whether this node may store {@code bytes} of a history that a leader is sending with
     * a snapshot. The bytes must fit the limit on the history's disk space. If the disk has enough
     * free space, they may exceed that limit by the space for older changes that are kept only
     * because newer changes refer to them.
     */
    boolean hasSpaceFor(long bytes) throws IOException {
        DiskPlan plan = reservations.survey().refresh(directory).history();
        boolean spacious = plan.freeBytes() > plan.spareBytes() + fileBytes;
        long referenced = spacious ? DiskPlan.MAX_REFERENCED_BYTES : 0;
        return bytes <= usable(plan.historyLimit()) + referenced;
    }

    /**
     * Returns how many bytes of changes the history can keep if its files may take {@code limit}
     * bytes of the disk. The oldest file stays whole until its last change is dropped, so up to one
     * file's size is wasted. The result is therefore {@code limit} less the size of one file, but
     * at least half of {@code limit}.
     */
    private long usable(long limit) {
        return Math.max(limit / 2, limit - fileBytes);
    }

    @Override
    public HistoryFiles.Input open() {
        DataFiles files = directory.forAnotherThread();
        return new HistoryFiles.Input() {
            @Override
            public void read(long position, ByteBuffer into) throws IOException {
                long offset = position - into.position();
                for (int read = 1;
                        read > 0 && into.hasRemaining();
                        into.position(into.position() + read)) {
                    read = readStep(files, offset + into.position(), into);
                }
            }

            @Override
            public void close() throws IOException {
                files.close();
            }
        };
    }

    private int readStep(DataFiles files, long position, ByteBuffer into) throws IOException {
        ExcerptFile older = excerpt;
        try {
            ByteBuffer part = step(position, into);
            return position < older.end()
                    ? older.read(files, position, part)
                    : files.read(file(position), position % fileBytes, part);
        } catch (NoSuchFileException missing) {
            return 0;
        }
    }

    /**
     * Returns about how many bytes of the history a leader sends to a follower along with the
     * snapshot at a log index. It implements {@link io.raftd.node.port.SnapshotStore#historyBytes}.
     */
    public long tailBytes(long index) throws IOException {
        try (DataFiles files = directory.forAnotherThread()) {
            long end = endOf(files, index);
            return Math.min(TAIL_BYTES, end - startOf(files, end));
        }
    }

    /**
     * Reads one part of the history that a leader sends along with the snapshot at log index
     * {@code index}. Parts are sent newest first. {@code back} is the number of bytes that have
     * been sent already, so the part ends that many bytes before the position of the snapshot's
     * mark. The part has at most {@code maxBytes}, all from one file, and is empty if nothing is
     * left to send. This implements {@link io.raftd.node.port.SnapshotStore#readHistory}.
     */
    public byte[] send(long index, long back, int maxBytes) throws IOException {
        long end = endOf(index) - back;
        long length = Math.min(Math.min(STEP, maxBytes), tailBytes(index) - back);
        if (end <= 0 || length <= 0) {
            return new byte[0];
        }
        long start = Math.max(end - length, startOfFile(end - 1));
        long excerptEnd = excerpt.end();
        start = end > excerptEnd ? Math.max(start, excerptEnd) : start;
        ByteBuffer bytes = ByteBuffer.allocate((int) (end - start));
        try (DataFiles files = directory.forAnotherThread()) {
            return readStep(files, start, bytes) == bytes.capacity() ? bytes.array() : new byte[0];
        }
    }

    /** Returns the position of the oldest stored byte of the history that ends at {@code end}. */
    private long startOf(DataFiles files, long end) throws IOException {
        ExcerptFile older = excerpt;
        if (older.end() == 0) {
            return starts(files).stream().reduce(end, Math::min);
        }
        try {
            return end <= older.end() ? end : Math.min(older.end(), older.start(files));
        } catch (IOException e) {
            warnings.accept("cannot send the full revision history: " + FileProblem.reason(e));
            return older.end();
        }
    }

    /**
     * Deletes the marks of the snapshots before log index {@code index}. If a leader has sent
     * history for such an older snapshot, and this node never loaded that snapshot, the method
     * deletes that history too.
     */
    public void retainFrom(long index) {
        try {
            deleteMarks(marked -> marked < index);
            receiver.retainFrom(index);
        } catch (IOException e) {
            warnings.accept("cannot delete old history files: " + FileProblem.reason(e));
        }
    }
}
