package io.raftctl.storage.files;

import io.raftctl.cli.CodedException;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.List;

/** Thrown if raftctl lacks the memory to hold a cluster's keys. */
public final class MemoryException extends CodedException {
    private MemoryException(ErrorCode code, String message, String next) {
        super(code, message, List.of(), List.of(Step.of(next)));
    }

    public static MemoryException heapIsFull() {
        return new MemoryException(
                ErrorCode.FAILED,
                "the keys do not fit in raftctl's memory",
                "give raftctl as much heap as a node has, for example with"
                        + " RAFTCTL_JAVA_OPTS=-Xmx2g");
    }

    static MemoryException noSpace(long neededBytes, MemoryLimits.Limit limit) {
        return new MemoryException(
                ErrorCode.REFUSED,
                "the replay needs about " + Phrases.size(neededBytes) + " more memory, but "
                        + limit.owner() + " has only " + Phrases.size(limit.freeBytes()) + " of "
                        + Phrases.size(limit.bytes()) + " free",
                "run this command on another machine or in a separate container that has as much"
                        + " memory as a node");
    }
}
