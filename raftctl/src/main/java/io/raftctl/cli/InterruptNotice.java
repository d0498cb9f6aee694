package io.raftctl.cli;

import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Has the last word if a signal terminates the process. It erases any progress bar, and says what
 * may yet take effect, such as an unanswered write.
 */
final class InterruptNotice {
    private final Map<ClusterClient, Globals> clients = new WeakHashMap<>();
    private final Set<ProgressReporter> bars = Collections.newSetFromMap(new WeakHashMap<>());
    private boolean installed;

    /**
     * Registers a client. If a signal terminates the process while this client has an unanswered
     * modifying request, the warning is printed. The parameter {@code line} holds the options for
     * printing that warning. The first call installs the shutdown hook.
     */
    synchronized void watch(ClusterClient client, Globals line) {
        if (!install(line.machine())) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted").unchanged();
        }
        clients.put(client, line);
    }

    synchronized void watch(ProgressReporter bar, Machine machine) {
        if (install(machine)) {
            bars.add(bar);
        } else {
            bar.stop();
        }
    }

    /** Returns false if it is too late for a hook. */
    private boolean install(Machine machine) {
        if (!installed) {
            try {
                machine.addShutdownHook(new Thread(this::atExit, "interrupt notice"));
            } catch (IllegalStateException shuttingDown) {
                return false;
            }
            installed = true;
        }
        return true;
    }

    private synchronized void atExit() {
        bars.forEach(ProgressReporter::stop);
        for (Map.Entry<ClusterClient, Globals> entry : clients.entrySet()) {
            Failure interruption = entry.getValue().invocation().interruption();
            if (interruption != null) {
                new ErrorReporter(entry.getValue()).report(interruption);
                return;
            }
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
