package io.raftctl.storage;

import io.raftctl.cli.CodedException;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import io.raftd.text.Steps;

import java.util.List;

/** Reports corrupt data in a log, a snapshot or another file of a data directory. */
public final class DamageException extends CodedException {
    public DamageException(String message, List<String> details, String... next) {
        this(message, details, Steps.prose(next));
    }

    public DamageException(String message, List<String> details, List<Step> next) {
        super(ErrorCode.CORRUPT, message, details, next);
    }
}
