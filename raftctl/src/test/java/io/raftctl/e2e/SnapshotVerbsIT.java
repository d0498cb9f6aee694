package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code raftctl snapshot} commands against a real cluster. All nodes must take identical
 * snapshots, and damage to a saved file must be detected.
 */
@Tag("smoke")
class SnapshotVerbsIT {
    @TempDir
    Path temp;

    private static JsonObject json(Ended ended) {
        return JsonParser.parseString(ended.out()).getAsJsonObject();
    }

    @Test
    void takesSavesInspectsAndVerifiesSnapshot() throws IOException {
        try (OperatedCluster cluster = OperatedCluster.ofThree(temp.resolve("cluster"))) {
            assertThat(cluster.succeed("snapshot", "install", "n3").err())
                    .contains("has no snapshot yet, so it is taking one");
            for (int i = 0; i < 5; i++) {
                cluster.succeed("kv", "put", "key-" + i, "x".repeat(1000));
            }
            String index = String.valueOf(cluster.status().get("commitIndex").getAsLong());
            cluster.succeed("wait", "applied=" + index, "--all");
            var taken = json(cluster.succeed("snapshot", "take", "--all", "-o", "json"))
                    .getAsJsonArray("snapshots");
            assertThat(taken).hasSize(3);
            assertThat(taken)
                    .extracting(s -> s.getAsJsonObject().get("checksum"))
                    .containsOnly(taken.get(0).getAsJsonObject().get("checksum"));

            for (String id : List.of("n1", "n2", "n3")) {
                assertThat(cluster.succeed("snapshot", "install", id).out())
                        .isEqualTo("unchanged\n");
            }

            cluster.succeed("kv", "put", "late", "is in it, too");
            Path file = temp.resolve("backup.snap");
            JsonObject saved =
                    json(cluster.succeed("snapshot", "save", file.toString(), "-o", "json"));
            assertThat(saved.get("keys").getAsLong()).isEqualTo(6);
            assertThat(saved.get("index").getAsLong()).isGreaterThan(Long.parseLong(index));
            assertThat(saved.get("fileBytes").getAsLong()).isEqualTo(Files.size(file));
            assertThat(saved.remove("changed").getAsBoolean()).isTrue();
            assertThat(saved.remove("wouldChange").getAsBoolean()).isTrue();
            assertThat(saved.remove("dryRun").getAsBoolean()).isFalse();
            assertThat(json(cluster.succeed("snapshot", "inspect", file.toString(), "-o", "json")))
                    .isEqualTo(saved);

            cluster.get("n2").kill();
            Ended stopped = cluster.succeed(
                    "snapshot", "list", "--data-dir", cluster.get("n2").data().toString());
            assertThat(stopped.out()).contains("n2 ");

            try (RandomAccessFile damaged = new RandomAccessFile(file.toFile(), "rw")) {
                damaged.seek(500);
                damaged.write('!');
            }
            assertThat(cluster.ctl("snapshot", "verify", file.toString()).exit())
                    .isEqualTo(9);
        }
    }
}
