package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.testing.Ended;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Goes back in time with real nodes, whose small segments make them compact their logs. */
class PointInTimeIT {
    /** More than the 10,000 entries that a node keeps behind a snapshot. */
    private static final int WRITES = TestRun.scaled(12_000);

    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster("--segment-size", "64KiB");

    @TempDir
    Path temp;

    private String file(String name) {
        return temp.resolve(name).toString();
    }

    private JsonObject save(String name, String... options) {
        return cluster.look(Stream.concat(
                        Stream.of("snapshot", "save", file(name), "--overwrite"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    @Tag("smoke")
    @Test
    void threeCommandsUndoAWrongDeletion() throws IOException {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        NumberedKeys app = new NumberedKeys(cluster, "app/", 20);
        app.write(1000);
        cluster.inside("snapshot", "take");
        NumberedKeys other = new NumberedKeys(cluster, "other/", 20);
        other.write(WRITES);
        cluster.inside("kv", "del", "--prefix", "app/", "--yes");
        other.write(WRITES);
        cluster.inside("snapshot", "take");

        JsonObject deletion = cluster.look(
                        "log", "show", "--since", "1h", "--key", "app/", "--last", "1")
                .getAsJsonArray("entries")
                .get(0)
                .getAsJsonObject();
        long index = deletion.get("index").getAsLong();
        assertThat(index)
                .as("compacted")
                .isLessThan(cluster.look("log", "stats").get("firstIndex").getAsLong());
        save("before.snap", "--before", Long.toString(index));
        JsonObject restored = cluster.look(
                "snapshot", "restore", file("before.snap"), "--prefix", "app/", "--yes");

        assertThat(restored.get("created").getAsLong()).isEqualTo(1000);
        assertThat(restored.get("atomic").getAsBoolean()).isFalse();
        app.check();
        other.check();
        assertThat(cluster.inside("events", "--type", "restored").out())
                .contains("a prefix as of index " + (index - 1));

        cluster.get("n1").stop();
        String data = cluster.get("n1").data().toString();
        assertThat(cluster.inside(
                                "log",
                                "show",
                                "--data-dir",
                                data,
                                "--prefix",
                                "app/",
                                "--from",
                                "" + index)
                        .out())
                .containsPattern("(?m)^" + index + " .* n1 .*del app/");
        assertThat(cluster.inside(
                                "log", "show", "--data-dir", data, "--from", "" + (index + WRITES))
                        .out())
                .as("the leader, whose election is in the archive")
                .containsPattern(" n1 .*put other/");
        JsonObject stopped =
                save("stopped.snap", "--data-dir", data, "--before", Long.toString(index));
        assertThat(stopped.get("checksum"))
                .isEqualTo(
                        cluster.look("snapshot", "inspect", file("before.snap")).get("checksum"));

        checkThatVerifyCoversTheArchive(Path.of(data));
    }

    /** Flips a bit of each kind of file in turn, under the running node and the stopped one. */
    private void checkThatVerifyCoversTheArchive(Path data) throws IOException {
        Path archive = data.resolve("archive");
        Path segment = archive.resolve(DirectoryLayout.names(archive).get(0));
        byte[] intact = flip(segment);
        assertDamage(cluster.ctl("log", "verify", "--data-dir", data.toString()), segment);
        cluster.get("n1").start();
        cluster.awaitHealthy();
        assertDamage(cluster.ctl("log", "verify"), segment);
        Files.write(segment, intact);
        cluster.inside("log", "verify");

        Path snapshots = data.resolve("snapshots");
        Path snapshot = snapshots.resolve(DirectoryLayout.names(snapshots).get(0));
        flip(snapshot);
        assertDamage(cluster.ctl("log", "verify"), snapshot);
        cluster.inside("snapshot", "take", "n1");
        cluster.inside("log", "verify");
    }

    private static byte[] flip(Path file) throws IOException {
        byte[] intact = Files.readAllBytes(file);
        byte[] damaged = intact.clone();
        damaged[10_000] ^= 1;
        Files.write(file, damaged);
        return intact;
    }

    private static void assertDamage(Ended verify, Path file) {
        assertThat(verify.exit()).as(verify.err()).isEqualTo(9);
        assertThat(verify.err()).contains(file.getFileName().toString()).doesNotContain("rebuild");
    }

    @Test
    void forcedInstallKeepsTheArchiveOfANodeWhoseStateIsRight() throws IOException {
        cluster.bootstrap(2);
        cluster.awaitHealthy();
        String follower = cluster.othersThan(cluster.awaitLeader()).get(0);
        cluster.inside("kv", "put", "k", "old");
        cluster.inside("snapshot", "take", follower);
        cluster.inside("kv", "put", "k", "new");

        cluster.inside("snapshot", "install", follower, "--force");

        assertThat(DirectoryLayout.names(cluster.get(follower).data().resolve("archive")))
                .noneMatch(name -> name.endsWith(".installed"));
    }

    @Test
    void aReplayedBackupIsTheFileThatTheClusterHadThere() throws IOException {
        cluster.bootstrap(3);
        cluster.awaitHealthy();
        Random random = new Random(40);
        NumberedKeys keys = new NumberedKeys(cluster, "k/", 300);
        List<JsonObject> moments = new ArrayList<>();
        for (int round = 0; round < 6; round++) {
            keys.write(1 + random.nextInt(300));
            cluster.inside("kv", "incr", "counter");
            if (round >= 2) {
                cluster.inside("kv", "put", "expiring/" + round, "v", "--ttl", "1h");
            }
            // Only the snapshots of n1 are made at these moments. n2 and n3 must replay.
            moments.add(save("then.snap", "--node", "n1"));
            if (round == 3) {
                keys.write(10);
                cluster.inside("snapshot", "take", "--all");
            }
        }
        cluster.inside("kv", "put", "later", "v");
        cluster.awaitAll("applied=" + cluster.status().get("commitIndex").getAsLong());
        cluster.inside("snapshot", "take", "n3");
        cluster.get("n3").kill();
        String stopped = cluster.get("n3").data().toString();
        for (JsonObject then : moments) {
            String before = Long.toString(then.get("index").getAsLong() + 1);
            assertThat(save("a.snap", "--before", before, "--node", "n2").get("checksum"))
                    .isEqualTo(then.get("checksum"));
            assertThat(save("b.snap", "--before", before, "--data-dir", stopped).get("checksum"))
                    .isEqualTo(then.get("checksum"));
        }
        JsonObject third = moments.get(2);
        assertThat(save("at.snap", "--at", third.get("createdAt").getAsString()).get("createdAt"))
                .isEqualTo(third.get("createdAt"));

        Ended early = cluster.ctl("snapshot", "save", file("early.snap"), "--at", "-1d");
        assertThat(early.exit()).isEqualTo(7);
        assertThat(early.err()).contains("no longer available", "--before 2");
        assertThat(temp.resolve("early.snap")).doesNotExist();

        cluster.get("n2").kill();
        assertThat(save("stale.snap", "--stale").get("keys").getAsLong())
                .isGreaterThan(third.get("keys").getAsLong());
    }

    @Test
    void aPrefixRestoreTouchesOnlyKeysWithThePrefix() throws IOException {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        for (String key : List.of("a", "app/changed", "app/deleted", "app/held", "app/same", "b")) {
            cluster.inside("kv", "put", key, "old");
        }
        cluster.inside("kv", "put", "app/token", "old", "--ttl", "1h");
        cluster.inside("kv", "put", "token", "old", "--ttl", "1h");
        Path backups = Files.createDirectory(temp.resolve("backups"));
        cluster.inside("snapshot", "save", backups.toString());
        for (String key : List.of("a", "app/added", "app/changed", "app/zz", "b")) {
            cluster.inside("kv", "put", key, "new");
        }
        for (String key : List.of("app/deleted", "app/token", "token")) {
            cluster.inside("kv", "del", key);
        }
        cluster.inside("kv", "put", "app/held", "new", "--ttl", "1h");
        cluster.inside("kv", "put", "app/lock", "new", "--ttl", "1h");
        Files.setLastModifiedTime(
                Files.writeString(backups.resolve("z.snap"), "damaged"), FileTime.fromMillis(1));
        String[] restore = {"snapshot", "restore", backups + "/", "--prefix", "app/", "--yes"};

        assertThat(cluster.inside(
                                "snapshot",
                                "restore",
                                backups + "/",
                                "--prefix",
                                "app/",
                                "--dry-run")
                        .out())
                .contains(
                        "Now    6 keys",
                        "After  6 keys",
                        "2 created, 2 replaced, 2 deleted, in one atomic write",
                        "that a client may still be using): 1 key ('app/lock')");
        JsonObject restored = cluster.look(restore);
        assertThat(restored.get("skippedKeys").getAsLong()).isZero();
        assertThat(restored.get("kept").toString()).contains("app/lock").doesNotContain("app/held");
        assertThat(cluster.look("kv", "scan").getAsJsonArray("items"))
                .extracting(item -> item.getAsJsonObject().get("key").getAsString() + "="
                        + item.getAsJsonObject().get("value").getAsString())
                .containsExactly(
                        "a=new",
                        "app/changed=old",
                        "app/deleted=old",
                        "app/held=old",
                        "app/lock=new",
                        "app/same=old",
                        "app/token=old",
                        "b=new");
        assertThat(cluster.inside(restore).out()).isEqualTo("unchanged\n");
        assertThat(cluster.inside(restore).err()).contains("'app/lock'");

        Ended listed = cluster.ctl("snapshot", "list", backups + "/");
        assertThat(listed.exit()).isEqualTo(9);
        assertThat(listed.out())
                .containsPattern("z.snap .* damaged")
                .containsPattern("raftd-.* 8 ");

        cluster.inside("snapshot", "restore", backups.toString(), "--yes");
        assertThat(cluster.inside("events", "--type", "restored").out())
                .contains("a prefix", "all keys");
    }
}
