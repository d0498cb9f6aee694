package io.raftctl.offline;

import io.raftctl.cli.CodedException;
import io.raftd.protocol.ErrorCode;

import java.util.List;

/** Reports corrupt data in a log, a snapshot or another file of a data directory. */
public final class DamageException extends CodedException {
    public DamageException(String message, List<String> details, String... next) {
        super(ErrorCode.CORRUPT, message, details, List.of(next));
    }
}
