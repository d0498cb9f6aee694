package io.raftctl.storage.files;

import io.raftctl.storage.DamageException;
import io.raftctl.storage.DirectoryException;
import io.raftd.files.ByteMeters;
import io.raftd.files.FileProblem;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.ErrorCode;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import io.raftd.text.Advice;
import io.raftd.text.Step;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Helpers for the commands that open the data directory of a stopped node. They check the path, and
 * convert storage errors into errors for the user.
 */
public final class StoppedDirectory {
    static final String NAME_DATA_DIRECTORY = "use the directory from raftd's --data option";

    private StoppedDirectory() {}

    /** Fails unless the directory has an identity file or a log, and no unfinished recovery. */
    public static void checkIsDataDirectory(Path directory) {
        if (Files.isDirectory(directory) && !Files.isExecutable(directory)) {
            throw failed(directory, new AccessDeniedException(directory.toString()));
        }
        if (!Files.isDirectory(directory) || !translated(directory, () -> hasData(directory))) {
            throw notDataDirectory(directory);
        }
    }

    private static boolean hasData(Path directory) throws IOException {
        try (DiskFiles files = DiskFiles.openUnlocked(directory)) {
            List<String> names = files.list("");
            DirectoryLayout.checkFinished(names);
            return names.contains(Identity.FILE)
                    || Files.isDirectory(directory.resolve(DirectoryLayout.LOG))
                            && !files.list(DirectoryLayout.LOG).isEmpty();
        }
    }

    /** Opens and locks an existing directory, and shows how much of it has been read. */
    public static DiskFiles open(Path directory, ByteMeters meters, boolean readOnly)
            throws IOException {
        DiskFiles files =
                readOnly ? DiskFiles.openToRead(directory) : DiskFiles.open(directory, nanos -> {});
        return metered(files, directory, meters);
    }

    /** Opens a directory read-only, and shows how much of it has been read. */
    public static DiskFiles openToRead(Path directory, ByteMeters meters) throws IOException {
        return metered(DiskFiles.openToRead(directory), directory, meters);
    }

    static DiskFiles metered(DiskFiles files, Path directory, ByteMeters meters) {
        files.onRead(meters.begin("Reading " + directory, ByteMeters.UNKNOWN));
        return files;
    }

    /** Returns the error for a path that holds no data of a node. */
    public static DirectoryException notDataDirectory(Path directory) {
        return new DirectoryException(
                ErrorCode.NOT_FOUND,
                directory
                        + (Files.notExists(directory)
                                ? " does not exist"
                                : " is not a raftd data directory"),
                NAME_DATA_DIRECTORY);
    }

    /** Converts a storage failure into a {@link DirectoryException} with the same message. */
    static DirectoryException inaccessible(Path directory, StorageFailure e) {
        ErrorCode code =
                e.kind() == StorageFailure.Kind.IN_USE ? ErrorCode.REFUSED : ErrorCode.FAILED;
        return unusable(code, directory, e.advice());
    }

    static DirectoryException unusable(ErrorCode code, Path directory, Advice advice) {
        return new DirectoryException(code, advice.problem(), List.of(), steps(directory, advice));
    }

    static DamageException damaged(Path directory, Advice advice) {
        return new DamageException(
                "the data directory " + directory + " is damaged",
                List.of(advice.problem()),
                steps(directory, advice));
    }

    /** Returns the steps of the storage layer's advice, with the directory's path filled in. */
    static List<Step> steps(Path directory, Advice advice) {
        return StorageFailure.withPath(advice, directory.toString()).steps();
    }

    static DirectoryException missing(NoSuchFileException e) {
        return new DirectoryException(
                ErrorCode.NOT_FOUND, e.getFile() + " does not exist", NAME_DATA_DIRECTORY);
    }

    static DirectoryException failed(Path directory, IOException e) {
        return new DirectoryException(
                ErrorCode.FAILED,
                "cannot use " + directory + ": " + FileProblem.reason(directory, e),
                e instanceof AccessDeniedException
                        ? "run this command as the user who owns the directory"
                        : "check the path and the disk");
    }

    /** An operation on files. */
    public interface Work<T> {
        T run() throws IOException;
    }

    /**
     * Runs an operation on a directory, and translates its storage and I/O exceptions.
     *
     * @throws DamageException if the operation found corrupt data
     * @throws DirectoryException for any other storage or I/O failure
     */
    public static <T> T translated(Path directory, Work<T> work) {
        try {
            return work.run();
        } catch (NoSuchFileException e) {
            throw missing(e);
        } catch (StorageFailure e) {
            throw switch (e.kind()) {
                case CORRUPT -> damaged(directory, e.advice());
                case IN_USE -> inaccessible(directory, e);
                case FOREIGN, REMOVED ->
                    unusable(ErrorCode.REFUSED, directory, e.advice().within(directory.toString()));
                case FAILED ->
                    unusable(ErrorCode.FAILED, directory, e.advice().within(directory.toString()));
            };
        } catch (DamagedSnapshotException e) {
            throw SnapshotFile.damaged("the snapshot", e);
        } catch (IOException e) {
            throw failed(directory, e);
        }
    }
}
