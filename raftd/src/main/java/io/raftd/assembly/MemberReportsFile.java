package io.raftd.assembly;

import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.file.DataFiles;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a number that each other member has reported across a restart, so that it is known while
 * that member is down. One such file has the state limits, and another the feature levels. Each
 * line has a disk id and the number. Only the event loop uses this class.
 */
final class MemberReportsFile {
    private static final Logger log = LoggerFactory.getLogger(MemberReportsFile.class);

    private final HiddenFile file;
    private final Executor background;
    private final Map<UUID, Long> reports = new TreeMap<>();

    MemberReportsFile(DataFiles directory, String name, Executor background) {
        file = new HiddenFile(directory, name);
        this.background = background;
        try {
            for (String line :
                    Objects.requireNonNullElse(file.read(), "").lines().toList()) {
                String[] fields = line.split(" ", 2);
                reports.put(UUID.fromString(fields[0]), Long.parseLong(fields[fields.length - 1]));
            }
        } catch (IOException | IllegalArgumentException e) {
            log.warn("cannot read {}: {}; each member reports again", name, e.getMessage());
        }
    }

    /** Returns the numbers by disk id. */
    Map<UUID, Long> reports() {
        return Map.copyOf(reports);
    }

    void reported(ReplicaId member, long number) {
        if (!Objects.equals(reports.put(member.disk(), number), number)) {
            StringBuilder text = new StringBuilder();
            reports.forEach((disk, report) -> text.append(disk + " " + report + "\n"));
            background.execute(() -> file.replace(text.toString()));
        }
    }
}
