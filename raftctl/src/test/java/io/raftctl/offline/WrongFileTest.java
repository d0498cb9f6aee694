package io.raftctl.offline;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the advice for a user who confuses a snapshot with the output of {@code kv export}. */
class WrongFileTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void importOfSnapshotSuggestsRestore() {
        Cli.Result result = cluster.cli().stdin("raftsnap\0\0\0\1").run("kv", "import", "-");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("stdin is a snapshot", "snapshot restore");
    }

    @Test
    void backupOfEtcdSuggestsItsImport() {
        byte[] start = HexFormat.of().parseHex("00".repeat(16) + "edda0ced02000000");
        for (String verb : List.of("restore", "verify")) {
            Cli.Result result = cluster.cli().stdin(start).run("snapshot", verb, "-", "--yes");
            assertThat(result.exit()).isEqualTo(9);
            assertThat(result.err()).contains("stdin is a backup of etcd", "import etcd --file");
        }
    }

    @Test
    void restoreOfExportSuggestsImport() {
        Cli.Result result = cluster.cli()
                .stdin("{\"key\":\"a\",\"value\":\"1\"}\n")
                .run("snapshot", "restore", "-", "--yes");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.err()).contains("stdin looks like JSON", "kv import");
    }
}
