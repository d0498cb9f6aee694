package io.raftd.server.events;

import io.raftd.names.EventType;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the disk problems that do not stop a node: a full or stalled disk, and failed snapshots.
 * The start and the end of each problem are written to the diagnostic log and to the event journal
 * (the node's stored history of events). {@code raftctl doctor} reads them from the journal.
 */
public final class DiskWarnings {
    private static final Logger log = LoggerFactory.getLogger(DiskWarnings.class);

    private final BiConsumer<EventType, Map<String, @Nullable Object>> journal;
    private boolean wasFull;
    private boolean wasStalled;
    private boolean snapshotFailed;
    private boolean deletionFailed;
    private String lastDamage = "";

    /** Creates the reporter. {@code journal} records an event, given its type and its fields. */
    public DiskWarnings(BiConsumer<EventType, Map<String, @Nullable Object>> journal) {
        this.journal = journal;
    }

    /** Reports what has changed since the last call. */
    public void observe(boolean full, @Nullable String snapshotProblem) {
        if (snapshotProblem != null && !snapshotFailed) {
            log.warn(Advice.join(snapshotProblem, "check the disk, then run: raftctl doctor"));
            recordFault("snapshot", snapshotProblem);
        } else if (snapshotFailed && snapshotProblem == null) {
            log.info("snapshots succeed again");
            journal.accept(EventType.STORAGE_RECOVERED, Map.of("kind", "snapshot"));
        }
        snapshotFailed = snapshotProblem != null;
        if (full && !wasFull) {
            log.warn(Advice.join("no disk space left for new entries", "free some space"));
            recordFault("no_space", "no disk space left for new entries");
        } else if (wasFull && !full) {
            log.info("the disk has space for new entries again");
            journal.accept(EventType.STORAGE_RECOVERED, Map.of("kind", "no_space"));
        }
        wasFull = full;
    }

    /** Reports whether old snapshots can be deleted, if that has changed since the last call. */
    public void observeDeletion(@Nullable String problem) {
        if (problem != null && !deletionFailed) {
            log.warn(Advice.join(problem, "check the disk and the snapshot files' permissions"));
            recordFault("snapshot_deletion", problem);
        } else if (deletionFailed && problem == null) {
            log.info("the old snapshots have been deleted");
            journal.accept(EventType.STORAGE_RECOVERED, Map.of("kind", "snapshot_deletion"));
        }
        deletionFailed = problem != null;
    }

    /** Reports the text of the alarm for a damaged snapshot, if it is new. */
    public void observeDamage(String damage) {
        if (!damage.isEmpty() && !damage.equals(lastDamage)) {
            log.warn(Advice.join("the snapshot was damaged: " + damage, "check the disk"));
            recordFault("snapshot_damaged", damage);
        }
        lastDamage = damage;
    }

    /** Reports damage to a snapshot that needs nobody's attention any more. */
    public void recordMended(String damage) {
        log.warn("the snapshot was damaged: {}", damage);
        recordFault("snapshot", damage);
        journal.accept(EventType.STORAGE_RECOVERED, Map.of("kind", "snapshot"));
    }

    /** Reports whether the disk has stalled, if that has changed since the last call. */
    public void observeStall(long stalledMs) {
        if (stalledMs > 0 && !wasStalled) {
            String problem = "the disk has not finished a write in " + Phrases.duration(stalledMs);
            log.warn(Advice.join(problem, "check the disk"));
            recordFault("stalled", problem);
        } else if (stalledMs == 0 && wasStalled) {
            log.info("the disk is responding again");
            journal.accept(EventType.STORAGE_RECOVERED, Map.of("kind", "stalled"));
        }
        wasStalled = stalledMs > 0;
    }

    /** Records a storage fault in the event journal. Any thread may call this method. */
    public void recordFault(String kind, @Nullable String message) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("kind", kind);
        values.put("message", message);
        journal.accept(EventType.STORAGE_FAULT, values);
    }
}
