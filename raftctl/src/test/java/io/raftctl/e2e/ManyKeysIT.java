package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Request;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the bulk verbs with just enough keys for wide transactions and split revisions. */
class ManyKeysIT {
    private static final int KEYS = 9000;

    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    private Cli start(String... options) {
        cluster.bootstrap(1, node -> node.setExtraOptions(List.of(options)));
        cluster.awaitHealthy();
        return new Cli()
                .with("RAFTCTL_ENDPOINTS", cluster.endpoints())
                .with("RAFTCTL_TIMEOUT", "1m");
    }

    private static String lines(int count, String value) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{\"key\":\"k" + i + "\",\"value\":\"" + value + i + "\"}\n")
                .collect(Collectors.joining());
    }

    @Test
    void anImportAdaptsToTheLimitOfTheNode() {
        Cli cli = start("--max-request=64KiB");
        assertThat(cli.stdin(lines(300, "a")).run("kv", "import").out()).contains("300 created");
        assertThat(cli.stdin(lines(700, "b".repeat(3000)))
                        .run("kv", "import", "-y")
                        .out())
                .contains("400 created, 300 replaced, 0 unchanged");
    }

    @Test
    void anImportFindsTheFewOldKeysAmongNewOnes() {
        Cli cli = start().stdin(lines(3300, "v"));
        cluster.look("kv", "put", "k249", "v249");
        cluster.look("kv", "put", "k3199", "other");
        assertThat(cli.run("kv", "import", "-y").out())
                .contains("3298 created, 1 replaced, 1 unchanged");
    }

    @Test
    void aDeletionInBatchesTakesARevisionForEachAndSparesTheNeighbours() {
        Cli cli = start();
        assertThat(cli.stdin(lines(250, "v")).run("kv", "import").out()).contains("250 created");
        cluster.look("kv", "put", "j", "before");
        long before = cluster.look("kv", "put", "l", "after").get("revision").getAsLong();

        Cli.Result deleted = cli.run("kv", "del", "--prefix", "k", "--batch", "50", "-y");
        assertThat(deleted.err()).contains("Deleted 250 keys");
        assertThat(deleted.out()).isEqualTo((before + 5) + "\n");
        assertThat(cli.run("kv", "scan", "--count-only").out()).isEqualTo("2\n");
        assertThat(cli.run("kv", "del", "--prefix", "k", "--batch", "50", "-y").out())
                .isEqualTo("unchanged\n");
        assertThat(cli.run("kv", "del", "--prefix", "", "--force", "--batch", "1", "-y")
                        .out())
                .isEqualTo((before + 7) + "\n");
    }

    @Test
    void aLargeDeletionIsReadInPagesAndUndoneInWideWrites() {
        Cli cli = start().stdin(lines(KEYS, "v"));
        assertThat(cli.run("kv", "import").out()).contains(KEYS + " created");
        assertThat(cli.run("log", "show", "-o", "wide").out()).contains("and 595 more");
        long revision =
                cluster.look("kv", "del", "--prefix", "k", "-y").get("revision").getAsLong();
        String index = cli.run("log", "show", "--last", "1", "--prefix", "k", "-o", "jsonl")
                .json()
                .get("index")
                .getAsString();

        Request.Builder read = Request.newBuilder();
        read.getHistoryBuilder()
                .getReadBuilder()
                .setFrom(revision)
                .setFragments(true)
                .getKeysBuilder()
                .setKey(ByteString.copyFromUtf8("k999"));
        try (ClusterClient client = cluster.client(ProcessCluster.BOUND)) {
            assertThat(client.call(read.build(), ByteString.EMPTY)
                            .response()
                            .getChanges()
                            .getSkip())
                    .isBetween(1, KEYS - 1);
        }
        for (String key : List.of("k0", "k999")) {
            assertThat(cluster.look("kv", "history", key).getAsJsonArray("changes"))
                    .hasSize(2);
        }

        assertThat(cli.run("undo", "--index", index, "-y").out())
                .contains("9,000 keys in 28 writes");
        assertThat(cli.run("kv", "import").out()).isEqualTo("unchanged\n");
    }
}
