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
 * Keeps the state limits that the other members have reported across a restart. Otherwise a leader
 * would let the state outgrow a member that is down. Each line has a disk id and a number of bytes.
 * Only the event loop uses this class.
 */
final class MemberLimitsFile {
    private static final Logger log = LoggerFactory.getLogger(MemberLimitsFile.class);

    private final HiddenFile file;
    private final Executor background;
    private final Map<UUID, Long> limits = new TreeMap<>();

    MemberLimitsFile(DataFiles directory, Executor background) {
        file = new HiddenFile(directory, DirectoryLayout.MEMBER_LIMITS);
        this.background = background;
        try {
            for (String line :
                    Objects.requireNonNullElse(file.read(), "").lines().toList()) {
                String[] fields = line.split(" ", 2);
                limits.put(UUID.fromString(fields[0]), Long.parseLong(fields[fields.length - 1]));
            }
        } catch (IOException | IllegalArgumentException e) {
            log.warn(
                    "cannot read {}: {}; each member reports its limit again",
                    file.name(),
                    e.getMessage());
        }
    }

    /** Returns the limits by disk id. */
    Map<UUID, Long> limits() {
        return Map.copyOf(limits);
    }

    void reported(ReplicaId member, long bytes) {
        if (!Objects.equals(limits.put(member.disk(), bytes), bytes)) {
            StringBuilder text = new StringBuilder();
            limits.forEach((disk, limit) -> text.append(disk + " " + limit + "\n"));
            background.execute(() -> file.replace(text.toString()));
        }
    }
}
