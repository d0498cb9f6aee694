package io.raftd.assembly;

import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the state limit that each other member has reported across a restart, so that it is known
 * while that member is down. Each line has a disk id and the limit in bytes. Only the event loop
 * uses this class.
 */
final class MemberLimitsFile {
    private static final Logger log = LoggerFactory.getLogger(MemberLimitsFile.class);

    private final HiddenFile file;
    private final Executor background;
    private final Map<UUID, Long> reports = new TreeMap<>();

    MemberLimitsFile(DataFiles directory, Executor background) {
        String name = DirectoryLayout.MEMBER_LIMITS;
        file = new HiddenFile(directory, name);
        this.background = background;
        try {
            for (String line :
                    Objects.requireNonNullElse(file.read(), "").lines().toList()) {
                String[] fields = line.split(" ", 2);
                reports.put(UUID.fromString(fields[0]), Long.parseLong(fields[fields.length - 1]));
            }
        } catch (IOException | IllegalArgumentException e) {
            log.warn(
                    "cannot read {}: {}; the other members will report their state size limits"
                            + " again",
                    name,
                    e.getMessage());
        }
    }

    /** Returns the limits by disk id. */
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
