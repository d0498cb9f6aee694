package io.raftctl.cli;

import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;

import java.util.Map;
import java.util.WeakHashMap;

/**
 * Prints a warning if a signal terminates the process while a modifying request, such as a write,
 * is still unanswered. The user must know that the request may yet take effect.
 */
final class InterruptNotice {
    private final Map<ClusterClient, Globals> clients = new WeakHashMap<>();
    private boolean installed;

    /**
     * Registers a client. If a signal terminates the process while this client has an unanswered
     * modifying request, the warning is printed. The parameter {@code line} holds the options for
     * printing that warning. The first call installs the shutdown hook.
     */
    synchronized void watch(ClusterClient client, Globals line) {
        if (!installed) {
            try {
                line.machine().addShutdownHook(new Thread(this::warnIfPending, "interrupt notice"));
            } catch (IllegalStateException shuttingDown) {
                throw new Failure(ErrorCode.INTERRUPTED, "interrupted").unchanged();
            }
            installed = true;
        }
        clients.put(client, line);
    }

    private synchronized void warnIfPending() {
        for (Map.Entry<ClusterClient, Globals> entry : clients.entrySet()) {
            if (entry.getKey().isChanging()) {
                new ErrorReporter(entry.getValue())
                        .report(new Failure(
                                        ErrorCode.INTERRUPTED,
                                        "interrupted after the request was sent;"
                                                + " it may still take effect")
                                .withNext("check whether it took effect before you try again"));
                return;
            }
        }
    }
}
