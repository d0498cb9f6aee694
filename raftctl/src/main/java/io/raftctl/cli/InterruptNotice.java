package io.raftctl.cli;

import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;

import org.jspecify.annotations.Nullable;

/**
 * Prints a warning if a signal terminates the process while a modifying request, such as a write,
 * is still unanswered. The user must know that the request may yet take effect.
 */
final class InterruptNotice {
    private @Nullable ClusterClient client;
    private @Nullable Globals globals;

    /**
     * Watches this client instead of the previous one. The first call installs the shutdown hook.
     */
    synchronized void watch(ClusterClient latest, Globals line) {
        if (client == null) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(this::warnIfPending, "interrupt notice"));
        }
        client = latest;
        globals = line;
    }

    private synchronized void warnIfPending() {
        if (client != null && globals != null && client.isChanging()) {
            new ErrorReporter(globals)
                    .report(new Failure(
                            ErrorCode.INTERRUPTED,
                            "interrupted after the request was sent; it may still take effect"));
        }
    }
}
