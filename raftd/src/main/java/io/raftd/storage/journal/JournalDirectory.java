package io.raftd.storage.journal;

import io.raftd.node.port.Journal;
import io.raftd.node.port.JournalPage;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.journal.JournalFormat.Contents;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores a node's event journal as rotating files in the node's data directory. The journal records
 * the node's decisions for operators.
 *
 * <p>Before the first event is appended, this class reads the newest file to find where the stored
 * events end. After a failed append, it reads the file again before it appends the next event.
 */
public final class JournalDirectory implements Journal {
    private final DataFiles files;
    private final JournalReader reader;
    private final Limits limits;
    private final List<String> complaints = new ArrayList<>();
    private long nextSeq = 1;

    /** The end of the newest file, or null if the file must be read before the next append. */
    private @Nullable Tail tail;

    /** The maximum size of each file and the maximum number of files. */
    public record Limits(int fileBytes, int files) {
        public static final Limits DEFAULT = new Limits(1 << 20, 8);

        public Limits {
            if (fileBytes < JournalFormat.HEADER + JournalFormat.RECORD_HEADER || files < 1) {
                throw new IllegalArgumentException(
                        files + " files of " + fileBytes + " bytes are too small for a journal");
            }
        }
    }

    private record Tail(String file, int end) {}

    /** Takes ownership of {@code files}. All I/O runs on the calling thread. */
    public JournalDirectory(DataFiles files, Limits limits) {
        this.files = files;
        this.reader = new JournalReader(files);
        this.limits = limits;
    }

    @Override
    public long append(byte[] event) throws IOException {
        int bytes = JournalFormat.RECORD_HEADER + event.length;
        if (bytes > Math.min(JournalFormat.MAX_RECORD, limits.fileBytes - JournalFormat.HEADER)) {
            throw new IOException("an event of " + event.length + " bytes is too large");
        }
        Tail into = tail == null || isLost(tail) ? open() : tail;
        tail = null;
        if (into.end + bytes > limits.fileBytes) {
            into = begin();
        }
        byte[] record = JournalFormat.record(nextSeq, event);
        files.write(into.file, into.end, ByteBuffer.wrap(record));
        tail = new Tail(into.file, into.end + bytes);
        return nextSeq++;
    }

    /** Returns whether another program has deleted or cut the file, and then closes it. */
    private boolean isLost(Tail last) throws IOException {
        DataFiles.Stat found = files.stat(last.file);
        boolean lost = found == null || found.size() < last.end;
        if (lost) {
            files.release(last.file);
        }
        return lost;
    }

    private Tail open() throws IOException {
        files.createDirectory(JournalReader.DIRECTORY);
        List<Long> all = reader.firstSeqs();
        if (all.isEmpty()) {
            return begin();
        }
        long newest = all.getLast();
        String file = JournalReader.name(newest);
        Contents contents = reader.contents(newest);
        nextSeq = Math.max(nextSeq, contents.highestSeq() + 1);
        if (contents.end() == 0) {
            if (contents.size() > 0) {
                complaints.add(file + " has a damaged header; started a new file");
            }
            return begin();
        }
        if (contents.skipped() > 0) {
            complaints.add("skipped " + contents.skipped() + " damaged bytes in " + file);
        }
        if (contents.end() < contents.size()) {
            files.truncate(file, contents.end());
            complaints.add("removed an incomplete event of " + (contents.size() - contents.end())
                    + " bytes from the end of " + file);
        }
        return new Tail(file, contents.end());
    }

    /** Starts a new file. If the number of files is at the limit, deletes the oldest file first. */
    private Tail begin() throws IOException {
        List<Long> all = reader.firstSeqs();
        for (int i = 0; i <= all.size() - limits.files; i++) {
            files.delete(JournalReader.name(all.get(i)));
        }
        String file = JournalReader.name(nextSeq);
        files.create(file);
        files.write(file, 0, ByteBuffer.wrap(JournalFormat.header(nextSeq)));
        return new Tail(file, JournalFormat.HEADER);
    }

    @Override
    public JournalPage read(long after, int maxBytes) throws IOException {
        if (tail != null && after == nextSeq - 1) {
            return new JournalPage(List.of(), false, after, List.of());
        }
        return reader.page(after, maxBytes);
    }

    @Override
    public String complaint() {
        String all = String.join("; ", complaints);
        complaints.clear();
        return all;
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
