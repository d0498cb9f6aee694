package io.raftctl.health.events;

import io.raftctl.cluster.timeline.CollectedEvents.Unread;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.DirectoryException;
import io.raftctl.storage.files.StoredEvents;
import io.raftd.protocol.wire.JournalEvent;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads event journals directly from data directories. The nodes may be running or stopped. */
public final class StoredJournals implements Journals {
    private final List<Path> directories;

    StoredJournals(List<Path> directories) {
        this.directories = directories;
    }

    /** Returns the events of one node that can be read. */
    public static List<NodeEvent> events(Path directory) {
        return new StoredJournals(List.of(directory)).next().found();
    }

    @Override
    public Batch next() {
        List<NodeEvent> found = new ArrayList<>();
        List<String> read = new ArrayList<>();
        List<Unread> unread = new ArrayList<>();
        List<Flaw> flaws = new ArrayList<>();
        for (Path directory : directories) {
            try {
                read(directory, found, flaws);
                read.add(directory.toString());
            } catch (DirectoryException | DamageException e) {
                unread.add(new Unread("", directory.toString(), String.valueOf(e.getMessage())));
            }
        }
        return new Batch(found, read, unread, flaws);
    }

    private static void read(Path directory, List<NodeEvent> found, List<Flaw> flaws) {
        StoredEvents.Contents contents = StoredEvents.read(directory);
        contents.flaws().forEach(flaw -> flaws.add(new Flaw(directory.toString(), flaw)));
        for (StoredEvents.Event event : contents.events()) {
            JournalEvent decoded = EventDecoder.parse(event.bytes());
            if (decoded == null) {
                flaws.add(new Flaw(
                        directory.toString(), "event " + event.seq() + " has an unknown format"));
            } else {
                found.add(EventDecoder.toNodeEvent(decoded, event.seq()));
            }
        }
    }

    @Override
    public void close() {}
}
