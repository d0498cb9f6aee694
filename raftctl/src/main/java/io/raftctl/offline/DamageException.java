package io.raftctl.offline;

import io.raftctl.cli.CodedException;
import io.raftd.protocol.ErrorCode;

/** Bytes of a log or of a snapshot are not what was written. */
public final class DamageException extends CodedException {
    public DamageException(String message) {
        super(ErrorCode.CORRUPT, message);
    }
}
