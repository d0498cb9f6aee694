package io.raftd.server;

import io.raftd.node.port.Journal;
import io.raftd.node.port.JournalPage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** An in-memory event journal for tests. Reads and writes fail while {@link #failing} is set. */
public final class MemoryJournal implements Journal {
    final List<byte[]> events = new ArrayList<>();
    boolean failing;

    @Override
    public long append(byte[] event) throws IOException {
        if (failing) {
            throw new IOException("no space left");
        }
        events.add(event);
        return events.size();
    }

    @Override
    public JournalPage read(long after, int maxBytes) throws IOException {
        if (failing) {
            throw new IOException("cannot read");
        }
        List<JournalPage.Item> items = new ArrayList<>();
        for (long seq = after + 1; seq <= events.size(); seq++) {
            items.add(new JournalPage.Item(seq, events.get((int) seq - 1)));
        }
        return new JournalPage(items, false, events.size(), List.of());
    }

    @Override
    public String complaint() {
        return "";
    }

    @Override
    public void close() {}

    /** Returns a hash of all events. */
    public int fingerprint() {
        return Arrays.deepHashCode(events.toArray());
    }
}
