package io.raftctl.playground;

import io.raftctl.cli.CodedException;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when an operation on a local cluster fails. The message is shown to the user. */
public final class PlaygroundException extends CodedException {

    PlaygroundException(ErrorCode code, String message) {
        super(code, message);
    }

    /** Returns a one-line error that consists of {@code what} and the operating system's reason. */
    static PlaygroundException failed(String what, IOException e) {
        return new PlaygroundException(ErrorCode.FAILED, what + ": " + FileProblem.reason(e));
    }

    /** Returns a one-line error such as "can't read PATH: Permission denied". */
    static PlaygroundException cannot(String verb, Path path, IOException e) {
        return new PlaygroundException(
                ErrorCode.FAILED,
                "can't " + verb + " " + path + ": " + FileProblem.reason(path, e));
    }

    static PlaygroundException refused(String message) {
        return new PlaygroundException(ErrorCode.REFUSED, message);
    }
}
