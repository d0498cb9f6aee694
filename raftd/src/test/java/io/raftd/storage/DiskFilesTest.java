package io.raftd.storage;

import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.Files.newDirectoryStream;
import static java.nio.file.Files.readSymbolicLink;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.acceptance.Case;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Snapshot;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.file.OwnerOnly;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.DirectoryStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@link DiskFiles} on a real file system: file operations, fsyncs, locks and permissions.
 */
@Tag("slow")
class DiskFilesTest {
    @TempDir
    private Path temp;

    private final List<Long> fsyncs = new ArrayList<>();

    private DiskFiles open(Path directory) throws IOException {
        return DiskFiles.openForNode(directory, fsyncs::add);
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    private static String read(DataFiles files, String name, long position, int size)
            throws IOException {
        ByteBuffer into = ByteBuffer.allocate(size);
        int n = files.read(name, position, into);
        assertThat(n).isEqualTo(into.position());
        return new String(into.array(), 0, n, UTF_8);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void limitsNumberOfOpenFiles() throws IOException {
        try (DiskFiles files = open(temp)) {
            for (int i = 0; i < 100; i++) {
                files.create("f" + i);
                files.write("f" + i, 0, bytes("x"));
                files.fsync("f" + i);
            }
            for (int i = 0; i < 100; i++) {
                assertThat(read(files, "f" + i, 0, 1)).isEqualTo("x");
            }
            assertThat(openFilesBelow(temp)).isBetween(1L, 20L);
        }
        assertThat(openFilesBelow(temp)).isZero();
    }

    private static long openFilesBelow(Path directory) throws IOException {
        Path real = directory.toRealPath();
        long count = 0;
        try (DirectoryStream<Path> descriptors = newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors) {
                count += isBelow(descriptor, real) ? 1 : 0;
            }
        }
        return count;
    }

    private static boolean isBelow(Path descriptor, Path directory) throws IOException {
        try {
            return readSymbolicLink(descriptor).startsWith(directory);
        } catch (NoSuchFileException e) {
            return false; // another thread closed the descriptor after the listing
        }
    }

    @Test
    void performsBasicFileAndDirectoryOperations() throws IOException {
        try (DiskFiles files = open(temp.resolve("a/b"))) {
            assertThat(files.list("log")).isEmpty();
            files.createDirectory("log");
            files.createDirectory("log");
            files.fsyncDirectory("");
            files.create("log/x");
            files.write("log/x", 0, bytes("hello"));
            files.write("log/x", 8, bytes("there"));
            files.fsync("log/x");
            assertThat(files.size("log/x")).isEqualTo(13);
            assertThat(read(files, "log/x", 0, 20)).isEqualTo("hello\0\0\0there");
            assertThat(read(files, "log/x", 13, 5)).isEmpty();
            assertThat(read(files, "log/x", 99, 5)).isEmpty();
            files.truncate("log/x", 4);
            assertThat(read(files, "log/x", 0, 9)).isEqualTo("hell");
            files.create("log/y");
            files.rename("log/x", "log/y");
            files.fsyncDirectory("log");
            assertThat(files.list("log")).containsExactly("y");
            assertThat(files.list("")).containsExactly("lock", "log");
            assertThat(read(files, "log/y", 0, 9)).isEqualTo("hell");
            files.create("log/y");
            assertThat(files.size("log/y")).isZero();
            files.delete("log/y");
            assertThat(files.list("log")).isEmpty();
            assertThat(files.freeBytes()).isPositive();
            assertThat(fsyncs).hasSize(1).allMatch(ns -> ns > 0);
        }
    }

    /** Uses Java Flight Recorder to observe the fsync system calls. */
    @Case("S40")
    @Test
    void everyFsyncReachesTheKernel() throws IOException {
        Path root = temp.toRealPath();
        Path recorded = root.resolve("fsyncs.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            try (DiskFiles files = open(root.resolve("data"))) {
                files.create("x");
                files.write("x", 0, bytes("hello"));
                files.fsync("x");
                files.write("x", 0, bytes("there"));
                files.fsync("x");
                files.truncate("x", 1);
                files.fsync("x");
                files.write("x", 1, bytes("ab"));
                files.fsync("x");
                files.fsyncDirectory("");
            }
            recording.stop();
            recording.dump(recorded);
        }
        assertThat(RecordingFile.readAllEvents(recorded).stream()
                        .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                        .filter(e -> Path.of(e.getString("path")).startsWith(root))
                        .map(e -> "%s, its size too: %s"
                                .formatted(
                                        root.relativize(Path.of(e.getString("path"))),
                                        e.getBoolean("metaData"))))
                .containsExactly(
                        ", its size too: true",
                        "data/x, its size too: true",
                        "data/x, its size too: false",
                        "data/x, its size too: true",
                        "data/x, its size too: true",
                        "data, its size too: true");
    }

