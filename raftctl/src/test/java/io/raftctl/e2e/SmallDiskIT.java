package io.raftctl.e2e;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.raftd.cluster.TestHost;
import io.raftd.cluster.Volume;
import io.raftd.fixture.DaemonProcess;
import io.raftd.fixture.LiveNode;
import io.raftd.storage.file.DiskFiles;
import io.raftd.testing.FreePorts;
import io.raftd.testing.OwnThread;
import io.raftd.testing.Subprocess;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes many times the size of their disks to real nodes with default settings. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SmallDiskIT {
    private static final long MIB = 1 << 20;
    private static final int LARGE = 64 << 10;

    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    private final List<Volume> volumes = new ArrayList<>();
    private String library = "";

    @AfterEach
    void unmount() {
        cluster.close();
        volumes.forEach(Volume::close);
    }

    @Test
    void writesOutlastTheDisk() throws Exception {
        start(1, 1, 250);
        overwrite(25, LARGE, 500);
    }

    @Tag("gate")
    @ParameterizedTest
    @CsvSource({
        // nodes, disks, MiB of each disk, MiB of data, bytes of a value
        "3, 1, 250, 8, 65536",
        "1, 1, 250, 25, 1048576",
        "3, 3, 250, 25, 1048576",
        "1, 1, 250, 25, 1024",
        "1, 1, 800, 80, 65536",
        "3, 3, 250, 25, 4096"
    })
    void writesGoOnForTenTimesTheDisk(
            int nodes, int disks, int diskMib, int dataMib, int valueBytes) throws Exception {
        start(nodes, disks, diskMib);
        overwrite(dataMib, valueBytes, 10 * diskMib);
    }

    @Tag("gate")
    @ParameterizedTest
    @CsvSource({"archive, 330", "history, 240"})
    void ownFilesGiveWayWhenAnotherProgramFillsTheDisk(String files, int writtenMib)
            throws Exception {
        start(1, 1, 1500);
        overwrite(10, LARGE, writtenMib);
        // The archive gets its files only after a snapshot, which runs in the background.
        await().atMost(ProcessCluster.BOUND).until(() -> size(files) > 150 * MIB);

        cluster.get("n1").pause();
        volumes.get(0).fill();
        cluster.get("n1").resume();
        overwrite(10, LARGE, 1000);
        assertThat(size(files)).isLessThan(150 * MIB);
    }

    /** A log that took the space during the pause after the failure could never shrink again. */
    @Tag("gate")
    @Test
    void logLeavesTheSpaceThatComesBackToAFailedSnapshot() throws Exception {
        start(1, 1, 150);
        new NumberedKeys(cluster, "k/", (int) MIB).write(20);
        volumes.get(0).fill();
        assertThat(cluster.ctl("snapshot", "take").exit()).isNotZero();
        volumes.get(0).drain();
        for (int written = 0; written < 300; written += 20) {
            await().atMost(ProcessCluster.BOUND)
                    .untilAsserted(() -> new NumberedKeys(cluster, "k/", (int) MIB).write(20));
        }
    }

    @Tag("gate")
    @ParameterizedTest
    @CsvSource({
        // The disk fills when a folder has these MiB: before the transfer, and at each of its
        // steps.
        "snapshots, 0",
        "snapshots, 1",
        "snapshots, 25",
        "snapshots, 40",
        "history, 2",
        "history, 30"
    })
    void newMemberCatchesUpAfterItsDiskWasFull(String folder, int mib) throws Exception {
        TestHost.needsMounts();
        cluster.bootstrap(1, node -> node.setExtraOptions(List.of("--segment-size=1MiB")));
        NumberedKeys keys = new NumberedKeys(cluster, "k/", 3500);
        keys.write(12_000);
        cluster.look("snapshot", "take");
        await().atMost(ProcessCluster.BOUND)
                .until(() -> cluster.look("log", "stats").get("firstIndex").getAsLong() > 1);
        Volume volume = mount("disk", 400);
        place("n2", "disk");
        LiveNode joined = cluster.join("n2");

        CompletableFuture<?> addition = OwnThread.run(
                () -> cluster.inside("member", "add", "n2", joined.address(), "--learner"));
        await().atMost(ProcessCluster.BOUND)
                .pollInterval(1, TimeUnit.MILLISECONDS)
                .until(() -> bytesIn(joined.data().resolve(folder)) >= mib * MIB);
        // The node frees what it can, and the other program takes that too.
        await().during(Duration.ofSeconds(8)).until(() -> {
            volume.fill();
            return joined.isAlive();
        });
        new NumberedKeys(cluster, "later/", LARGE).write(10);
        volume.drain();

        cluster.awaitAll("caught-up=n2", "healthy");
        addition.join();
        assertThat(cluster.status("n2").get("snapshotIndex").getAsLong()).isGreaterThan(12_000);
        cluster.succeed("log", "verify", "--node", "n2");
    }

    private static long bytesIn(Path folder) {
        return Arrays.stream(requireNonNullElse(folder.toFile().listFiles(), new File[0]))
                .mapToLong(File::length)
                .sum();
    }

    @Tag("gate")
    @Test
    void nodeOutlivesTheLastInode() throws Exception {
        start(1, 1, 1500);
        Path disk = cluster.directory().resolve("disk0");
        await().atMost(ProcessCluster.BOUND).until(() -> Files.exists(disk.resolve("n1/commit")));
        volumes.get(0).remount("nr_inodes=100");
        assertThatIOException().isThrownBy(() -> {
            for (int i = 0; i < 100; i++) {
                Files.createFile(disk.resolve("other" + i));
            }
        });
        // A snapshot needs a new file.
        assertThat(cluster.ctl("snapshot", "take").exit()).isNotZero();
        volumes.get(0).remount("nr_inodes=1000");
        cluster.awaitHealthy();
        cluster.look("kv", "put", "k", "v");
    }

    @Tag("gate")
    @Test
    void writesOutlastAQuotaThatStatfsHides() throws Exception {
        library = Shims.compile("hidden-quota", cluster.directory());
        start(1, 1, 250);
        NumberedKeys keys = new NumberedKeys(cluster, "k/", LARGE);
        for (int written = 0; written < 750; written += 5) {
            await().atMost(ProcessCluster.BOUND)
                    .untilAsserted(() -> new NumberedKeys(cluster, "k/", LARGE).write(80));
        }
        keys.write(80);
        keys.check();
    }

    @Tag("gate")
    @Test
    void fullSecondDiskIsNoQuota() throws Exception {
        TestHost.needsMounts();
        Path data = cluster.directory().resolve("data");
        volumes.add(Volume.tmpfs(data.resolve("snapshots"), MIB));
        try (DiskFiles files = DiskFiles.open(data, ns -> {})) {
            files.create("snapshots/large");
            assertThatIOException()
                    .isThrownBy(
                            () -> files.write("snapshots/large", 0, ByteBuffer.allocate(2 << 20)));
            assertThat(files.freeBytes()).isGreaterThan(16 * MIB);
            assertThat(files.freeBytes("log")).isGreaterThan(16 * MIB);
            assertThat(files.freeBytes("snapshots")).isLessThan(MIB);
        }
    }

    /** Another program takes each block as soon as it is free. */
    @Tag("gate")
    @Test
    void directoryOpensAgainWithoutFreeSpace() throws Exception {
        TestHost.needsMounts();
        Path disk = cluster.directory().resolve("disk");
        volumes.add(Volume.tmpfs(disk, MIB));
        DiskFiles.open(disk.resolve("data"), ns -> {}).close();
        Volume volume = volumes.get(0);
        volume.fill();
        CompletableFuture<Void> opening =
                OwnThread.run(() -> assertThatNoException().isThrownBy(() -> {
                    for (int i = 0; i < 10_000; i++) {
                        DiskFiles.open(disk.resolve("data"), ns -> {}).close();
                    }
                }));
        try (OutputStream other = Files.newOutputStream(disk.resolve("other"))) {
            while (!opening.isDone()) {
                assertThatIOException().isThrownBy(() -> other.write(0));
            }
        }
        opening.join();
    }

    @Tag("gate")
    @Test
    void firstStartOnAFullDiskAsksForSpace() throws Exception {
        TestHost.needsMounts();
        Path disk = cluster.directory().resolve("disk");
        volumes.add(Volume.tmpfs(disk, MIB));
        volumes.get(0).fill();
        String address = "127.0.0.1:" + FreePorts.one();
        String[] arguments = {
            "--id=n1", "--listen=" + address, "--bootstrap=n1=" + address, "--data=" + disk + "/n1"
        };
        try (DaemonProcess node = new DaemonProcess(cluster.directory(), "n1", arguments)) {
            assertThat(node.exitCode()).isEqualTo(69);
            assertThat(node.err()).contains("free some space");
        }
    }

    @Tag("gate")
    @Test
    void recoveryWithoutSpaceForTheLogOfAnotherDiskChangesNothing() throws Exception {
        start(2, 2, 100);
        cluster.nodes().forEach(id -> cluster.get(id).stop());
        Path data = cluster.get("n1").data();
        Path log = cluster.directory().resolve("log");
        Subprocess.of("mv", data + "/log", log.toString()).succeed();
        Files.createSymbolicLink(data.resolve("log"), log);
        Path survey = Files.writeString(
                cluster.directory().resolve("survey"),
                cluster.succeed("recover", "survey", "--data-dir=" + data).out());
        String plan = cluster.directory().resolve("plan").toString();
        cluster.succeed("recover", "plan", survey.toString(), "--plan", plan);
        volumes.get(0).fill();
        assertThat(cluster.ctl("recover", "apply", plan, "--data-dir=" + data, "--yes")
                        .err())
                .contains("of old data that is on other disks");
        assertThat(data.resolve("hardstate")).exists();
    }

    private long size(String files) {
        JsonObject disk = cluster.look("log", "stats").getAsJsonObject("disk");
        return disk.getAsJsonObject(files).get("sizeBytes").getAsLong();
    }

    private void start(int nodes, int disks, int diskMib) throws Exception {
        TestHost.needsMounts();
        for (int i = 0; i < nodes; i++) {
            if (i < disks) {
                mount("disk" + i, diskMib);
            }
            place("n" + (i + 1), "disk" + i % disks);
        }
        cluster.bootstrap(nodes, node -> node.setVariable("LD_PRELOAD", library));
        cluster.awaitHealthy();
    }

    private Volume mount(String disk, int mib) throws IOException {
        volumes.add(Volume.tmpfs(cluster.directory().resolve(disk), mib * MIB));
        return volumes.getLast();
    }

    /** Puts the data directory of a node on a disk. */
    private void place(String id, String disk) throws IOException {
        Files.createSymbolicLink(
                Files.createDirectories(cluster.directory(id)).resolve("data"),
                Files.createDirectory(cluster.directory().resolve(disk).resolve(id)));
    }

    /** Overwrites the same keys as fast as it can, and watches the cluster's health meanwhile. */
    private void overwrite(int dataMib, int valueBytes, int totalMib) {
        CompletableFuture<Void> load = OwnThread.run(() -> {
            for (int written = dataMib; written <= totalMib; written += dataMib) {
                NumberedKeys keys = new NumberedKeys(cluster, "k/", valueBytes);
                keys.write((int) (dataMib * MIB / valueBytes));
                if (written + dataMib > totalMib) {
                    keys.check();
                }
            }
        });
        await().forever().pollInterval(500, TimeUnit.MILLISECONDS).until(() -> {
            // No small disk holds a minute of such changes, so history_short would be true.
            assertThat(cluster.inside("health", "-o", "json").out())
                    .doesNotContainIgnoringCase("\"low_disk", "\"alarm", "no_space");
            return load.isDone();
        });
        load.join();
        for (String id : cluster.nodes()) {
            assertThat(cluster.get(id).isAlive()).as(id).isTrue();
            assertThat(cluster.get(id).stderr())
                    .doesNotContain("no disk space", "cannot take a snapshot");
        }
    }
}
