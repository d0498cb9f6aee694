package io.raftctl.playground;

import io.raftctl.cli.CodedException;
import io.raftd.protocol.ErrorCode;

/** A playground could not do what it was asked for. */
public final class PlaygroundException extends CodedException {

    PlaygroundException(ErrorCode code, String message) {
        super(code, message);
    }

    static PlaygroundException refused(String message) {
        return new PlaygroundException(ErrorCode.REFUSED, message);
    }
}
