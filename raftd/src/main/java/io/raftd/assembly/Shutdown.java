package io.raftd.assembly;

import io.raftd.node.Node;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sequence of a graceful stop: transfer leadership, let accepted writes finish, check the
 * files, and close. The first two waits have time limits. All methods run on the event loop.
 */
public final class Shutdown {
    private static final Logger log = LoggerFactory.getLogger(Shutdown.class);

    private static final long TRANSFER_MS = 2000;
    private static final long DRAIN_MS = 1000;

    /** The parts of a node that a shutdown stops. */
    public interface Parts {
        void stopAccepting();

        /** Returns whether every accepted write has been answered. */
        boolean isDrained();

        void close();
    }

    private enum Phase {
        TRANSFERRING_LEADERSHIP,
        DRAINING,
        CHECKING_FILES,
        CLOSED
    }

    private final Node node;
    private final NodeHost host;
    private final Parts parts;
    private Phase phase = Phase.TRANSFERRING_LEADERSHIP;

    Shutdown(Node node, NodeHost host, Parts parts) {
        this.node = node;
        this.host = host;
        this.parts = parts;
    }

    void begin() {

        log.info("stopping");
        parts.stopAccepting();
        if (leads()) {
            host.offer(new Input.TransferLeadership(null, new TransferReply()));
            host.schedule(this::drain, TRANSFER_MS);
        } else {
            drain();
        }
    }

    /** Goes on to the next phase if the last turn has finished the current one. */
    void afterTurn() {
        if (phase == Phase.TRANSFERRING_LEADERSHIP && !leads()) {
            drain();
        }
        if (phase == Phase.DRAINING && parts.isDrained()) {
            checkFiles();
        }
        if (phase == Phase.CHECKING_FILES && node.canStop()) {
            phase = Phase.CLOSED;
            parts.close();
        }
    }

    private boolean leads() {
        NodeStatus now = node.status();
        return now.self().equals(now.leader());
    }

    private void drain() {
        if (phase == Phase.TRANSFERRING_LEADERSHIP) {
            phase = Phase.DRAINING;
            host.requestTurn();
            host.schedule(this::checkFiles, DRAIN_MS);
        }
    }

    private void checkFiles() {
        if (phase == Phase.DRAINING) {
            phase = Phase.CHECKING_FILES;
            node.checkFilesBeforeStop();
            host.requestTurn();
        }
    }

    /** Logs the result of the transfer. After a success, {@link #afterTurn} goes on. */
    private final class TransferReply implements Reply<Long> {
        @Override
        public void done(Long term) {
            log.info("handed leadership over");
        }

        @Override
        public void refused(Refusal refusal) {
            log.info("could not transfer leadership: {}", refusal.advice().summary());
            drain();
        }
    }
}
