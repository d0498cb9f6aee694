package io.raftctl.cli;

import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * What a signal that ends the process leaves to say: that a change which was sent, and not answered
 * yet, may still take effect.
 */
final class InterruptNotice {
    private @Nullable ClusterClient client;
    private @Nullable Globals globals;

    /** The client that has the requests of a command line from now on. */
    synchronized void of(ClusterClient latest, Globals line) {
        if (client == null) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::say, "last words"));
        }
        client = latest;
        globals = line;
    }

    private synchronized void say() {
        if (client != null && globals != null && client.isChanging()) {
            new ErrorReporter(globals)
                    .report(new Failure(
                            ErrorCode.INTERRUPTED,
                            "interrupted after the request was sent; it may still take effect"));
        }
    }
}