    @Test
    void operationsOnMissingFilesThrow() throws IOException {
        try (DiskFiles files = open(temp)) {
            assertThatThrownBy(() -> files.size("x")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> files.read("x", 0, ByteBuffer.allocate(1)))
                    .isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> files.write("x", 0, bytes("a")))
                    .isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> files.fsync("x")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> files.delete("x")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> files.rename("x", "y"))
                    .isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> files.create("d/x")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> files.fsyncDirectory("d"))
                    .isInstanceOf(NoSuchFileException.class);
            assertThat(files.list("")).containsExactly("lock");
        }
    }

    @Test
    void reopensEvictedFiles() throws IOException {
        try (DiskFiles files = open(temp)) {
            for (int i = 0; i < 200; i++) {
                files.create("f" + i);
                files.write("f" + i, 0, bytes("content " + i));
                if (i % 2 == 0) {
                    files.fsync("f" + i);
                }
            }
            for (int i = 0; i < 200; i++) {
                assertThat(read(files, "f" + i, 0, 20)).isEqualTo("content " + i);
            }
        }
    }

    @Test
    void lockRejectsSecondOpen() throws IOException {
        Path link = java.nio.file.Files.createSymbolicLink(temp.resolve("link"), temp);
        try (DiskFiles files = open(temp)) {
            assertThat(files.list("")).isNotEmpty();
            for (Path path : List.of(temp, link, temp.resolve("../" + temp.getFileName()))) {
                StorageFailure failure =
                        catchThrowableOfType(StorageFailure.class, () -> open(path));
                assertThat(failure.kind()).isEqualTo(Kind.IN_USE);
                assertThat(failure).hasMessageContaining("this process uses ");
            }
            assertThatThrownBy(() -> DiskFiles.openToRead(temp)).isInstanceOf(StorageFailure.class);
            assertThat(fromAnotherProcess())
                    .contains("IN_USE")
                    .contains("raftd (process " + pid() + ") uses ");
        }
        assertThat(fromAnotherProcess()).isEqualTo("opened");
        open(temp).close();
    }

    /** People tend to delete the lock file when they see a lock error. */
    @Test
    void staysLockedAfterLockFileIsDeleted() throws IOException {
        try (DiskFiles files = open(temp)) {
            files.delete(DiskFiles.LOCK);
            assertThat(fromAnotherProcess())
                    .contains("IN_USE")
                    .contains("raftd (process " + pid() + ") uses ");
            java.nio.file.Files.delete(temp.resolve(DiskFiles.LOCK));
            assertThat(fromAnotherProcess()).contains("IN_USE");
        }
        assertThat(fromAnotherProcess()).isEqualTo("opened");
    }

    /** This version of raftd locks two files. Older versions lock only {@link DiskFiles#LOCK}. */
    @Test
    void respectsLockOfEarlierRelease() throws IOException {
        try (FileChannel earlier = FileChannel.open(temp.resolve(DiskFiles.LOCK), CREATE, WRITE);
                FileLock held = earlier.lock()) {
            assertThat(held.isValid()).isTrue();
            assertThat(fromAnotherProcess()).contains("IN_USE");
        }
    }

    @Test
    void restrictsPermissionsToOwner() throws IOException {
        Path data = temp.resolve("a/data");
        try (DiskFiles files = open(data)) {
            files.createDirectory("log");
            files.create("log/x");
            files.create("identity");
        }
        assertThat(permissions(data, data.resolve("log"))).containsOnly("rwx------");
        assertThat(permissions(
                        data.resolve("log/x"), data.resolve("identity"), data.resolve("lock")))
                .containsOnly("rw-------");

        List<Path> own = List.of(data, data.resolve("log"), data.resolve("log/x"));
        Path lostAndFound = java.nio.file.Files.createDirectory(data.resolve("lost+found"));
        for (Path path : List.of(data, data.resolve("log"), data.resolve("log/x"), lostAndFound)) {
            java.nio.file.Files.setPosixFilePermissions(
                    path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        assertThat(OwnerOnly.tighten(data)).isEmpty();
        assertThat(permissions(own.toArray(Path[]::new))).containsOnly("rwx------");
        assertThat(permissions(lostAndFound)).containsOnly("rwxr-xr-x");
    }

    /** The log directory contains lost+found if it is a mount point. NFS creates hidden files. */
    @Test
    void ignoresHiddenFilesAndLostAndFound() throws IOException {
        for (String directory : List.of("", "log", "snapshots")) {
            Path path = temp.resolve(directory);
            java.nio.file.Files.createDirectories(path.resolve("lost+found"));
            java.nio.file.Files.createFile(path.resolve(".nfs0001"));
        }
        assertThat(DirectoryLayout.foreign(temp)).isEmpty();
        try (DiskFiles files = open(temp)) {
            Opened opened =
                    DataDirectories.open(files, "n1", TestDirectory.SMALL, TestRecords.ids(1));
            opened.storage().form(CLUSTER, GENESIS);
        }
        assertThat(temp.resolve("log/lost+found")).exists();
    }

    private static List<String> permissions(Path... paths) throws IOException {
        List<String> permissions = new ArrayList<>();
        for (Path path : paths) {
            permissions.add(PosixFilePermissions.toString(
                    java.nio.file.Files.getPosixFilePermissions(path)));
        }
        return permissions;
    }

    private static long pid() {
        return ProcessHandle.current().pid();
    }

    private String fromAnotherProcess() {
        return Subprocess.of(Subprocess.java(Opener.class))
                .with(temp.toString())
                .errors(Redirect.INHERIT)
                .run()
                .out()
                .strip();
    }

    /** Opens a directory in a separate process and prints the outcome. */
    static final class Opener {
        private Opener() {}

        public static void main(String[] args) throws IOException {
            try (DiskFiles files = DiskFiles.open(Path.of(args[0]), ns -> {})) {
                System.out.println(files.list("").isEmpty() ? "nothing" : "opened");
            } catch (StorageFailure e) {
                System.out.println(e.kind() + " " + e.getMessage());
            }
        }
    }

    @Test
    void instanceForAnotherThreadSharesLock() throws IOException {
        DiskFiles files = open(temp);
        DataFiles other = files.forAnotherThread();
        files.createDirectory("snapshots");
        other.create("snapshots/x");
        other.write("snapshots/x", 0, bytes("hello"));
        other.fsync("snapshots/x");
        other.rename("snapshots/x", "snapshots/y");
        other.fsyncDirectory("snapshots");
        assertThat(files.list("snapshots")).containsExactly("y");
        assertThat(read(files, "snapshots/y", 0, 9)).isEqualTo("hello");
        assertThat(fsyncs).isEmpty();
        other.close();
        assertThat(catchThrowableOfType(StorageFailure.class, () -> open(temp)).kind())
                .isEqualTo(Kind.IN_USE);
        assertThat(fromAnotherProcess()).contains("IN_USE");
        files.close();
        open(temp).close();
    }

    @Test
    void readOnlyOpenChangesNothing() throws IOException {
        java.nio.file.Files.writeString(temp.resolve("x"), "abc");
        try (DiskFiles files = DiskFiles.openToRead(temp)) {
            assertThat(read(files, "x", 1, 9)).isEqualTo("bc");
            assertThat(files.list("")).containsExactly("x");
            assertThatThrownBy(() -> files.write("x", 0, bytes("y")))
                    .isInstanceOf(NonWritableChannelException.class);
        }
        assertThatThrownBy(() -> DiskFiles.openToRead(temp.resolve("none")))
                .isInstanceOf(NoSuchFileException.class);
        java.nio.file.Files.writeString(temp.resolve("file"), "abc");
        assertThatThrownBy(() -> open(temp.resolve("file"))).isInstanceOf(IOException.class);
    }

    /**
     * Interrupting a thread closes the file channel. The storage treats that like any other I/O
     * failure.
     */
    @Test
    void interruptFailsStoragePermanently() throws IOException {
        DiskFiles files = open(temp);
        DataDirectory storage = DataDirectories.open(
                        files, "n1", TestDirectory.SMALL, TestRecords.ids(1))
                .storage();
        storage.form(CLUSTER, GENESIS);
        Thread.currentThread().interrupt();
        StorageFailure failure = catchThrowableOfType(
                StorageFailure.class,
                () -> storage.persist(TestRecords.write(new HardState(1, null), List.of())));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(failure.kind()).isEqualTo(Kind.FAILED);
        assertThatThrownBy(storage::idle).isSameAs(failure);
        storage.close();
    }

    @Test
    void logSurvivesRestartsOnRealDisk() throws IOException {
        List<Entry> log = new ArrayList<>(List.of(GENESIS));
        try (DataDirectory storage = directory().storage()) {
            storage.form(CLUSTER, GENESIS);
            storage.persist(TestRecords.write(new HardState(1, null), List.of()));
        }
        for (int round = 0; round < 3; round++) {
            Opened opened = directory();
            assertThat(opened.notes()).isEmpty();
            try (DataDirectory storage = opened.storage()) {
                assertThat(storage.read(1, Integer.MAX_VALUE)).isEqualTo(log);
                log.subList(Math.max(1, log.size() - 4), log.size()).clear();
                List<Entry> more = TestRecords.entries(TestRecords.last(log), 1, 20, 10_000);
                storage.persist(TestRecords.write(more));
                storage.idle();
                log.addAll(more);
                assertThat(storage.read(1, Integer.MAX_VALUE)).isEqualTo(log);
            }
        }
        assertThat(fsyncs).isNotEmpty();
    }

    /** Also checks that closing the storage aborts a snapshot that is being written. */
    @Test
    void writesSnapshotConcurrentlyWithAppends() throws Exception {
        DataDirectory storage = directory().storage();
        storage.form(CLUSTER, GENESIS);
        storage.persist(TestRecords.write(new HardState(1, null), List.of()));
        List<Entry> log = new ArrayList<>(List.of(GENESIS));
        log.addAll(TestRecords.entries(GENESIS, 1, 5, 100));
        storage.persist(TestRecords.write(log.subList(1, 6)));
        ExecutorService background = Executors.newSingleThreadExecutor();
        try {
            Future<Snapshot> written = background.submit(() -> storage.snapshots()
                    .write(PeerSnapshot.point(log.get(3)), BlobMachine.of(1, 30 << 20)));
            while (!written.isDone()) {
                List<Entry> more = TestRecords.entries(TestRecords.last(log), 1, 20, 1000);
                storage.persist(TestRecords.write(more));
                storage.idle();
                log.addAll(more);
            }
            CountDownLatch begun = new CountDownLatch(1);
            Future<Snapshot> endless = background.submit(() -> storage.snapshots()
                    .write(PeerSnapshot.point(log.get(4)), out -> {
                        for (byte[] some = new byte[1000]; true; begun.countDown()) {
                            out.write(some);
                        }
                    }));
            begun.await();
            storage.close();
            assertThatThrownBy(endless::get).hasRootCauseMessage("the storage is closed");
            Opened opened = directory();
            assertThat(opened.recovered().snapshot()).isEqualTo(written.get());
            assertThat(opened.restore(new BlobMachine(new byte[0])))
                    .isEqualTo(BlobMachine.of(1, 30 << 20));
            assertThat(opened.storage().read(1, Integer.MAX_VALUE)).isEqualTo(log);
            opened.storage().close();
        } finally {
            background.shutdown();
        }
    }

    private Opened directory() throws IOException {
        return DataDirectories.open(
                open(temp), "n1", TestDirectory.SMALL, TestRecords.ids(fsyncs.size()));
    }

    /** The log and the snapshots both create the archive, and delete a file if that fails. */
    @Test
    void twoThreadsCanCreateTheSameDirectory(@TempDir Path shared) throws Exception {
        try (DiskFiles files = DiskFiles.open(shared, nanos -> {});
                DataFiles other = files.forAnotherThread()) {
            FutureTask<Integer> second = new FutureTask<>(() -> createDirectories(other));
            new Thread(second).start();
            assertThat(createDirectories(files)).isEqualTo(second.get());
        }
    }

    private static int createDirectories(DataFiles files) throws IOException {
        for (int i = 0; i < 1000; i++) {
            files.createDirectory("d" + i);
        }
        return files.list("").size();
    }
}
