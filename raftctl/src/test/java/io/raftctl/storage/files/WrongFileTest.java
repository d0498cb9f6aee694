package io.raftctl.storage.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
            assertThat(result.err()).contains("stdin is an etcd backup", "import etcd --file");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshot restore - --yes",
                "snapshot verify -",
                "snapshot inspect -",
                "snapshot diff -",
                "kv scan --snapshot -"
            })
    void anyOtherFileMayBeCompressed(String line) {
        for (String start : List.of("425a68", "504b0304", "28b52ffd")) {
            Cli.Result result =
                    cluster.cli().stdin(HexFormat.of().parseHex(start)).run(line.split(" "));
            assertThat(result.exit()).isEqualTo(9);
            assertThat(result.err()).contains("is not a backup, or is encrypted or compressed");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'key':'a','flags':0,'value':'MQ=='}",
                "[{'key':'a','flags':0,'value':'MQ=='}]",
                "{'key':'YQ==','create_revision':2,'value':'MQ=='}",
                "{'key':'YQ==','createRevision':'2','value':'MQ=='}",
                "{'type':'delete','key':'a','value':''}"
            })
    void importRefusesTheRecordsOfOtherPrograms(String line) {
        Cli.Result result = cluster.cli().stdin(line.replace('\'', '"')).run("kv", "import", "-y");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("stdin:1: ").doesNotContain("jq");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--at 0", "--at", "--at=", "--wrong", "--snapshot none", "-e :"})
    void importRefusesAFailedExport(String options) {
        Cli.Result export = cluster.cli().run(("kv export " + options).strip().split(" "));
        assertThat(export.exit()).isNotZero();
        assertRefused("{\"key\":\"a\",\"value\":\"1\"}\n" + export.out());
    }

    private void assertRefused(String export) {
        Cli.Result result = cluster.cli().stdin(export).run("kv", "import", "-y");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err())
                .contains("this file comes from a failed export, so nothing was imported");
    }

    @Test
    void exportIsNoValidInputUntilItHasEnded() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<String> halfway = new CopyOnWriteArrayList<>();
        cluster.on(OpCase.TXN, (node, request, body) -> {
            if (out.size() > 0) {
                halfway.add(out.toString(UTF_8));
                return Answer.failed(ErrorCode.FAILED, "no second page");
            }
            Response.Builder page = Response.newBuilder();
            page.getTxnBuilder()
                    .addResultsBuilder()
                    .setMore(true)
                    .addItemsBuilder()
                    .setKey(ByteString.copyFromUtf8("a"));
            return Answer.of(page);
        });
        assertThat(cluster.cli().run(out, "kv", "export").exit()).isEqualTo(1);
        assertRefused(out.toString(UTF_8));
        assertThat(cluster.cli().stdin(halfway.get(0)).run("kv", "import").exit())
                .isEqualTo(2);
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
