package io.raftd;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.ReplicaId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberLimitsFileTest {
    @TempDir
    Path directory;

    private MemberLimitsFile open() {
        return new MemberLimitsFile(directory, Runnable::run);
    }

    @Test
    void lastReportOutlivesTheProcessAndReplacesADamagedFile() throws IOException {
        ReplicaId n2 = new ReplicaId("n2", new UUID(2, 2));
        Files.writeString(directory.resolve(".member-limits"), "rubbish");
        assertThat(open().limits()).isEmpty();
        open().reported(n2, 7);
        open().reported(n2, 5);
        assertThat(open().limits()).isEqualTo(Map.of(n2.disk(), 5L));
    }
}
