package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.storage.files.RestoreRule;
import io.raftctl.storage.files.SampleCluster;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftctl.storage.files.StartRevision;
import io.raftd.kv.KeyValueStore;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.snapshot.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code raftctl snapshot restore --data-dir}, which creates a new cluster from a file. */
class OfflineRestoreTest {
    private final SampleSnapshot snapshot =
            SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(400, 2000));

    @TempDir
    private Path dir;

    private Path file = Path.of("");
    private Path data = Path.of("");

    @BeforeEach
    void save() throws IOException {
        file = dir.resolve("backup.snap");
        data = dir.resolve("data");
        Files.write(file, snapshot.bytes());
    }

    private Result restore(Path from, String listen, String... more) {
        List<String> words = new ArrayList<>(List.of("snapshot", "restore", from.toString()));
        words.addAll(List.of("--data-dir", data.toString(), "--id", "n9", "--listen", listen));
        words.addAll(List.of(more));
        return new Cli().run(words.toArray(String[]::new));
    }

    private Result restore(String... more) {
        return restore(file, "127.0.0.1:7009", more);
    }

    private List<String> createdFiles() throws IOException {
        try (Stream<Path> files = Files.exists(data) ? Files.list(data) : Stream.empty()) {
            return files.map(path -> path.getFileName().toString()).toList();
        }
    }

    @Test
    void newClusterHasTheStateOfTheFile() throws IOException {
        Result result = restore("--yes", "-o", "json");
        assertThat(result.exit()).as("%s", result).isZero();
        JsonObject json = result.json();
        assertThat(json.get("changed").getAsBoolean()).isTrue();
        assertThat(json.getAsJsonObject("parent").get("clusterId").getAsString())
                .isEqualTo(SampleCluster.ID);
        Opened opened = SampleCluster.open(data, "n9");
        try (DataDirectory storage = opened.storage()) {
            assertThat(storage.isFull()).isFalse();
            assertThat(opened.recovered().cluster())
                    .hasToString(json.get("clusterId").getAsString());
            assertThat(opened.recovered().self().disk())
                    .hasToString(json.get("diskId").getAsString());
            SnapshotPoint point =
                    Objects.requireNonNull(opened.recovered().snapshot()).point();
            assertThat(point.index()).isEqualTo(400);
            assertThat(point.configuration().members())
                    .containsExactly(new Member(opened.recovered().self(), "127.0.0.1:7009"));
            KeyValueStore saved =
                    (KeyValueStore) new SnapshotReader(new ByteArrayInputStream(snapshot.bytes()))
                            .load(new KeyValueStore());
            assertThat(opened.restore(new KeyValueStore()).digest())
                    .isEqualTo(saved.forNewCluster(
                                    json.get("startRevision").getAsLong()
                                            - json.get("revision").getAsLong(),
                                    RestoreRule.ofNewCluster(0))
                            .digest());
        }
    }

    @Test
    void acceptsOnlyEmptyUnlockedDirectory() throws IOException {
        Files.createDirectory(data);
        assertThat(restore("--yes").exit()).isZero();
        List<String> before = createdFiles();
        Result taken = restore("--yes");
        assertThat(taken.exit()).isEqualTo(6);
        assertThat(taken.err()).contains("is not empty: ", "identity");
        assertThat(createdFiles()).isEqualTo(before);
        data = dir.resolve("other");
        Files.createDirectory(data);
        try (DiskFiles running = DiskFiles.open(data, nanos -> {})) {
            assertThat(restore("--yes").exit()).isEqualTo(6);
            assertThat(running.list("")).containsExactly("lock");
        }
        Files.writeString(data.resolve("lock"), "x");
        assertThat(restore("--yes").exit()).isEqualTo(6);
        assertThat(data.resolve("lock")).hasContent("x");
        Files.writeString(data.resolve("lock"), "");
        Files.writeString(data.resolve("mine"), "x");
        assertThat(restore("--yes").exit()).isEqualTo(6);
        assertThat(data.resolve("mine")).hasContent("x");
    }

    @Test
    void damagedFileCreatesNoDirectory() throws IOException {
        for (int at = 0; at < snapshot.bytes().length; at += snapshot.bytes().length / 23) {
            byte[] damaged = snapshot.bytes().clone();
            damaged[at] ^= 4;
            Files.write(file, damaged);
            assertThat(restore("--yes").exit())
                    .as("exit code if byte %d is damaged", at)
                    .isEqualTo(9);
            assertThat(data).doesNotExist();
        }
        Files.write(file, Arrays.copyOf(snapshot.bytes(), snapshot.bytes().length - 1));
        assertThat(restore("--yes").exit()).isEqualTo(9);
        Files.delete(file);
        assertThat(restore("--yes").exit()).isEqualTo(7);
        assertThat(data).doesNotExist();
    }

    @Test
    void rejectsInvalidArguments() {
        assertThat(restore(file, "0.0.0.0:7001", "--yes").exit()).isEqualTo(2);
        assertThat(restore(file, "[::]:7001", "--yes").exit()).isEqualTo(2);
        assertThat(restore(file, "7001", "--yes").exit()).isEqualTo(2);
        assertThat(restore(file, "h:0", "--yes").exit()).isEqualTo(2);
        assertThat(restore("--yes", "--id", "-").exit()).isEqualTo(2);
        assertThat(new Cli().run("snapshot", "restore").exit()).isEqualTo(2);
        assertThat(data).doesNotExist();
    }

    @Test
    void eachRestoreStartsAtTheClock() {
        for (String option : List.of("-q", "--bump-revision=1_000_000_000_000")) {
            data = dir.resolve(option);
            long before = clock();
            assertThat(restore(option, "-y", "-o", "json")
                            .json()
                            .get("startRevision")
                            .getAsLong())
                    .isBetween(before, clock());
        }
    }

    private static long clock() {
        return StartRevision.of(0, 0, null, System.currentTimeMillis());
    }

    @Test
    void bumpMustBeInRangeAndNeedsADirectory() {
        for (String bump : List.of("-1", "999999999", "9007199254740992")) {
            Result refused = restore("--yes", "--bump-revision=" + bump);
            assertThat(refused.exit()).isEqualTo(2);
            assertThat(refused.err()).contains(bump + " is out of range");
        }
        assertThat(data).doesNotExist();
        String missing = dir.resolve("missing").toString();
        Result online = new Cli()
                .run("snapshot", "restore", missing, "--bump-revision=2000000000", "--prefix=a");
        assertThat(online.exit()).isEqualTo(2);
        assertThat(online.err()).contains("--bump-revision cannot be used with --prefix");
    }

    @Test
    void asksForConfirmation() {
        Result asked = restore();
        assertThat(asked.exit()).isEqualTo(2);
        assertThat(asked.err()).contains("cannot ask for confirmation without a terminal");
        Result dry = restore("--dry-run");
        assertThat(dry.exit()).isZero();
        assertThat(dry.out()).contains("n9 (127.0.0.1:7009) is the only voter of a new cluster");
        assertThat(data).doesNotExist();
    }
}
