package io.raftd.security;

import io.netty.channel.Channel;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Runs the cryptography of TLS handshakes on one thread. Tasks normally go into the urgent queue.
 * If a host floods the node with connections, that host's tasks go into the ordinary queue instead.
 * The thread alternates between the two queues, so a flood cannot block the handshakes of other
 * hosts.
 *
 * <p>The queues need no size limit of their own. The node limits the number of connections, each
 * connection has only a few tasks at a time, and the tasks of a closed connection are skipped.
 */
final class HandshakeQueue {
    private final Queue<Runnable> urgent = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> ordinary = new ConcurrentLinkedQueue<>();
    private final Executor thread;
    private boolean lastWasUrgent;

    HandshakeQueue(Executor thread) {
        this.thread = thread;
    }

    /** Returns the executor for one connection's tasks. */
    Executor executorFor(Channel channel, boolean isUrgent) {
        return task -> {
            (isUrgent ? urgent : ordinary).add(() -> {
                if (channel.isOpen()) {
                    task.run();
                }
            });
            thread.execute(this::runNext);
        };
    }

    private void runNext() {
        lastWasUrgent = !urgent.isEmpty() && (!lastWasUrgent || ordinary.isEmpty());
        (lastWasUrgent ? urgent : ordinary).remove().run();
    }
}
