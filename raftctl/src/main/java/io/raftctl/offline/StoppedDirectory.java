package io.raftctl.offline;

import io.raftd.files.FileProblem;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.ErrorCode;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import io.raftd.text.Advice;
import io.raftd.text.ShellWord;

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

    /** Fails unless the directory has an identity file or a log. */
    public static void checkIsDataDirectory(Path directory) {
        if (Files.isDirectory(directory) && !Files.isExecutable(directory)) {
            throw failed(directory, new AccessDeniedException(directory.toString()));
        }
        if (!Files.exists(directory.resolve("identity"))
                && !Files.exists(directory.resolve("log"))) {
            throw notDataDirectory(directory);
        }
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
        return unusable(code, directory, String.valueOf(e.getMessage()));
    }

    /**
     * Builds an exception from an error message of the storage layer. Any advice at the end of the
     * message becomes the steps that are suggested to the user.
     */
    static DirectoryException unusable(ErrorCode code, Path directory, String message) {
        Advice advice = Advice.split(message);
        return new DirectoryException(code, advice.problem(), steps(directory, advice));
    }

    /** Builds an exception from a message in which the storage layer reports damage. */
    static DamageException damaged(Path directory, String message) {
        Advice advice = Advice.split(message);
        return new DamageException(
                "the data directory " + directory + " is damaged",
                List.of(advice.problem()),
                steps(directory, advice));
    }

    /**
     * Returns the steps of the advice, with the directory's real path in place of {@code DIR}. The
     * storage layer writes that placeholder because it does not know the path.
     */
    static String[] steps(Path directory, Advice advice) {
        return advice.steps().stream()
                .map(step ->
                        step.replace("--data-dir DIR", "--data-dir " + ShellWord.of(directory)))
                .toArray(String[]::new);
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
                        : "check the path and its disk");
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
                case CORRUPT -> damaged(directory, String.valueOf(e.getMessage()));
                case IN_USE -> inaccessible(directory, e);
                case FOREIGN, REMOVED ->
                    unusable(ErrorCode.REFUSED, directory, directory + ": " + e.getMessage());
                case FAILED ->
                    unusable(ErrorCode.FAILED, directory, directory + ": " + e.getMessage());
            };
        } catch (DamagedSnapshotException e) {
            throw SnapshotFile.damaged("the snapshot", e);
        } catch (IOException e) {
            throw failed(directory, e);
        }
    }
}
