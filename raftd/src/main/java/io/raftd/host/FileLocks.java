package io.raftd.host;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks the kernel who has locked the start of a file exclusively. See proc_locks(5). */
final class FileLocks {
    private static final Path TABLE = Path.of("/proc/locks");
    private static final Pattern ROW =
            Pattern.compile("\\d+: POSIX +\\w+ +WRITE +([1-9]\\d*) +(\\w+:\\w+):(\\d+) 0 .*");

    private record Lock(LocalProcess owner, String device, long inode) {}

    private FileLocks() {}

    /** Returns whether this system names the owners of locks. */
    static boolean areListed() {
        return Files.isReadable(TABLE);
    }

    /** Tests for another process's lock. This would release a lock of this process. */
    static boolean isLocked(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.tryLock(0, 1, true) == null;
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    /** Returns the owner of a file's lock, unless it is hidden from this process. */
    static Optional<LocalProcess> owner(Path file) throws IOException {
        try {
            long inode = (long) Files.getAttribute(file, "unix:ino");
            String device = deviceName((long) Files.getAttribute(file, "unix:dev"));
            // On btrfs and overlays, the table has another device than stat(2).
            return all().stream()
                    .filter(lock -> lock.inode == inode)
                    .filter(lock -> lock.device.equals(device)
                            || lock.owner.hasOpen(open -> Files.isSameFile(open, file)))
                    .map(Lock::owner)
                    .findFirst();
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    /** Returns the processes that have locked any file. */
    static List<LocalProcess> owners() throws IOException {
        return all().stream().map(Lock::owner).distinct().toList();
    }

    private static String deviceName(long device) {
        return "%02x:%02x".formatted(device >> 8 & 0xfff, device & 0xff | device >> 12 & 0xfff00);
    }

    private static List<Lock> all() throws IOException {
        List<String> rows = areListed() ? Files.readAllLines(TABLE) : List.of();
        return rows.stream()
                .map(ROW::matcher)
                .filter(Matcher::matches)
                .flatMap(row -> ProcessHandle.of(Long.parseLong(row.group(1))).stream()
                        .map(owner -> new Lock(
                                new LocalProcess(owner),
                                row.group(2),
                                Long.parseUnsignedLong(row.group(3)))))
                .toList();
    }
}
