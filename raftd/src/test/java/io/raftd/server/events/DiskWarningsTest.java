package io.raftd.server.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the events that report a full disk and failed snapshots. */
class DiskWarningsTest {
    @Test
    void failedDeletionHidesNoFailedSnapshot() {
        List<String> events = new ArrayList<>();
        DiskWarnings warnings = new DiskWarnings(
                (type, values) -> events.add(type.word() + " " + values.get("kind")));
        warnings.observeDeletion("not permitted");
        warnings.observe(false, "I/O error");
        warnings.observeDeletion("not permitted");
        warnings.observeDeletion(null);
        assertThat(events)
                .containsExactly(
                        "storage_fault snapshot_deletion",
                        "storage_fault snapshot",
                        "storage_recovered snapshot_deletion");
    }

    @Test
    void recordsStartAndEndOfEachProblemOnce() {
        List<String> events = new ArrayList<>();
        DiskWarnings warnings =
                new DiskWarnings((type, values) -> events.add(type.word() + " " + values));
        warnings.observe(false, null);
        warnings.observe(false, "I/O error");
        warnings.observe(true, "I/O error");
        warnings.observe(false, "I/O error");
        warnings.observe(false, null);
        assertThat(events)
                .containsExactly(
                        "storage_fault {kind=snapshot, message=I/O error}",
                        "storage_fault {kind=no_space, message=no disk space left for new entries}",
                        "storage_recovered {kind=no_space}",
                        "storage_recovered {kind=snapshot}");
    }
}
