package io.raftd.storage.journal;

import io.raftd.files.FileProblem;
import io.raftd.node.port.JournalPage;
import io.raftd.node.port.JournalPage.Item;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.journal.JournalFormat.Contents;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Reads a node's event journal, one page of events at a time. The journal records the node's
 * decisions for operators. The reader skips damaged records, and can be used while the node is
 * appending.
 */
public final class JournalReader {
    /** The journal's subdirectory in a data directory. */
    public static final String DIRECTORY = "events";

    /** A limit on the bytes read from one file, far above the size of any real journal file. */
    private static final int MAX_FILE = 64 << 20;

    private final DataFiles files;

    public JournalReader(DataFiles files) {
        this.files = files;
    }

    /**
     * Returns one page of the events with sequence numbers above {@code after}.
     *
     * <p>A page reports damage in a file only if {@code after} is below the file's first sequence
     * number. Later pages from the same file therefore do not repeat the report. An incomplete
     * record at the end of the newest file is not reported, because the node may still be writing
     * it.
     */
    public JournalPage page(long after, int maxBytes) throws IOException {
        List<Long> all = firstSeqs();
        List<Item> items = new ArrayList<>();
        List<String> flaws = new ArrayList<>();
        long last = 0;
        int bytes = 0;
        for (int i = 0; i < all.size(); i++) {
            boolean newest = i == all.size() - 1;
            if (!newest && all.get(i + 1) <= after + 1) {
                continue;
            }
            Contents contents = contents(all.get(i));
            if (after < all.get(i)) {
                reportDamage(all.get(i), contents, newest, flaws);
            }
            last = Math.max(last, contents.lastSeq());
            for (Item item : contents.items()) {
                if (item.seq() <= after) {
                    continue;
                }
                if (bytes > 0 && bytes + item.event().length > maxBytes) {
                    return new JournalPage(items, true, last, flaws);
                }
                bytes += item.event().length;
                items.add(item);
            }
        }
        return new JournalPage(items, false, last, flaws);
    }

    private static void reportDamage(
            long firstSeq, Contents contents, boolean newest, List<String> flaws) {
        String file = name(firstSeq);
        int damaged = contents.skipped() + (newest ? 0 : contents.size() - contents.end());
        if (contents.end() == 0) {
            if (contents.size() >= JournalFormat.HEADER || !newest && contents.size() > 0) {
                flaws.add(file + " has a damaged or unknown header");
            }
        } else if (damaged > 0) {
            flaws.add(damaged + " bytes of " + file + " are damaged");
        }
        if (contents.unknown() > 0) {
            flaws.add(contents.unknown() + " events in " + file + " are from a newer release");
        }
    }

    /** Returns the first sequence number of each file, oldest first. */
    List<Long> firstSeqs() throws IOException {
        return files.list(DIRECTORY).stream()
                .map(JournalFormat::firstSeq)
                .filter(Objects::nonNull)
                .sorted()
                .toList();
    }

    static String name(long firstSeq) {
        return DIRECTORY + "/" + JournalFormat.name(firstSeq);
    }

    /** Reads one file. Returns empty contents if the file has been deleted. */
    Contents contents(long firstSeq) throws IOException {
        String file = name(firstSeq);
        try {
            ByteBuffer b = ByteBuffer.allocate((int) Math.min(files.size(file), MAX_FILE));
            int size = read(file, b);
            return JournalFormat.read(b.array(), size, firstSeq);
        } catch (NoSuchFileException gone) {
            return new Contents(List.of(), firstSeq - 1, 0, 0, 0, 0);
        }
    }

    private int read(String file, ByteBuffer into) throws IOException {
        try {
            return files.read(file, 0, into);
        } catch (IOException e) {
            throw new IOException(file + ": " + FileProblem.reason(e), e);
        }
    }
}
