package io.raftd.config;

import io.raftd.node.port.StateTooLarge;
import io.raftd.node.port.StorageFailure;

/** The exit codes of the raftd process. */
public enum ExitCode {
    /** The process finished normally or was asked to stop. */
    STOPPED(0),
    /** An internal error occurred. */
    FAILED(1),
    /** A flag, a value or the configuration file is invalid. */
    USAGE(2),
    OUT_OF_MEMORY(3),
    /** Another process has locked the data directory. */
    IN_USE(64),
    /** Stored data is corrupt. */
    CORRUPT(65),
    /** The data directory belongs to another node or cluster. */
    FOREIGN(66),
    ADDRESS_IN_USE(67),
    /** The data directory belongs to a replica that the cluster has removed. */
    REMOVED(68),
    /** A write or fsync failed, either of the log or of the stored term and vote. */
    DISK_FAILED(69),
    INTERRUPTED(130),
    TERMINATED(143);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** Returns the exit code for an unhandled exception. */
    public static ExitCode of(Throwable thrown) {
        if (thrown instanceof StorageFailure failure) {
            return switch (failure.kind()) {
                case IN_USE -> IN_USE;
                case CORRUPT -> CORRUPT;
                case FOREIGN -> FOREIGN;
                case REMOVED -> REMOVED;
                case FAILED -> DISK_FAILED;
            };
        }
        if (thrown instanceof ExitException exit) {
            return exit.code();
        }
        return thrown instanceof OutOfMemoryError || thrown instanceof StateTooLarge
                ? OUT_OF_MEMORY
                : FAILED;
    }
}
