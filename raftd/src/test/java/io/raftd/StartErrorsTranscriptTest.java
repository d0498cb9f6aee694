package io.raftd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.storage.file.Defect;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the exact text of the common errors that keep a node from starting. */
class StartErrorsTranscriptTest {
    private static DaemonConfig config(String listen) {
        return DaemonConfig.of(SettingValues.of(
                Map.of(Setting.ID, "n4", Setting.DATA, "/d", Setting.LISTEN, listen),
                Map.of(),
                null));
    }

    @Test
    void unencryptedAddress() {
        assertThat(catchThrowableOfType(ExitException.class, () -> config("0.0.0.0:7001"))
                        .text())
                .isEqualTo("""
                raftd: connections to 0.0.0.0:7001 would be unencrypted
                  next: create certificates with raftctl tls init, and add --tls DIR
                        on a trusted network, you can pass --insecure instead""");
    }

    @Test
    void emptyDirectory() {
        assertThat(ExitException.usage(requireNonNull(config("127.0.0.1:7001").obstacleToJoining()))
                        .text())
                .isEqualTo("""
                raftd: /d is empty
                  next: use --bootstrap ID=HOST:PORT,... for a new cluster, or --join HOST:PORT""");
    }

    @Test
    void removedNode() {
        assertThat(ExitException.removed(config("127.0.0.1:7001")).text()).isEqualTo("""
                raftd: n4 was removed from the cluster
                  next: to add it again, empty /d and start the node with --join
                        raftctl member add n4 127.0.0.1:7001""");
    }

    @Test
    void damagedLog() {
        Defect defect = new Defect(Defect.Kind.DAMAGE, "log", 0, "the log has no segment", false);
        assertThat(ExitException.of(defect.failure(), Path.of("/d")).text()).isEqualTo("""
                raftd: data directory /d: log: offset 0: the log has no segment
                  next: raftctl log rebuild --data-dir /d
                        never restore an older file or directory: it would lack acknowledged writes
                        if the other voters have no quorum, keep this data and run: \
                raftctl recover survey --data-dir /d""");
    }
}
