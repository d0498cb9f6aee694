package io.raftctl.offline;

import io.raftctl.cli.CodedException;
import io.raftd.protocol.ErrorCode;

/** Reports corrupt data in a log, a snapshot or another file of a data directory. */
public final class DamageException extends CodedException {
    public DamageException(String message) {
        super(ErrorCode.CORRUPT, message);
    }
}
