package io.raftctl.storage.files;

import io.raftctl.storage.DirectoryException;
import io.raftd.node.port.JournalPage;
import io.raftd.protocol.ErrorCode;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.journal.JournalReader;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the event journal from a node's data directory. The node may be running. */
public final class StoredEvents {
    private static final int PAGE_BYTES = 1 << 20;

    /** An encoded event and its sequence number. */
    public record Event(long seq, byte[] bytes) {}

    /** The events, oldest first, and a description of each unreadable part of the journal. */
    public record Contents(List<Event> events, List<String> flaws) {}

    private StoredEvents() {}

    /**
     * Reads the whole journal.
     *
     * @throws DirectoryException if the journal is missing or unreadable
     */
    public static Contents read(Path directory) {
        if (!java.nio.file.Files.isDirectory(directory.resolve(JournalReader.DIRECTORY))) {
            throw new DirectoryException(
                    ErrorCode.NOT_FOUND,
                    directory + " has no event journal",
                    StoppedDirectory.NAME_DATA_DIRECTORY);
        }
        return StoppedDirectory.translated(directory, () -> {
            try (DataFiles files = DiskFiles.openUnlocked(directory)) {
                JournalReader reader = new JournalReader(files);
                List<Event> events = new ArrayList<>();
                List<String> flaws = new ArrayList<>();
                long after = 0;
                boolean more = true;
                while (more) {
                    JournalPage page = reader.page(after, PAGE_BYTES);
                    page.items().forEach(item -> events.add(new Event(item.seq(), item.event())));
                    flaws.addAll(page.flaws());
                    more = page.more() && !page.items().isEmpty();
                    after = more ? events.getLast().seq() : after;
                }
                return new Contents(events, flaws.stream().distinct().toList());
            }
        });
    }
}
