package io.raftctl.storage.remote;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.storage.DamageException;
import io.raftd.protocol.ErrorCode;

import java.util.List;
import java.util.function.Function;

/** Tries one node after the other, for work that any of them can do. */
public final class NodeAttempts {
    /** A failure that ends the attempts, because no other node would help. */
    public static final class FinalException extends CodedException {
        public FinalException(Failure failure) {
            super(
                    failure.code(),
                    String.valueOf(failure.getMessage()),
                    failure.details(),
                    failure.next());
        }
    }

    private NodeAttempts() {}

    /**
     * Returns the result of the first node that does not fail, or throws the last node's failure.
     * Only a {@link Failure} or a {@link DamageException} counts as the node's fault.
     */
    public static <T> T first(
            Globals globals, List<String> nodes, Job job, Function<String, T> attempt) {
        for (int i = 0; ; i++) {
            try {
                return attempt.apply(nodes.get(i));
            } catch (Failure | DamageException e) {
                Failure.checkInterrupted();
                Failure failure = Failure.of(e);
                if (i + 1 == nodes.size() || job.isOver() || failure.code() == ErrorCode.DENIED) {
                    throw e;
                }
                globals.say(failure.reason() + "; trying " + nodes.get(i + 1));
                job.advanced();
            }
        }
    }
}
