package io.raftd.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.DataDirectories;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.file.DiskFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the exit codes that raftd uses for storage failures. */
class ExitCodeTest {
    @ParameterizedTest
    @CsvSource({"IN_USE, 64", "CORRUPT, 65", "FOREIGN, 66", "REMOVED, 68", "FAILED, 69"})
    void eachStorageFailureHasItsOwnCode(Kind kind, int number) {
        assertThat(ExitCode.of(new StorageFailure(kind, "why")).number()).isEqualTo(number);
    }

    @Test
    void removedReplicaExitsWith68(@TempDir Path data) throws IOException {
        try (DataDirectory storage = open(data)) {
            UUID cluster = UUID.randomUUID();
            Member member = new Member(new ReplicaId("n1", UUID.randomUUID()), "h:1");
            storage.form(cluster, Entry.genesis(cluster, Configuration.of(List.of(member)), 1));
            storage.retire();
        }
        Throwable refusal = catchThrowable(() -> open(data));
        assertThat(ExitCode.of(refusal).number()).isEqualTo(68);
    }

    private static DataDirectory open(Path data) throws IOException {
        return DataDirectories.open(
                        DiskFiles.open(data, ns -> {}),
                        "n1",
                        DataDirectory.Options.DEFAULT,
                        UUID::randomUUID)
                .storage();
    }
}
