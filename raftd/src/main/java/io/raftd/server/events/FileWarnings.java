package io.raftd.server.events;

import io.raftd.names.EventType;
import io.raftd.node.LostFiles;
import io.raftd.text.Advice;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports lost files and their repair in the diagnostic log and in the event journal. */
public final class FileWarnings implements LostFiles.Listener {
    private static final Logger log = LoggerFactory.getLogger(FileWarnings.class);
    private static final String KIND = "files_lost";

    private final BiConsumer<EventType, Map<String, @Nullable Object>> journal;
    private final String keepAway;

    /** {@code journal} records an event, given its type and its fields. */
    public FileWarnings(
            BiConsumer<EventType, Map<String, @Nullable Object>> journal, Path directory) {
        this.journal = journal;
        keepAway = "exclude " + directory + " from clean-up jobs and logrotate";
    }

    @Override
    public void changed(LostFiles lost) {
        String doctor = "do not stop this node; run: raftctl doctor";
        switch (lost.stage()) {
            case NONE -> recovered();
            case REWRITING ->
                warn(
                        lost.text(),
                        "the node is rewriting its data from memory",
                        "check the disk, and " + keepAway);
            case STUCK, NEEDS_COMPACTION ->
                warn(lost.text(), "this node would fail to restart", doctor);
            case DIRECTORY, MOVED, DENIED ->
                warn(lost.text(), "this node is no longer taking part in its cluster", doctor);
        }
    }

    @Override
    public void setAside(List<String> strays) {
        warn(
                "another program created " + strays.getFirst()
                        + (strays.size() > 1 ? " and other files" : ""),
                "the node moves such files aside, because they would prevent it from starting",
                keepAway);
        recovered();
    }

    private void warn(String problem, String effect, String next) {
        log.warn("{}", Advice.of(problem + "; " + effect, next));
        journal.accept(
                EventType.STORAGE_FAULT, new TreeMap<>(Map.of("kind", KIND, "message", problem)));
    }

    private void recovered() {
        log.info("the data directory is complete again");
        journal.accept(EventType.STORAGE_RECOVERED, Map.of("kind", KIND));
    }
}
