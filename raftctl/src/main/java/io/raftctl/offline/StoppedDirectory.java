package io.raftctl.offline;

import io.raftd.files.FileProblem;
import io.raftd.node.StorageFailure;
import io.raftd.protocol.ErrorCode;
import io.raftd.storage.DamagedSnapshotException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Shared validation and error handling for opening the data directory of a stopped node. */
public final class StoppedDirectory {
    private StoppedDirectory() {}

    /** Fails unless the directory has an identity file or a log. */
    public static void checkIsDataDirectory(Path directory) {
        if (!Files.exists(directory.resolve("identity"))
                && !Files.exists(directory.resolve("log"))) {
            throw new DirectoryException(
                    ErrorCode.NOT_FOUND, directory + " is no data directory of a node");
        }
    }

    /** Converts a storage failure into a {@link DirectoryException} with the same message. */
    static DirectoryException inaccessible(StorageFailure e) {
        ErrorCode code =
                e.kind() == StorageFailure.Kind.IN_USE ? ErrorCode.REFUSED : ErrorCode.FAILED;
        return new DirectoryException(code, String.valueOf(e.getMessage()));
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
            throw new DirectoryException(ErrorCode.NOT_FOUND, "no file " + e.getMessage());
        } catch (StorageFailure e) {
            throw switch (e.kind()) {
                case CORRUPT -> new DamageException(directory + ": " + e.getMessage());
                case IN_USE -> inaccessible(e);
                case FOREIGN, REMOVED ->
                    new DirectoryException(ErrorCode.REFUSED, directory + ": " + e.getMessage());
                case FAILED ->
                    new DirectoryException(ErrorCode.FAILED, directory + ": " + e.getMessage());
            };
        } catch (DamagedSnapshotException e) {
            throw new DamageException("offset " + e.offset() + ": " + e.reason());
        } catch (IOException e) {
            throw new DirectoryException(
                    ErrorCode.FAILED, directory + ": " + FileProblem.reason(directory, e));
        }
    }
}
