package io.raftctl.offline;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a user learns who names a file of another kind, or an empty one. */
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

    @ParameterizedTest
    @CsvSource({
        "kv import, 0",
        "kv put k --file, 0",
        "shell, 0",
        "snapshot verify, 9",
        "import etcd --file, 9"
    })
    void emptyFileIsCalledEmpty(String verb, int exit, @TempDir Path directory) throws IOException {
        cluster.on(OpCase.PUT, (node, request, body) -> Answer.of(Response.newBuilder()));
        Path file = Files.createFile(directory.resolve("file"));
        Cli.Result result = cluster.cli().run((verb + " " + file).split(" "));
        assertThat(result.err()).contains(file + " is empty");
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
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
