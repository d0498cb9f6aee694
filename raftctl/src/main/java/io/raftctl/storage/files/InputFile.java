package io.raftctl.storage.files;

import io.raftctl.storage.DirectoryException;
import io.raftd.files.ByteMeters;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A file to read, as named on the command line. The name {@code -} means standard input. */
public record InputFile(Path path, InputStream stdin, ByteMeters meters) {
    /** Describes a small file, whose reading shows no progress. */
    public InputFile(Path path, InputStream stdin) {
        this(path, stdin, ByteMeters.NONE);
    }

    /** Returns whether a file argument stands for a standard stream. */
    public static boolean isStream(Path path) {
        return path.toString().equals("-");
    }

    /** Returns the file's name for messages. */
    public String name() {
        return isStream(path) ? "stdin" : path.toString();
    }

    /** Opens the file, which may be a pipe. Closing the result leaves standard input open. */
    public InputStream open() throws IOException {
        long size = isStream(path) ? ByteMeters.UNKNOWN : Files.size(path);
        InputStream source = isStream(path) ? stdin : Files.newInputStream(path);
        return new FilterInputStream(meters.reading(name(), size, source)) {
            @Override
            public int available() {
                // Do not ask the underlying stream. It would seek to find the number of available
                // bytes, and seeking fails on a pipe.
                return 0;
            }

            @Override
            public void close() throws IOException {
                if (!isStream(path)) {
                    super.close();
                }
            }
        };
    }

    /**
     * Explains why the file could not be read.
     *
     * @param kind the expected content, such as "snapshot"
     */
    public DirectoryException unreadable(String kind, IOException e) {
        if (e instanceof NoSuchFileException) {
            return new DirectoryException(
                    ErrorCode.NOT_FOUND,
                    path + " does not exist",
                    "check the name of the " + kind + " file");
        }
        if (Files.isDirectory(path)) {
            return new DirectoryException(
                    ErrorCode.FAILED,
                    path + " is a directory, not a " + kind + " file",
                    "specify the " + kind + " file itself");
        }
        return new DirectoryException(
                ErrorCode.FAILED,
                "cannot read " + name() + ": " + FileProblem.reason(e),
                "check the file and its permissions");
    }
}
