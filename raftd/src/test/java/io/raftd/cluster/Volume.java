package io.raftd.cluster;

import static org.awaitility.Awaitility.await;

import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * A small file system for testing disk faults. It stays mounted until {@link #close}.
 *
 * <p>To simulate a power loss, an ext4 volume copies its image file while mounted, and then reverts
 * to the copy. The copy lacks all data that was only in the page cache.
 */
public final class Volume implements AutoCloseable {
    private static final String BYTES = "32M";

    /** A long commit interval keeps ext4 from flushing on its own during a test. */
    private static final String OPTIONS = "loop,commit=600";

    private static final int BLOCK = 64 << 10;

    private static final Duration BOUND = Duration.ofSeconds(20);

    private final Path mountPoint;
    private final Path image;
    private final Path copy;
    private boolean mounted;

    private Volume(Path mountPoint) throws IOException {
        this.mountPoint = Files.createDirectories(mountPoint);
        image = mountPoint.resolveSibling(mountPoint.getFileName() + ".image");
        copy = mountPoint.resolveSibling(mountPoint.getFileName() + ".copy");
    }

    /** Creates and mounts an empty ext4 image. */
    static Volume ext4(Path mountPoint) throws IOException {
        Volume volume = new Volume(mountPoint);
        Subprocess.of("truncate", "-s", BYTES, volume.image.toString()).succeed();
        Subprocess.of("mkfs.ext4", "-q", "-F", volume.image.toString()).succeed();
        volume.mountImage();
        return volume;
    }

    /** Mounts a tmpfs of the given size. */
    public static Volume tmpfs(Path mountPoint, long bytes) throws IOException {
        Volume volume = new Volume(mountPoint);
        volume.mount("-t", "tmpfs", "-o", "size=" + bytes, "tmpfs");
        return volume;
    }

    /** Changes the options of the mount, such as the number of inodes of a tmpfs. */
    public void remount(String options) {
        Subprocess.of("mount", "-o", "remount," + options, mountPoint.toString())
                .succeed();
    }

    private void mountImage() {
        mount("-t", "ext4", "-o", OPTIONS, image.toString());
    }

    private void mount(String kind, String type, String dashO, String options, String what) {
        Subprocess.of("mount", kind, type, dashO, options, what, mountPoint.toString())
                .succeed();
        mounted = true;
    }

    /** Copies the image in its current state. No process may be writing to the volume. */
    void freeze() {
        await().atMost(BOUND).until(() -> {
            String before = written();
            Files.copy(image, copy, StandardCopyOption.REPLACE_EXISTING);
            return written().equals(before);
        });
    }

    /** Returns the device's I/O counters, which stay unchanged while the device is idle. */
    private String written() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/self/mounts"))) {
            String[] words = line.split(" ", 3);
            if (words[1].equals(mountPoint.toString())) {
                Path device = Path.of("/sys/block").resolve(Path.of(words[0]).getFileName());
                return Files.readString(device.resolve("stat"));
            }
        }
        throw new IllegalStateException("nothing is mounted on " + mountPoint);
    }

    /** Remounts the volume from the copy made by {@link #freeze}. The volume must not be in use. */
    void revert() throws IOException {
        unmount();
        Files.move(copy, image, StandardCopyOption.REPLACE_EXISTING);
        mountImage();
    }

    /** Fills all free space with a file. Concurrent writers may get some of the space first. */
    public void fill() throws IOException {
        FileStore store = Files.getFileStore(mountPoint);
        try (OutputStream file = Files.newOutputStream(
                filler(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long space = store.getUsableSpace(); space > 0; space = store.getUsableSpace()) {
                file.write(new byte[(int) Math.min(space, BLOCK)]);
            }
        } catch (IOException e) {
            if (store.getUsableSpace() >= BLOCK) {
                throw e;
            }
        }
    }

    /** Frees the space that {@link #fill} took. */
    public void drain() throws IOException {
        Files.delete(filler());
    }

    /** Changes the size of a tmpfs. */
    public void resize(long bytes) {
        Subprocess.of("mount", "-o", "remount,size=" + bytes, mountPoint.toString())
                .succeed();
    }

    private Path filler() {
        return mountPoint.resolve("filler");
    }

    private void unmount() {
        Subprocess.of("umount", mountPoint.toString()).succeed();
        mounted = false;
    }

    /** Unmounts the volume. The image file is kept for debugging. */
    @Override
    public void close() {
        if (mounted) {
            unmount();
        }
    }
}
