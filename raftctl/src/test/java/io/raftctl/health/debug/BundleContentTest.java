package io.raftctl.health.debug;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Item;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a support bundle keeps and omits. */
class BundleContentTest {
    @Test
    void omitsUnknownTextsOfEventsAndReasonsForRefusals() {
        Map<String, @Nullable Object> fields = new HashMap<>(Map.of(
                "key",
                "secret",
                "keys",
                List.of("secret"),
                "reason",
                "prefix secret",
                "who",
                "alice",
                "tookUs",
                7L));
        assertThat(BundleJson.of(new NodeEvent(0, "n1", 1, "access", 1, fields)))
                .contains("\"who\":\"alice\"", "\"tookUs\":7")
                .doesNotContain("secret");
    }

    @Test
    void omitsBytesThatAreNoIds() {
        assertThat(BundleJson.of(Item.newBuilder()
                        .setKey(ByteString.copyFromUtf8("sixteen-byte-key"))
                        .build()))
                .contains("\"key\":\"(omitted)\"");
    }

    @Test
    void writesEveryFieldOfAStatus() {
        UUID disk = new UUID(1, 2);
        JsonObject json = JsonParser.parseString(BundleJson.of(
                        Status.newBuilder().setDisk(Uuids.bytes(disk)).build()))
                .getAsJsonObject();
        assertThat(Status.getDescriptor().getFields())
                .allMatch(field -> json.has(field.getJsonName()));
        assertThat(json.get("disk").getAsString()).isEqualTo(disk.toString());
    }

    @Test
    void givesEachNodeItsOwnSafeDirectory() {
        assertThat(BundleCollector.directoryName("n1", Set.of("n1"))).isEqualTo("n1+2");
        assertThat(BundleCollector.directoryName("../x", Set.of())).isEqualTo("_._x");
    }

    @Test
    void listsWhatNodesCannotSupply(@TempDir Path dir) {
        try (FakeCluster cluster = new FakeCluster()) {
            cluster.on(
                    Request.OpCase.DIAGNOSE,
                    (node, request, body) ->
                            FakeNode.Answer.failed(ErrorCode.INVALID, "not supported"));
            Cli.Result result =
                    cluster.cli().run("debug", "bundle", dir + "/b.tar.gz", "--timeout=20s");
            assertThat(result.out()).endsWith("from n1, n2 and n3\n");
            assertThat(result.err()).contains("threads and JVM of n2: not supported");
        }
    }

    @Test
    void keepsOnlyTheCodeOfAStackTrace() {
        String trace = """
                java.lang.IllegalStateException: the key secret
                more.secret
                \tat io.raftd.Some.run(Some.java:7)
                Caused by: java.io.IOException: secret
                \tat java.base/java.lang.Thread.run(Thread.java:840)
                """;
        assertThat(BundleCollector.framesOf(trace))
                .contains("IllegalStateException", "Some.java:7", "IOException", "Thread.java:840")
                .doesNotContain("secret");
    }

    @Test
    void leavesNoFileIfNoNodeAnswers(@TempDir Path dir) {
        FakeCluster cluster = new FakeCluster();
        cluster.close();
        assertThat(cluster.cli().run("debug", "bundle", dir + "/b.tar.gz").exit())
                .isEqualTo(3);
        assertThat(dir).isEmptyDirectory();
    }
}
