package io.raftctl.lab.playground;

import io.raftctl.cli.CodedException;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Steps;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Thrown when an operation on a local cluster fails. The message is shown to the user. */
public final class PlaygroundException extends CodedException {

    PlaygroundException(ErrorCode code, String message, String... next) {
        this(code, message, List.of(), next);
    }

    PlaygroundException(ErrorCode code, String message, List<String> details, String... next) {
        super(code, message, details, Steps.prose(next));
    }

    /** Returns a one-line error that consists of {@code what} and the operating system's reason. */
    static PlaygroundException failed(String what, IOException e) {
        return new PlaygroundException(ErrorCode.FAILED, what + ": " + FileProblem.reason(e));
    }

    /** Returns a one-line error such as "cannot read PATH: Permission denied". */
    static PlaygroundException cannot(String verb, Path path, IOException e) {
        return new PlaygroundException(
                ErrorCode.FAILED,
                "cannot " + verb + " " + path + ": " + FileProblem.reason(path, e),
                "check the path and its permissions, or choose another --dir");
    }

    static PlaygroundException refused(String message, String... next) {
        return new PlaygroundException(ErrorCode.REFUSED, message, next);
    }
}
