package io.raftd.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.files.CrashableFiles;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MemberLimitsFileTest {
    private final CrashableFiles directory = new CrashableFiles();

    private MemberLimitsFile open() {
        return new MemberLimitsFile(directory, Runnable::run);
    }

    @Test
    void lastReportOutlivesTheProcessAndReplacesADamagedFile() {
        ReplicaId n2 = new ReplicaId("n2", new UUID(2, 2));
        directory.put(".member-limits", new byte[] {'?'});
        assertThat(open().reports()).isEmpty();
        open().reported(n2, 7);
        open().reported(n2, 5);
        assertThat(open().reports()).isEqualTo(Map.of(n2.disk(), 5L));
    }
}
