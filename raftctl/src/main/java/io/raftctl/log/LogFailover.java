package io.raftctl.log;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.protocol.ErrorCode;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses the node at which the cluster's log is followed. It changes when that node fails or has
 * no news.
 */
final class LogFailover {
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);

    /** A node that is cut off looks like one of a quiet cluster, so the others are asked too. */
    private static final int QUIET_READS = 10;

    private final Globals globals;
    private final ClusterProbe probe;
    private final Set<String> refusing = new HashSet<>();
    private RunningLog log;
    private int quietReads;
    private boolean waiting;

    LogFailover(Globals globals, ClusterProbe probe, RunningLog first) {
        this.probe = probe;
        this.globals = globals;
        log = first;
    }

    /**
     * Runs a read, which returns whether it had news. Fails only if all nodes that answer refuse
     * it.
     */
    void read(Predicate<RunningLog> read) {
        try {
            quietReads = read.test(log) ? 0 : quietReads + 1;
            refusing.clear();
            waiting = false;
        } catch (Failure failure) {
            Failure.checkInterrupted();
            leave(failure);
        }
        if (quietReads == QUIET_READS) {
            quietReads = 0;
            log = furthest().orElse(log);
        }
    }

    private void leave(Failure failure) {
        boolean refused = failure.code() != ErrorCode.UNREACHABLE;
        if (refused) {
            refusing.add(log.node());
        }
        Optional<RunningLog> other = furthest();
        if (other.isEmpty() && refused) {
            throw failure;
        }
        if (other.isEmpty() && !waiting) {
            waiting = true;
            globals.say("No node is reachable; waiting for one to come back");
        }
        log = other.orElse(log);
    }

    private Optional<RunningLog> furthest() {
        return probe.view(Inquiry.STATUS.quick().within(POLL_TIMEOUT)).members().stream()
                .filter(NodeView::isReachable)
                .filter(node -> !refusing.contains(node.name()))
                .max(Comparator.comparingLong(
                        node -> Objects.requireNonNull(node.status()).getCommitIndex()))
                .map(node -> new RunningLog(probe.client(), node.name()));
    }
}
