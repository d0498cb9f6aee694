package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.fixture.DaemonProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives each node of a test cluster its own file system, to simulate power losses and full disks.
 * Create the volumes before starting the nodes.
 */
final class Volumes implements AutoCloseable {
    private static final Duration BOUND = Duration.ofSeconds(30);

    private final List<Volume> volumes = new ArrayList<>();

    private interface VolumeFactory {
        Volume at(Path mountPoint) throws IOException, InterruptedException;
    }

    private Volumes(Path directory, int nodes, VolumeFactory factory)
            throws IOException, InterruptedException {
        try {
            for (int i = 1; i <= nodes; i++) {
                volumes.add(factory.at(directory.resolve("n" + i)));
            }
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Mounts ext4 volumes, which keep fsynced data across {@link #losePower}. */
    static Volumes ext4(Path directory, int nodes) throws IOException, InterruptedException {
        return new Volumes(directory, nodes, Volume::ext4);
    }

    /** Mounts tmpfs volumes of the given size. */
    static Volumes tmpfs(Path directory, int nodes, long bytes)
            throws IOException, InterruptedException {
        return new Volumes(directory, nodes, at -> Volume.tmpfs(at, bytes));
    }

    /**
     * Simulates a power loss on all nodes at once. Returns after all their processes have exited.
     */
    void losePower(RelayedCluster cluster) throws IOException, InterruptedException {
        cluster.nodes().forEach(node -> cluster.get(node).pause());
        cluster.nodes().forEach(node -> awaitStopped(cluster.get(node).process()));
        volumes.forEach(Volume::freeze);
        cluster.nodes().forEach(cluster::killAndVerify);
        for (Volume volume : volumes) {
            volume.revert();
        }
    }

    /** Waits until all threads have stopped, so that no system call is in progress. */
    private static void awaitStopped(DaemonProcess daemon) {
        Path tasks = Path.of("/proc", Long.toString(daemon.pid()), "task");
        await().atMost(BOUND).until(() -> {
            try (Stream<Path> threads = Files.list(tasks)) {
                return threads.allMatch(Volumes::isStopped);
            }
        });
    }

    private static boolean isStopped(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            char state = stat.charAt(stat.lastIndexOf(')') + 2);
            return state == 'T' || state == 't';
        } catch (IOException gone) {
            return true;
        }
    }

    /** Fills every volume. */
    void fill() throws IOException {
        for (Volume volume : volumes) {
            volume.fill();
        }
    }

    /** Frees the space that {@link #fill} took. */
    void drain() throws IOException {
        for (Volume volume : volumes) {
            volume.drain();
        }
    }

    /** Unmounts every volume. If an unmount fails, the remaining volumes are still unmounted. */
    @Override
    public void close() {
        List<Throwable> failures = new ArrayList<>();
        for (Volume volume : volumes) {
            try {
                volume.close();
            } catch (RuntimeException | Error e) {
                failures.add(e);
            }
        }
        assertThat(failures).isEmpty();
    }
}
