package io.raftd.security;

import io.netty.channel.Channel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Runs the cryptography of TLS handshakes on one thread. The tasks of a host that floods the node
 * go into the ordinary queue, and all others into the urgent queue. The two queues take turns, so a
 * long queue cannot hold up the other one.
 *
 * <p>The limits on connections bound the queue, because a connection has few tasks at a time and
 * the tasks of a closed connection are skipped.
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
